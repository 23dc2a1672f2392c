package datapunk.lake.app.cli.imports;

import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Says how far the lake is with updating earlier imports, and what it needs the user for. */
final class RereadLines {
    private RereadLines() {}

    /** The lines for a response of {@code /api/imports/rereadable}. */
    static List<String> describe(JsonObject rereadable) {
        List<String> lines = new ArrayList<>();
        List<JsonObject> imports = rereadable.getJsonArray("imports").stream()
                .map(JsonObject.class::cast)
                .toList();
        long left = imports.stream().filter(one -> one.getBoolean("automatic")).count();
        if (left > 0) {
            lines.add("Updating earlier imports: " + TextFormat.number(left, "import") + " left to re-read.");
        }
        for (JsonObject one : imports) {
            if (!one.getBoolean("automatic")) {
                lines.add(describeWaiting(one));
            }
        }
        for (Object id : rereadable.getJsonArray("unconfirmed")) {
            String prefix = ImportIds.abbreviated(id.toString());
            lines.add("This version finds fewer records in import " + prefix + ". To accept that: "
                    + CommandName.with("reread " + prefix + " --accept-fewer"));
        }
        return lines;
    }

    private static String describeWaiting(JsonObject outdated) {
        String prefix = ImportIds.abbreviated(outdated.getString("id"));
        JsonArray missing = outdated.getJsonArray("missing");
        if (missing.isEmpty()) {
            return "Import " + prefix + " is re-read only if you ask: " + CommandName.with("reread " + prefix);
        }
        JsonArray awaited = outdated.getJsonArray("awaited");
        return "Import " + prefix + " is not up to date, because the lake "
                + (awaited.isEmpty()
                        ? "has no copy of " + abridge(missing) + ". Import it again if you can."
                        : "misses files at " + abridge(awaited) + ". Connect the disk, or import them again.");
    }

    private static String abridge(JsonArray names) {
        return names.getString(0) + (names.size() == 1 ? "" : " and " + TextFormat.number(names.size() - 1) + " more");
    }
}
