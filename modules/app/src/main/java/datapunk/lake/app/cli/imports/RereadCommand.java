package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
            "Read the files of an import again, with the readers of this version.",
            "The new import takes the place of the earlier one. The lake goes on with it when you leave."
        })
public final class RereadCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "The import, as `lake imports` lists it; the beginning is enough.")
    private @Nullable String id;

    @Option(names = "--all", description = "Every import with files that can be read better now.")
    private boolean all;

    @Option(
            names = "--accept-fewer",
            description = "Take the new reading also where it finds less than the earlier one.")
    private boolean acceptFewer;

    @Option(
            names = "--with",
            split = ",",
            paramLabel = "KIND",
            description = "Also read these kinds of data, which were left out or removed, such as mail.")
    private List<String> with = List.of();

    @Mixin
    private ReadFlags readFlags = new ReadFlags();

    @Option(
            names = "--file",
            paramLabel = "PATH",
            description = "Apply --zone, --date-order and --encoding only to this file, named as in the ledger.")
    private @Nullable String file;

    @Override
    public Integer call() {
        if (all == (id != null)) {
            throw new CommandException(
                    "Name one import, or say --all; see what can be read better with: ./lake imports");
        }
        var readOptions = new HashMap<>(readFlags.values());
        if (all && !readOptions.isEmpty()) {
            throw new CommandException(
                    "--zone, --date-order and --encoding apply to one import. Give its ID instead of --all.");
        }
        if (file != null && readOptions.isEmpty()) {
            throw new CommandException("--file needs --zone, --date-order or --encoding.");
        }
        readOptions.compute("path", (_, _) -> file);
        Terminal out = options.terminal();
        var ledgers = new JsonArray();
        int result = 0;
        try (var lake = options.requireRunning()) {
            for (String started : start(lake, out, readOptions)) {
                JsonObject ledger = new ImportRun(lake, out, ImportRun.CONTINUES_IN_LAKE).follow(client -> started);
                LedgerPrinter.print(out, ledger);
                ledgers.add(LedgerPrinter.json(ledger));
                result = LedgerPrinter.anyUnreadable(ledger) ? 1 : result;
            }
        }
        if (options.json) {
            System.out.println(new JsonObject().put("imports", ledgers).encode());
        }
        return result;
    }

    /** Starts all at once, so that the lake goes on with them when this command ends. @return the new imports */
    private List<String> start(LakeClient lake, Terminal out, Map<String, String> readOptions) {
        var started = new ArrayList<String>();
        if (id != null) {
            started.add(lake.reread(ImportIds.find(lake, id), acceptFewer, with, readOptions));
            return started;
        }
        for (Object o : lake.rereadable().getJsonArray("imports")) {
            if (!(o instanceof JsonObject found)) {
                continue;
            }
            if (Boolean.TRUE.equals(found.getBoolean("available"))) {
                started.add(lake.reread(found.getString("id"), acceptFewer, with));
            } else {
                out.say("The files of import " + ImportIds.abbreviated(found.getString("id"))
                        + " are not where they were; import them again.");
            }
        }
        out.say(
                started.isEmpty()
                        ? "There is nothing that could be read better."
                        : "Reading " + TextFormat.number(started.size(), "import") + " again.");
        return started;
    }
}
