package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a deletion does with a file that contains the deleted data, from the JSON of the API. */
public final class AffectedFileText {
    private static final int MAX_NAMES = 5;
    private static final Map<String, String> NOT_IMPORTED = Map.of(
            "unread",
            "unread or partly read files",
            "skipped",
            "partly imported files",
            "rejected",
            "rejected records");

    private AffectedFileText() {}

    /** Describes a file before the deletion, or after it if it is {@code done}. */
    public static List<String> describe(JsonObject file, boolean done) {
        List<String> lines = new ArrayList<>();
        lines.add(TextFormat.printable(file.getString("name")) + " (" + TextFormat.bytes(file.getLong("bytes"))
                + ") with " + listCounts(file.getJsonObject("contents")));
        lines.add("  " + describeAction(file, done));
        if (file.getString("action").equals("rewrite")) {
            lines.addAll(describeConversion(file, done));
        }
        if (file.getString("copiedFrom") != null) {
            lines.add("  Your own file is never modified: " + TextFormat.printable(file.getString("copiedFrom")));
        }
        return lines;
    }

    private static String describeAction(JsonObject file, boolean done) {
        return switch (file.getString("action")) {
            case "remove" ->
                (done ? "Removed." : "Will be removed.")
                        + " Any other records stay in the lake, with their photos, videos, documents and emails."
                        + (losesData(file) ? " Whatever was not imported from it is lost." : "");
            case "rewrite" -> (done ? "Is being" : "Will be") + " rewritten without the deleted data. The rest stays.";
            case "keep", "keep-folder" -> "Kept as it is; it still contains the deleted data.";
            default -> "Your own file, which the lake never modifies; it still contains the deleted data.";
        };
    }

    private static List<String> describeConversion(JsonObject file, boolean done) {
        JsonArray parts = file.getJsonArray("converted");
        if (parts.isEmpty()) {
            return List.of();
        }
        String names = parts.stream()
                .limit(MAX_NAMES)
                .map(part -> TextFormat.printable(part.toString()))
                .collect(Collectors.joining(", "));
        JsonObject losses = file.getJsonObject("losses");
        return List.of(
                "  Replaced by the lake's export of their remaining records: " + names
                        + (parts.size() > MAX_NAMES ? " and " + (parts.size() - MAX_NAMES) + " more" : ""),
                "  This loses their original format and whatever the lake has not read of them"
                        + (losses.isEmpty() ? "." : " (" + listCounts(losses) + ").")
                        + (done ? "" : " To keep them as they are: --keep-originals"));
    }

    /** Whether a file has contents that were not imported, so that removing it loses them. Documents are stored only as text. */
    private static boolean losesData(JsonObject file) {
        return Stream.of("unread", "skipped", "rejected", "documents")
                .anyMatch(file.getJsonObject("contents")::containsKey);
    }

    private static String listCounts(JsonObject groups) {
        return groups.fieldNames().stream()
                .sorted()
                .map(group -> NOT_IMPORTED.getOrDefault(group, group) + ": " + TextFormat.number(groups.getLong(group)))
                .collect(Collectors.joining(", "));
    }
}
