package datapunk.lake.app.cli.geofences;

import static datapunk.lake.app.client.EditClient.objects;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes geofences and their visits for people. */
final class GeofenceText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private GeofenceText() {}

    static List<String> describeAll(JsonObject response) {
        List<String> lines = new ArrayList<>();
        objects(response.getJsonArray("geofences")).forEach(geofence -> {
            lines.add(summarize(geofence));
            String inside = objects(geofence.getJsonArray("inside"))
                    .map(device -> device.getString("name"))
                    .collect(Collectors.joining(", "));
            if (!inside.isEmpty()) {
                lines.add("  inside: " + inside);
            }
        });
        return lines.isEmpty()
                ? List.of("No geofences yet. Add one with: " + CommandName.with("geofences add Home --at 52.52,13.40"))
                : lines;
    }

    static List<String> describeAdded(JsonObject response) {
        JsonArray added = response.getJsonArray("geofences", JsonArray.of(response));
        return objects(added).map(geofence -> "Added " + summarize(geofence)).toList();
    }

    static List<String> describe(JsonObject geofence) {
        List<String> lines = new ArrayList<>(List.of(summarize(geofence)));
        objects(geofence.getJsonArray("inside")).forEach(device -> {
            String since = device.getString("since");
            lines.add("  " + device.getString("name") + (device.getBoolean("own") ? "" : " (someone else)")
                    + (since == null
                            ? " is inside."
                            : " has been inside since " + formatTime(since, ZoneId.systemDefault()) + "."));
        });
        if (lines.size() == 1) {
            lines.add("  No device is inside.");
        }
        return lines;
    }

    /** The ID, name and shape on one line. */
    static String summarize(JsonObject geofence) {
        JsonArray box = geofence.getJsonArray("bbox");
        String shape = geofence.getString("shape").equals("circle")
                ? TextFormat.number(Math.round(geofence.getDouble("radius"))) + " m around "
                        + formatPosition(geofence.getDouble("lat"), geofence.getDouble("lon"))
                : "polygon from " + formatPosition(box.getDouble(1), box.getDouble(0)) + " to "
                        + formatPosition(box.getDouble(3), box.getDouble(2));
        return geofence.getString("id") + ": " + geofence.getString("name") + " (" + shape + ")";
    }

    /** The totals, those of each year, and a page of visits in the local time of the geofence. */
    static List<String> describeVisits(JsonObject response, int offset) {
        long count = response.getLong("count");
        if (count == 0) {
            return List.of("No visits.");
        }
        List<String> lines = new ArrayList<>();
        lines.add(TextFormat.number(count, "visit") + ", " + formatDuration(response.getLong("seconds")) + " inside.");
        lines.addAll(tabulateYears(response.getJsonArray("months")));
        List<List<String>> visits = objects(response.getJsonArray("visits"))
                .map(GeofenceText::toRow)
                .toList();
        if (!visits.isEmpty()) {
            lines.add("Visits in local time, newest first:");
            lines.addAll(TextFormat.table(visits));
        }
        long shown = (long) offset + visits.size();
        if (shown < count) {
            lines.add("For older visits, use --offset " + shown + ".");
        }
        return Collections.unmodifiableList(lines);
    }

    private static List<String> tabulateYears(JsonArray months) {
        Map<String, List<JsonObject>> years = objects(months)
                .collect(Collectors.groupingBy(
                        month -> month.getString("month").substring(0, 4), TreeMap::new, Collectors.toList()));
        List<List<String>> rows = new ArrayList<>();
        years.forEach((year, inYear) -> rows.add(List.of(
                year, TextFormat.number(sum(inYear, "count"), "visit"), formatDuration(sum(inYear, "seconds")))));
        return rows.size() < 2 ? List.of() : TextFormat.table(rows);
    }

    private static long sum(List<JsonObject> months, String field) {
        return months.stream().mapToLong(month -> month.getLong(field)).sum();
    }

    private static List<String> toRow(JsonObject visit) {
        ZoneId zone = ZoneId.of(visit.getString("timeZone"));
        String end = visit.getBoolean("ongoing") ? "now" : formatTime(visit.getString("end"), zone);
        return List.of(
                formatTime(visit.getString("start"), zone) + " – " + end, formatDuration(visit.getLong("seconds")));
    }

    private static String formatTime(String instant, ZoneId zone) {
        return TIME.format(Instant.parse(instant).atZone(zone));
    }

    /** Latitude first, as the commands take it. */
    static String formatPosition(double lat, double lon) {
        return String.format(Locale.ROOT, "%.5f,%.5f", lat, lon);
    }

    /** A duration in its two largest units. */
    static String formatDuration(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        if (time.toDays() > 0) {
            return TextFormat.number(time.toDays()) + " d " + time.toHoursPart() + " h";
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        }
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : seconds + " s";
    }
}
