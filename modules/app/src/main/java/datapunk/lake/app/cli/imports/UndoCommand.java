package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.objects.bucket.BucketUrl;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Undoes an import. */
@Command(
        name = "undo",
        description = "Undo an import, and delete the lake's copies of its files. Records that other files also contain"
                + " are kept. To reverse it, import your files again.")
public final class UndoCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(arity = "1", paramLabel = "ID", description = "Import ID or a unique prefix of it.")
    private String id = "";

    @Mixin
    private DeletionGuard guard = new DeletionGuard();

    private static JsonObject preview(JsonObject ledger, Terminal out) {
        boolean isReread = ledger.getString("status").equals("replaced") || ledger.getString("replaces") != null;
        // What a re-read has stored is only the difference.
        String records = isReread
                ? " with its earlier and later readings, about "
                        + TextFormat.number(ledger.getLong("read") - ledger.getLong("rejected"), "record")
                : ", which has stored " + TextFormat.number(ledger.getLong("stored"), "record");
        out.say("This removes the import " + ImportIds.abbreviated(ledger.getString("id")) + records
                + ", and the lake's copies of its files.");
        out.say("Records that other files also contain are kept.");
        warnOfOnlyCopies(ledger, out);
        return ledger;
    }

    /** The user was told that a download can be deleted, and a restore keeps the files of folders that are gone. */
    private static void warnOfOnlyCopies(JsonObject ledger, Terminal out) {
        List<String> gone = ledger.getJsonArray("inputs", JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .map(input -> input.getString("path"))
                .filter(path -> !BucketUrl.isUrl(path) && !Files.exists(Path.of(path)))
                .toList();
        if (!gone.isEmpty()) {
            out.say("These are no longer where you imported them from, so the lake may have the only copy:");
            gone.forEach(path -> out.say("  " + path));
        }
    }

    @Override
    public Integer call() {
        Terminal out = options.terminal();
        long begun = System.nanoTime();
        try (var lake = options.requireRunning()) {
            String found = ImportIds.find(lake, id);
            JsonObject ledger = lake.ledger(found);
            guard.confirm(options, "Only importing the files again brings it back.", () -> preview(ledger, out));
            if (ImportRun.isRunning(ledger)) {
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
