package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Undoes an import. */
@Command(
        name = "undo",
        description =
                "Undo an import. Records that other files also contain are kept. Import it again to restore" + " it.")
public final class UndoCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(arity = "1", paramLabel = "ID", description = "Import ID or a unique prefix of it.")
    private String id = "";

    @Override
    public Integer call() {
        Terminal out = options.terminal();
        long begun = System.nanoTime();
        try (var lake = options.requireRunning()) {
            String found = ImportIds.find(lake, id);
            if (ImportRun.isRunning(lake.ledger(found))) {
                out.say("The import is still running. Cancelling it first.");
                new ImportRun(lake, out, ImportRun.continuesInLake()).follow(client -> {
                    client.cancel(found);
                    return found;
                });
            }
            JsonObject undone = lake.undo(found);
            out.say("Undone in " + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ": "
                    + TextFormat.number(undone.getLong("removed"), "record") + " removed.");
            if (options.json) {
                System.out.println(undone.encode());
            }
        }
        return 0;
    }
}
