package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The preview and the result of a deletion as lines of text, from the JSON of the API. */
public final class DeletionText {
    private static final Map<String, String> NOT_IMPORTED = Map.of(
            "unread",
            "unread or partly read files",
            "skipped",
            "partly imported files",
            "rejected",
            "rejected records");

    private DeletionText() {}

    /** What would go. {@code period} is the time as the user gave it. */
    public static List<String> preview(String period, JsonObject report) {
        return lines("Deleting " + period + " would permanently remove:", report, false);
    }

    /** What has gone. */
    public static List<String> result(String period, JsonObject report) {
        List<String> lines = lines("Permanently deleted " + period + ":", report, true);
        lines.add("");
        lines.add("Later imports skip these points. Backups may still contain them.");
        return lines;
    }

    private static List<String> lines(String heading, JsonObject report, boolean done) {
        List<String> lines = new ArrayList<>(List.of(heading));
        JsonObject removed = report.getJsonObject("removedCounts");
        JsonObject redacted = report.getJsonObject("redactedCounts");
        if (!removed.isEmpty()) {
            lines.add("  " + CountsText.describe(removed));
        }
        for (Object path : report.getJsonArray("placeFiles", new JsonArray())) {
            lines.add("  the whole document " + path);
        }
        if (!redacted.isEmpty()) {
            lines.add("  only the location of " + CountsText.describe(redacted));
        }
        if (removed.isEmpty() && redacted.isEmpty()) {
            lines.add("  no records (there is no location data in this period)");
        }
        for (Object each : report.getJsonArray("files")) {
            var file = (JsonObject) each;
            lines.add("");
            lines.add(file.getString("name") + " (" + TextFormat.bytes(file.getLong("bytes")) + ") with "
                    + contents(file.getJsonObject("contents")));
            lines.add("  " + action(file, done));
        }
        return lines;
    }

    private static String action(JsonObject file, boolean done) {
        boolean locationOnly = file.getBoolean("locationOnly");
        return switch (file.getString("action")) {
            case "remove" ->
                (done ? "Removed" : "Will be removed")
                        + (locationOnly
                                ? "; its other points stay in the lake." + (done ? "" : " To keep it: --keep-originals")
                                : " with all its contents. Its imported records are kept, and its photos, videos, documents and emails are saved first."
                                        + (losesData(file) ? " Whatever was not imported from it is lost." : ""));
            case "keep" -> "Kept; it still contains these points. To remove it: --drop-originals";
            case "keep-folder" -> "Kept; some of these files still contain the points, but it is not known which.";
            default -> "Your own file, which the lake never modifies; it still contains these points.";
        };
    }

    /** Whether a file has contents that were not imported, so that removing it loses them. Documents are stored only as text. */
    public static boolean losesData(JsonObject file) {
        return Stream.of("unread", "skipped", "rejected", "documents")
                .anyMatch(file.getJsonObject("contents")::containsKey);
    }

    private static String contents(JsonObject groups) {
        return groups.fieldNames().stream()
                .sorted()
                .map(group -> NOT_IMPORTED.getOrDefault(group, group) + ": " + TextFormat.number(groups.getLong(group)))
                .collect(Collectors.joining(", "));
    }
}
