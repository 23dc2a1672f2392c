package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads the files of imports again. */
@Command(
        name = "reread",
        description = {
            "Re-read the files of an import with the current readers.",
            "After an update, the lake does this by itself.",
            "The new import replaces the earlier one. It continues in the background if you exit."
        })
public final class RereadCommand implements Callable<Integer> {
    /** Each unfinished import holds a database lock, and a member may have 500. Connections make thousands of imports. */
    private static final int MAX_QUEUED = 400;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(arity = "0..1", paramLabel = "ID", description = "Import ID or a unique prefix of it.")
    private @Nullable String id;

    @Option(names = "--all", description = "Re-read every outdated import now, also those that the lake leaves to you.")
    private boolean all;

    @Option(
            names = "--accept-fewer",
            description = "Accept the new result even if it has fewer records than the earlier one.")
    private boolean acceptFewer;

    @Option(
            names = "--with",
            split = ",",
            paramLabel = "KIND",
            description = "Also import these previously skipped or removed kinds of data, such as mail.")
    private List<String> with = List.of();

    @Mixin
    private ReadFlags readFlags = new ReadFlags();

    @Option(
            names = "--file",
            paramLabel = "PATH",
            description = "Apply read options such as --zone only to this file, named as in the import report.")
    private @Nullable String file;

    @Override
    public Integer call() {
        if (all == (id != null)) {
            throw new UsageException(
                    "Specify either an import ID or --all. List imports with: " + CommandName.with("imports"));
        }
        var readOptions = new HashMap<>(readFlags.values());
        if (all && !readOptions.isEmpty()) {
            throw new UsageException(
                    "Read options such as --zone apply to a single import. Specify its ID instead of --all.");
        }
        if (file != null && readOptions.isEmpty()) {
            throw new UsageException("--file requires a read option such as --zone or --columns.");
        }
        readOptions.compute("path", (_, _) -> file);
        Terminal out = options.terminal();
        var ledgers = new JsonArray();
        int result = 0;
        try (var lake = options.requireRunning()) {
            var waiting = new ArrayDeque<>(id == null ? listRereadable(lake, out) : List.of(ImportIds.find(lake, id)));
            var queued = new ArrayDeque<String>();
            while (!waiting.isEmpty() || !queued.isEmpty()) {
                // The lake goes on with the queued ones when this command ends.
                while (!waiting.isEmpty() && queued.size() < MAX_QUEUED) {
                    queued.add(lake.reread(waiting.remove(), acceptFewer, with, readOptions));
                }
                String started = queued.remove();
                JsonObject ended = new ImportRun(lake, out, ImportRun.continuesInLake()).follow(client -> started);
                JsonObject ledger = new FileWait(lake, out).await(ended, false);
                LedgerPrinter.printSummary(out, ledger);
                ledgers.add(LedgerPrinter.json(ledger));
                result = LedgerPrinter.anyUnreadable(ledger) ? 1 : result;
            }
        }
        if (options.json) {
            System.out.println(new JsonObject().put("imports", ledgers).encode());
        }
        return result;
    }

    private static List<String> listRereadable(LakeClient lake, Terminal out) {
        var ids = new ArrayList<String>();
        for (Object o : lake.rereadable().getJsonArray("imports")) {
            if (!(o instanceof JsonObject found)) {
                continue;
            }
            if (Boolean.TRUE.equals(found.getBoolean("available"))) {
                ids.add(found.getString("id"));
            } else {
                out.say("The files of import " + ImportIds.abbreviated(found.getString("id"))
                        + " were moved or deleted. Import them again.");
            }
        }
        out.say(
                ids.isEmpty()
                        ? "No imports need re-reading."
                        : "Re-reading " + TextFormat.number(ids.size(), "import") + ".");
        if (ids.size() > MAX_QUEUED) {
            out.say("Only " + MAX_QUEUED + " are queued at a time. If you exit, run this command again for the rest.");
        }
        return ids;
    }
}
