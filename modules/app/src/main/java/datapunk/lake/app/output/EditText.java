package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Corrections, notes and outliers as lines of text, from the JSON of the API. */
public final class EditText {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final List<String> FIELDS = List.of(
            "person",
            "other",
            "photo",
            "album",
            "photos",
            "document",
            "local_time",
            "at",
            "start",
            "end",
            "first",
            "last",
            "date",
            "first_day",
            "last_day",
            "mode",
            "lat",
            "lon",
            "from",
            "to",
            "metres",
            "source",
            "device",
            "payload",
            "points",
            "name",
            "text");
    private static final int VALUE_WIDTH = 40;
    private static final int MOST_TIMES = 5;

    private EditText() {}

    /** One line for each correction. */
    public static List<String> corrections(List<JsonObject> corrections) {
        if (corrections.isEmpty()) {
            return List.of("No corrections. See: " + CommandName.with("edit --help"));
        }
        return corrections.stream()
                .map(made -> {
                    JsonObject correction = made.getJsonObject("correction");
                    return "%s  %-14s  %s"
                            .formatted(
                                    made.getString("id"),
                                    correction.getString("kind"),
                                    FIELDS.stream()
                                            .filter(correction::containsKey)
                                            .map(name -> field(name, correction.getValue(name)))
                                            .collect(Collectors.joining(", ")));
                })
                .toList();
    }

    private static String field(String name, Object value) {
        return switch (value) {
            case JsonArray photos when name.equals("photos") -> TextFormat.number(photos.size(), "photo");
            case JsonArray points ->
                TextFormat.number(points.size(), "point") + " from "
                        + points.getJsonObject(0).getString("time");
            case JsonObject at -> name + " " + at.getDouble("lat") + "," + at.getDouble("lon");
            case String text when text.isEmpty() -> "deleted";
            case String id when List.of("person", "other", "document").contains(name) -> name + " " + id;
            default -> name + " " + TextFormat.line(value.toString().replaceAll("\\s+", " "), VALUE_WIDTH);
        };
    }

    /** Each note below the name of its subject. */
    public static List<String> notes(List<JsonObject> notes) {
        List<String> lines = new ArrayList<>();
        for (JsonObject note : notes) {
            lines.add("  Note on " + subject(note) + ":");
            note.getString("text").lines().forEach(line -> lines.add("    " + line.replace('\t', ' ')));
        }
        return lines;
    }

    private static String subject(JsonObject note) {
        return switch (note.getString("subject")) {
            case "day" -> note.getString("date");
            case "trip" -> "the trip from " + note.getString("first_day") + " to " + note.getString("last_day");
            default ->
                note.containsKey("place")
                        ? note.getJsonObject("place").getString("name")
                        : "the place at " + note.getDouble("lat") + "," + note.getDouble("lon");
        };
    }

    /** The ignored points of a day by reason, with the first few times of each. */
    public static List<String> outliers(List<JsonObject> outliers, ZoneId zone) {
        List<String> lines = new ArrayList<>();
        outliers.stream()
                .collect(Collectors.groupingBy(o -> o.getString("text"), LinkedHashMap::new, Collectors.toList()))
                .forEach((reason, runs) -> {
                    long points =
                            runs.stream().mapToLong(o -> o.getLong("points")).sum();
                    List<String> times =
                            runs.stream().map(o -> period(o, zone)).distinct().toList();
                    int shown = Math.min(MOST_TIMES, times.size());
                    lines.add("  " + TextFormat.number(points, "point") + " ignored. " + reason);
                    lines.add("    " + String.join(", ", times.subList(0, shown))
                            + (shown < times.size() ? " and " + (times.size() - shown) + " more" : ""));
                });
        return lines;
    }

    private static String period(JsonObject outlier, ZoneId zone) {
        String start = clock(outlier, "start", zone);
        String end = clock(outlier, "end", zone);
        return start.equals(end) ? start : start + " – " + end;
    }

    private static String clock(JsonObject outlier, String field, ZoneId zone) {
        return CLOCK.format(Instant.parse(outlier.getString(field)).atZone(zone));
    }
}
