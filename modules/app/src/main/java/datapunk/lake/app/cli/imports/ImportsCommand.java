package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ConnectionRequests;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists imports, or shows the ledger of one. */
@Command(name = "imports", description = "List all imports, or show the report and rejected records of one.")
public final class ImportsCommand implements Callable<Integer> {
    private static final int NEWEST_SYNCS = 3;
    private static final int PAGE_SIZE = 100;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(arity = "0..1", paramLabel = "ID", description = "Import ID or a unique prefix of it.")
    private @Nullable String id;

    @Option(
            names = "--rejects",
            paramLabel = "N",
            description = "Show at most N rejected records. Default: ${DEFAULT-VALUE}.")
    private int rejects = 20;

    @Option(names = "--connection", paramLabel = "NAME", description = "List 100 imports of this connection.")
    private @Nullable String connection;

    @Option(names = "--offset", paramLabel = "N", description = "With --connection, skip its N newest imports.")
    private int offset;

    @Override
    public Integer call() {
        if (connection == null ? offset != 0 : id != null) {
            throw new UsageException("Use --connection without an ID, and --offset only with --connection.");
        }
        try (var lake = options.requireRunning()) {
            if (id == null) {
                var requests = new ConnectionRequests(lake);
                JsonObject found = connection == null
                        ? lake.importList()
                        : requests.listImports(requests.find(connection).getString("id"), offset);
                list(found, lake.rereadable(), requests);
            } else {
                String found = ImportIds.find(lake, id);
                show(lake.ledger(found), lake.rejects(found, Math.max(1, rejects)));
            }
        }
        return 0;
    }

    private void list(JsonObject found, JsonObject rereadable, ConnectionRequests requests) {
        Terminal out = options.terminal();
        JsonArray imports = found.getJsonArray("imports");
        JsonObject originals = found.getJsonObject("originals");
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("imports", imports)
                    .put("archives", found.getJsonArray("archives"))
                    .put("originals", originals)
                    .put("rereadable", rereadable)
                    .encode());
            return;
        }
        if (imports.isEmpty()) {
            out.say(
                    connection != null
                            ? "No imports found."
                            : "No imports yet. Start with: " + CommandName.with("import FILE"));
        }
        ImportList.lines(found).forEach(out::say);
        if (imports.stream().anyMatch(one -> ((JsonObject) one).containsKey("connection"))) {
            int limit = connection == null ? NEWEST_SYNCS : PAGE_SIZE;
            requests.list("connections")
                    .forEach(one -> ImportList.describeSyncs(one, imports, offset, limit)
                            .forEach(out::say));
        }
        if (originals.getLong("files") > 0) {
            out.say("");
            out.say("Originals kept: " + TextFormat.number(originals.getLong("files"), "file") + ", "
                    + TextFormat.bytes(originals.getLong("bytes")));
        }
        List<String> rereads = RereadLines.describe(rereadable);
        if (!rereads.isEmpty()) {
            out.say("");
            rereads.forEach(out::say);
        }
    }

    private void show(JsonObject ledger, JsonObject quarantine) {
        Terminal out = options.terminal();
        if (options.json) {
            System.out.println(ledger.copy().put("quarantine", quarantine).encode());
            return;
        }
        LedgerPrinter.printReport(out, ledger);
        if (quarantine.getLong("total") > 0) {
            out.say("");
            out.say("Rejected records: " + TextFormat.number(quarantine.getLong("total"), "record"));
        }
        for (Object o : quarantine.getJsonArray("rejects")) {
            if (o instanceof JsonObject r) {
                out.say("  " + r.getString("reason") + "  " + r.getString("field") + "  at byte "
                        + r.getLong("position") + " of " + r.getString("path"));
                out.say("      " + TextFormat.line(r.getString("fragment").strip(), out.width() - 6));
            }
        }
    }
}
