package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The preview and the result of a deletion as lines of text, from the JSON of the API. */
public final class DeletionText {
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
        JsonObject removed = report.getJsonObject("removed");
        JsonObject redacted = report.getJsonObject("redacted");
        if (!removed.isEmpty()) {
            lines.add("  " + records(removed));
        }
        for (Object path : report.getJsonArray("placeFiles", new JsonArray())) {
            lines.add("  the whole document " + path);
        }
        if (!redacted.isEmpty()) {
            lines.add("  only the location of " + records(redacted));
        }
        if (removed.isEmpty() && redacted.isEmpty()) {
            lines.add("  no records (there is no location data in this period)");
        }
        for (Object each : report.getJsonArray("files")) {
            var file = (JsonObject) each;
            lines.add("");
            lines.add(file.getString("name") + " (" + TextFormat.bytes(file.getLong("bytes")) + "): "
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

    private static String records(JsonObject kinds) {
        return kinds.fieldNames().stream()
                .map(kind -> TextFormat.number(kinds.getLong(kind), noun(kind)))
                .collect(Collectors.joining(", "));
    }

    private static String noun(String kind) {
        return switch (kind) {
            case "fix" -> "point";
            case "media" -> "media file";
            case "chat" -> "chat message";
            case "event" -> "appointment";
            case "search", "watch", "app_use", "memory", "access" -> kind.replace('_', ' ') + " record";
            default -> kind.replace('_', ' ');
        };
    }

    private static String contents(JsonObject groups) {
        return groups.fieldNames().stream()
                .map(group -> TextFormat.number(
                        groups.getLong(group),
                        switch (group) {
                            case "places" -> "location record";
                            case "photos" -> "photo record";
                            case "mail" -> "email";
                            case "chats" -> "chat record";
                            case "posts" -> "post";
                            case "money" -> "payment";
                            case "bookings" -> "booking";
                            case "documents" -> "document";
                            case "appointments" -> "appointment";
                            case "contacts" -> "contact";
                            case "devices" -> "device record";
                            case "unread" -> "unread or partly read file";
                            case "skipped" -> "partly imported file";
                            default -> group + " record";
                        }))
                .collect(Collectors.joining(", "));
    }
}
