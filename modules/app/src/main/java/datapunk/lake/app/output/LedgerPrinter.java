package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.stream.Stream;

/** Prints a ledger for people and for programs. */
public final class LedgerPrinter {
    private static final int SUMMARY_LIMIT = 10;
    private static final Set<String> FILE_FIELDS = Set.of(
            "path",
            "format",
            "read",
            "stored",
            "duplicate",
            "superseded",
            "rejected",
            "rejects",
            "elements",
            "observations",
            "partial",
            "message",
            "masked",
            "options");

    private LedgerPrinter() {}

    /** The JSON object that {@code --json} prints in the last line. */
    public static JsonObject json(JsonObject ledger) {
        var files = new JsonArray();
        for (Object o : ledger.getJsonArray("files")) {
            if (o instanceof JsonObject file) {
                JsonObject kept = file.copy();
                kept.fieldNames().retainAll(FILE_FIELDS);
                files.add(kept);
            }
        }
        var json = new JsonObject().put("import", ledger.getString("id")).put("seconds", ledger.getValue("seconds"));
        FindingLines.FIELDS.stream()
                .filter(ledger::containsKey)
                .forEach(field -> json.put(field, ledger.getValue(field)));
        Stream.of("inputs", "gained")
                .filter(ledger::containsKey)
                .forEach(field -> json.put(field, ledger.getValue(field)));
        return json.put("files", files);
    }

    /** Whether a file could not be read at all. */
    public static boolean anyUnreadable(JsonObject ledger) {
        boolean failed = "failed".equals(ledger.getString("status"));
        for (Object o : ledger.getJsonArray("files")) {
            failed |= o instanceof JsonObject file && "failed".equals(file.getString("status"));
        }
        return failed;
    }

    /** Prints the summary, and how to get the full report. */
    public static void printSummary(Terminal out, JsonObject ledger) {
        out.say("");
        LedgerSummary.format(ledger, out.width(), SUMMARY_LIMIT).forEach(out::say);
        out.say("For the full report, run: " + CommandName.with("imports " + ledger.getString("id")));
    }

    /** Prints the summary with all its notes, and the balance of every file. */
    public static void printReport(Terminal out, JsonObject ledger) {
        out.say("");
        LedgerSummary.format(ledger, out.width(), Integer.MAX_VALUE).forEach(out::say);
        out.say("");
        LedgerTable.lines(ledger, out.width()).forEach(out::say);
    }
}
