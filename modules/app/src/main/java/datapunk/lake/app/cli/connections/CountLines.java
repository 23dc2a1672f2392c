package datapunk.lake.app.cli.connections;

import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says how complete the folders of a connection are. */
final class CountLines {
    private static final Map<String, String> REASONS = Map.of(
            "before-start", "before the start date",
            "spam", "in spam",
            "trash", "in the trash",
            "draft", "in drafts",
            "not-email", "in calendars, contacts and tasks",
            "other-folder", "also in another folder",
            "not-found", "listed but not on the server");

    private CountLines() {}

    /** Returns a line for the whole connection, and one for each folder that has a gap or a warning, or else for all. */
    static List<String> describe(JsonObject connection, boolean listsAll) {
        List<JsonObject> folders = connection.getJsonArray("counts").stream()
                .map(JsonObject.class::cast)
                .toList();
        List<String> lines = new ArrayList<>();
        if (!folders.isEmpty()) {
            lines.add("  " + sum(folders));
        }
        for (JsonObject folder : folders) {
            boolean mayHideOlder = folder.getBoolean("mayHideOlder");
            if (listsAll || mayHideOlder || folder.getLong("missing") > 0) {
                lines.add("    " + folder.getString("folder") + ": " + sum(List.of(folder))
                        + (mayHideOlder ? ". At this number, some providers hide older emails." : ""));
            }
        }
        return lines;
    }

    private static String sum(List<JsonObject> folders) {
        long fetched = 0;
        long missing = 0;
        Map<String, Long> leftOut = new LinkedHashMap<>();
        for (JsonObject folder : folders) {
            fetched += folder.getLong("fetched");
            missing += folder.getLong("missing");
            folder.getJsonArray("leftOut").stream()
                    .map(JsonObject.class::cast)
                    .forEach(some -> leftOut.merge(some.getString("reason"), some.getLong("count"), Long::sum));
        }
        String reasons = leftOut.entrySet().stream()
                .map(some ->
                        TextFormat.number(some.getValue()) + " " + REASONS.getOrDefault(some.getKey(), some.getKey()))
                .collect(Collectors.joining(", "));
        if (fetched + missing == 0 && !reasons.isEmpty()) {
            return "Left out: " + reasons;
        }
        return TextFormat.number(fetched) + " of " + TextFormat.number(fetched + missing) + " fetched"
                + (reasons.isEmpty() ? "" : "; left out: " + reasons);
    }
}
