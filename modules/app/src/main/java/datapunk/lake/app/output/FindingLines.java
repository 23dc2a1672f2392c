package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The warnings at the top of an import's report, and the comparison with the archive's own counts. */
final class FindingLines {
    /** The fields of a report that hold them. */
    static final List<String> FIELDS = List.of("unrecognised", "possibleStatements", "declared");

    private FindingLines() {}

    static List<String> format(JsonObject report, int width) {
        List<String> lines = new ArrayList<>();
        for (JsonObject archive : list(report, "unrecognised")) {
            lines.addAll(TextFormat.wrap(
                    "Most of the data in " + archive.getString("archive") + " was not understood. "
                            + TextFormat.bytes(archive.getLong("bytes")) + " of "
                            + TextFormat.bytes(archive.getLong("structuredBytes"))
                            + " of structured data can only be kept as plain documents. Keep the original files, so that a later version can re-read them. The largest are:",
                    "  ",
                    width));
            for (JsonObject file : list(archive, "largest")) {
                lines.addAll(TextFormat.wrap(
                        file.getString("path") + " (" + TextFormat.bytes(file.getLong("bytes")) + ")", "    ", width));
            }
        }
        for (JsonObject table : list(report, "possibleStatements")) {
            String path = table.getString("path");
            lines.addAll(TextFormat.wrap(
                    path + " may be a bank statement. To read it as payments, check these columns and run:",
                    "  ",
                    width));
            lines.add("    " + CommandName.with("reread " + report.getString("id")) + " --file "
                    + CommandName.quoted(path) + " --columns " + CommandName.quoted(table.getString("columns")));
        }
        List<String> matching = new ArrayList<>();
        for (JsonObject count : list(report, "declared")) {
            long declared = count.getLong("declared");
            long found = count.getLong("found");
            String element = count.getString("element");
            if (declared == found) {
                matching.add(element + " " + TextFormat.number(found));
            } else {
                lines.addAll(TextFormat.wrap(
                        "The archive's own count of " + element + " is " + TextFormat.number(declared)
                                + ", but its files have " + TextFormat.number(found) + ".",
                        "  ",
                        width));
            }
        }
        if (!matching.isEmpty()) {
            lines.addAll(TextFormat.wrap(
                    "These match the archive's own counts: " + String.join(", ", matching) + ".", "  ", width));
        }
        return lines;
    }

    private static List<JsonObject> list(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
