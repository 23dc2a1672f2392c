package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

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
        lines.add("Later imports skip these points. Earlier backups may still contain them.");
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
            lines.add("");
            lines.addAll(AffectedFileText.describe((JsonObject) each, done));
        }
        return lines;
    }
}
