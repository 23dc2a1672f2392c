package datapunk.lake.mcp.tool;

import static datapunk.lake.bus.search.HistoryQueryReader.listCodes;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Compute;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryQueryReader;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.util.OptionalInt;

/** Answers a structured question. The search module restricts it to the caller's kinds. */
public final class AnswerTool {
    private static final int MAX_ROWS = 200;

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "answer_question",
            "Answer a question",
            """
            Compute an exact answer about the user's history: where, when first or last, how often, how much or which \
            most. Prefer this to adding up pages of other tools. The subjects, with their measures and own arguments:
            - visits: count, duration; at gives the stays of up to 7 days, or with time the stay or move at that time
            - days (spent somewhere): days, nights
            - countries: only the operations count and rank
            - trips: count, nights, days
            - moves: count, distance, duration; mode (a flight is plane), direction to or from the place; by mode
            - contact: count, duration of calls; person, channel, service, direction sent or received; by person
            - workouts: count, distance, duration; sport; by sport
            - steps: count
            - sleep: duration
            - plays (music): count, duration; artist, track; by artist or track
            - photos: count
            All take place, weekdays, from, to, and by day, week, month, year, weekday, place, town or country. Most \
            also have the measure days. For example, days in each country are operation=rank subject=days by=country, \
            and the longest run is operation=largest subject=workouts sport=run measure=distance. Days are local to \
            where the user was. The unit m is metres and s is seconds. Tell the user about days_without_data and \
            records_without_value. A result with unanswered is not zero; if a name is ambiguous, call again with a \
            candidate's interpretation.""",
            Tool.ANY_KIND,
            new InputSchema()
                    .choice(
                            "operation",
                            listCodes(Operation.class),
                            "rank lists groups, largest first. list gives records, newest first or sorted by the measure.")
                    .choice("subject", listCodes(Subject.class), "What the question is about.")
                    .choice(
                            "measure",
                            listCodes(Measure.class),
                            "What is added up or compared. Each subject has a default.")
                    .choice(
                            "by",
                            listCodes(Grouping.class),
                            "The groups of a rank, the different things to count, or the interval of an average."
                                    + " With largest, day finds the day with the largest sum.")
                    .period()
                    .text("time", "The local time as HH:mm, for at.")
                    .text("place", "A country, region, town or named place.")
                    .text("place_id", "An id from list_places, or the ISO code of a country.")
                    .text("person", "A person's name.")
                    .text("person_id", "An id from list_people.")
                    .choice("channel", listCodes(Channel.class), "written is email and chat together. Default: all.")
                    .choice("service", listCodes(Service.class), "The service of chats and calls.")
                    .choice("direction", listCodes(Direction.class), "The direction of contact or moves.")
                    .choice("mode", listCodes(Mode.class), "The mode of moves.")
                    .choice("sport", listCodes(Sport.class), "The sport of workouts.")
                    .text("artist", "The artist of plays.")
                    .text("track", "The title of a track.")
                    .choices("weekdays", listCodes(DayOfWeek.class), "Only these days of the week.")
                    .zone()
                    .integer("limit", 1, MAX_ROWS, "Rows per page. Default: 10, or all countries or stays.")
                    .integer("offset", 0, Integer.MAX_VALUE, "The number of rows to skip, of total_rows.")
                    .required("operation", "subject"),
            AnswerTool::answer);

    private AnswerTool() {}

    private static JsonObject answer(LakeView view, Arguments arguments) {
        var reader = new HistoryQueryReader(name ->
                arguments.text(name).or(() -> arguments.texts(name).stream().reduce((a, b) -> a + "," + b)));
        var asker = new Asker(view.owner(), view.allowed(), arguments.zone().orElse(Arguments.UTC), 0);
        int limit = arguments.integer("limit", 0);
        var request = new Compute(
                asker,
                reader.read(),
                arguments.integer("offset", 0),
                limit == 0 ? OptionalInt.empty() : OptionalInt.of(limit));
        return RecordJson.write(
                view.bus().ask(AnswersApi.COMPUTE, request, view.request()).await());
    }
}
