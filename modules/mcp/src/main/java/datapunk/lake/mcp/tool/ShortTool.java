package datapunk.lake.mcp.tool;

import datapunk.lake.bus.search.AnswersApi.SubjectSummary;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The short form of a tool, for a model with a small context. It has the tool's name, and the types and choices of its
 * main arguments. Calls are still checked against the whole schema.
 *
 * @param definition an element of {@code tools} in a chat request
 * @param needsZone whether the tool would use UTC without the argument {@code zone}
 */
public record ShortTool(String name, JsonObject definition, boolean needsZone) {
    /** If they may read places, these tools use the local time of wherever the user was. */
    private static final Set<String> IN_LOCAL_TIME = Set.of("get_day", "list_workouts");

    /** The first line describes a tool. Each other line names arguments, or describes one after a colon. */
    private static final Map<String, String> FORMS = Map.ofEntries(
            Map.entry("search", """
                    Find emails, chats, notes, documents, appointments, photos and web history. Returns excerpts. \
                    Its totals include loose matches, and town is where the user was.
                    query: A few keywords. It may be left out.
                    kinds person place from to sort"""),
            Map.entry("get_record", """
                    Read the whole text of a result.
                    id offset"""),
            Map.entry(AnswerTool.NAME, """
                    Compute an exact count, total, average, ranking, first or last time, or where the user was (at). \
                    Subjects, with their measures; own arguments; groups: SUBJECTS Examples: days in each country is \
                    operation=rank subject=days by=country; the longest run is operation=largest subject=workouts \
                    sport=run measure=distance. unanswered does not mean zero.
                    operation subject measure by from to
                    time: HH:mm
                    place: A country, town or named place.
                    place_id person person_id channel service direction mode sport artist track weekdays
                    kind: Such as weight, resting_heart_rate, deep_sleep, film, museum, hotel or flight.
                    title
                    shows: What photos show.
                    hours: Such as 22:00-05:00.
                    min max
                    related: Other records that limit the time, such as {"subject":"trips","place":"Japan"}.
                    relation related_start
                    sides: For compare, such as [{"mode":"cycle"},{"mode":"car"}].
                    offset"""),
            Map.entry("get_day", """
                    List all that happened on a day.
                    date offset"""),
            Map.entry("list_people", """
                    Find people by name.
                    query sort offset"""),
            Map.entry("get_person", """
                    Show a person's addresses, and the first and last contact.
                    id"""),
            Map.entry("list_places", """
                    Find places where the user stayed.
                    query offset"""),
            Map.entry("get_visits", """
                    List the visits to a place.
                    place_id from to offset"""),
            Map.entry("list_trips", """
                    List trips with their dates and towns.
                    query from to offset"""),
            Map.entry("get_measurements", """
                    List measurements or sleep over time.
                    kind from to by offset"""),
            Map.entry("list_workouts", """
                    List workouts.
                    from to sport sort offset"""),
            Map.entry("get_listening", """
                    List the most played artists and tracks.
                    from to place"""),
            Map.entry("get_statistics", """
                    Count all records by kind, and summarise the travel of each year.
                    year"""));

    /** Lists the tools that a caller with these kinds of data can use. They name only such subjects and kinds. */
    public static List<ShortTool> list(List<SubjectSummary> subjects, Set<KindGroup> allowed) {
        List<SubjectSummary> readable = subjects.stream()
                .filter(subject -> !Collections.disjoint(subject.needs(), allowed))
                .toList();
        return ToolList.create(subjects).stream()
                .filter(tool -> !Collections.disjoint(tool.needs(), allowed))
                .map(tool -> shorten(tool, readable, allowed))
                .toList();
    }

    private static ShortTool shorten(Tool tool, List<SubjectSummary> subjects, Set<KindGroup> allowed) {
        List<String> lines = Objects.requireNonNull(FORMS.get(tool.name()), tool.name() + " needs a short form")
                .lines()
                .toList();
        var arguments = new LinkedHashMap<String, String>();
        for (String line : lines.subList(1, lines.size())) {
            String[] parts = (line + ": ").split(": ", 3);
            List.of(parts[0].split(" ", -1)).forEach(name -> arguments.put(name, parts[1]));
        }
        JsonObject parameters = tool.input().shorten(arguments);
        if (parameters.getJsonObject("properties").getValue("kinds") instanceof JsonObject kinds) {
            List<String> codes = allowed.stream().sorted().map(KindGroup::code).toList();
            kinds.getJsonObject("items").put("enum", new JsonArray(codes));
        }
        String description = lines.getFirst().replace(" SUBJECTS ", "\n" + SubjectList.write(subjects) + "\n");
        JsonObject function = JsonObject.of("name", tool.name(), "description", description, "parameters", parameters);
        boolean isLocal = IN_LOCAL_TIME.contains(tool.name()) && allowed.contains(KindGroup.PLACES);
        return new ShortTool(
                tool.name(),
                JsonObject.of("type", "function", "function", function),
                tool.input().has("zone") && !isLocal);
    }
}
