package datapunk.lake.app.cli.search;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the API's people as lines of text, with dates in a zone. */
record PeopleText(ZoneId zone) {
    private static final int NAME_WIDTH = 32;
    private static final int TEXT_WIDTH = 44;
    private static final Map<String, String> KINDS =
            Map.of("message", "email", "chat", "chat message", "event", "appointment", "media", "photo");
    private static final Map<String, String> REASONS = Map.of(
            "card", "on the contact card",
            "name", "matched by name",
            "edit", "linked by you",
            "sent", "sender of your messages",
            "frequent", "most frequent in your mailbox",
            "first_name", "same first name");

    List<String> formatList(JsonObject page, int offset) {
        List<String> lines = new ArrayList<>(formatTable(
                page,
                "people",
                List.of("Name", "Records", "Last contact", "ID"),
                person -> List.of(
                        TextFormat.line(formatName(person), NAME_WIDTH),
                        formatCount(person, "records"),
                        formatDate(person, "last"),
                        person.getString("id"))));
        int end = offset + page.getJsonArray("people").size();
        if (lines.isEmpty()) {
            lines.add("No people found.");
        } else if (end < page.getInteger("total")) {
            lines.add("There are " + formatCount(page, "total") + " people. For the next page, add: --offset " + end);
        }
        addIndexingNotice(lines, page);
        return lines;
    }

    List<String> formatHistory(JsonObject person) {
        String id = person.getString("id");
        List<String> lines = new ArrayList<>(List.of(
                formatName(person) + " (ID " + id + "): " + TextFormat.number(person.getLong("records"), "record")));
        if (person.getString("first") != null) {
            lines.add("First contact: " + formatDate(person, "first"));
            lines.add("Last contact:  " + formatDate(person, "last"));
        }
        addSection(
                lines,
                formatTable(
                        person,
                        "kinds",
                        List.of("Kind", "Records", "First", "Last"),
                        kind -> List.of(
                                formatKind(kind.getString("kind")),
                                formatCount(kind, "records"),
                                formatDate(kind, "first"),
                                formatDate(kind, "last"))));
        addSection(lines, formatTable(person, "years", List.of("Year", "Records"), PeopleText::formatYear));
        addAliases(lines, person);
        addSection(
                lines,
                formatTable(
                        person,
                        "trips",
                        List.of("Trip", "From", "To", "Photos"),
                        trip -> List.of(
                                trip.getString("title"),
                                trip.getString("from"),
                                trip.getString("to"),
                                formatCount(trip, "photos"))));
        addSection(
                lines,
                formatTable(
                        person,
                        "places",
                        List.of("Place", "Country", "Photos"),
                        place -> List.of(
                                place.getString("town"), place.getString("country"), formatCount(place, "photos"))));
        addSection(lines, formatTable(person, "latest", List.of("Latest", "Kind", "Text"), PeopleText::formatRecord));
        addSection(
                lines,
                List.of("List all records with: "
                        + CommandName.with("search --sort newest --person " + CommandName.quoted(id))));
        addIndexingNotice(lines, person);
        return lines;
    }

    static List<String> formatOwnAliases(JsonObject me) {
        List<String> lines = new ArrayList<>(List.of(
                me.getJsonArray("aliases").isEmpty()
                        ? "None of your own names, addresses or numbers are known."
                        : "These names, addresses and numbers count as yours."));
        addAliases(lines, me);
        addSection(
                lines,
                List.of(
                        "Add one with: " + CommandName.with("people me ALIAS"),
                        "Remove one with: " + CommandName.with("people unlink me ALIAS")));
        return lines;
    }

    static String formatName(JsonObject person) {
        return person.getString(person.getString("name").isEmpty() ? "id" : "name");
    }

    private static void addAliases(List<String> lines, JsonObject person) {
        if (person.getJsonArray("contacts").size() > 1) {
            addSection(
                    lines,
                    formatTable(
                            person,
                            "contacts",
                            List.of("Merged contact", "ID"),
                            contact -> List.of(contact.getString("name"), contact.getString("id"))));
        }
        addSection(
                lines,
                formatTable(person, "aliases", List.of("Alias", "Name", "Records", "Reason"), PeopleText::formatAlias));
        addSection(
                lines,
                formatTable(
                        person,
                        "suggestions",
                        List.of("Suggestion (not counted)", "Name", "Records", "Reason"),
                        PeopleText::formatAlias));
    }

    private static List<String> formatAlias(JsonObject alias) {
        return List.of(
                alias.getString("id"),
                TextFormat.line(alias.getString("name"), NAME_WIDTH),
                formatCount(alias, "records"),
                REASONS.getOrDefault(alias.getString("reason"), ""));
    }

    private static List<String> formatYear(JsonObject year) {
        JsonObject kinds = year.getJsonObject("kinds");
        return List.of(
                year.getInteger("year").toString(),
                kinds.fieldNames().stream()
                        .map(kind -> TextFormat.number(kinds.getLong(kind), formatKind(kind)))
                        .collect(Collectors.joining(", ")));
    }

    private static List<String> formatRecord(JsonObject hit) {
        boolean usesText =
                hit.getString("kind").equals("chat") || hit.getString("title").isEmpty();
        return List.of(
                Objects.requireNonNullElse(hit.getString("date"), "-"),
                formatKind(hit.getString("kind")),
                TextFormat.line(hit.getString(usesText ? "snippet" : "title").replaceAll("\\s+", " "), TEXT_WIDTH));
    }

    private static List<String> formatTable(
            JsonObject json, String list, List<String> header, Function<JsonObject, List<String>> row) {
        JsonArray rows = json.getJsonArray(list);
        return rows.isEmpty()
                ? List.of()
                : TextFormat.table(Stream.concat(
                                Stream.of(header), EditClient.objects(rows).map(row))
                        .toList());
    }

    private static void addSection(List<String> lines, List<String> section) {
        if (!section.isEmpty()) {
            lines.add("");
            lines.addAll(section);
        }
    }

    private static void addIndexingNotice(List<String> lines, JsonObject response) {
        if (response.getBoolean("indexing")) {
            lines.add(
                    "Indexing is not finished, so records may be missing. See: " + CommandName.with("search --status"));
        }
    }

    private static String formatKind(String code) {
        return KINDS.getOrDefault(code, code);
    }

    private static String formatCount(JsonObject json, String name) {
        return TextFormat.number(json.getLong(name));
    }

    private String formatDate(JsonObject json, String name) {
        Instant time = json.getInstant(name);
        return time == null ? "-" : LocalDate.ofInstant(time, zone).toString();
    }
}
