package datapunk.lake.app.cli.options;

import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The confirmation that every command needs before it deletes a user's data. Without it, the command only previews. */
public final class DeletionGuard {
    @Option(names = "--yes", description = "Delete without a preview and without asking.")
    private boolean isConfirmed;

    /** Calls {@link #confirm(GlobalOptions, String, Supplier)} for a deletion that is permanent. */
    public void confirm(GlobalOptions options, Supplier<JsonObject> preview) {
        confirm(options, "This cannot be undone.", preview);
    }

    /**
     * Returns if the user has passed {@code --yes}, or agrees at the terminal after the preview. Otherwise ends the
     * command with exit code 1.
     *
     * @param reversal whether and how the data can be brought back
     * @param preview says on {@link GlobalOptions#terminal} what would be deleted, and returns that for {@code --json}
     */
    public void confirm(GlobalOptions options, String reversal, Supplier<JsonObject> preview) {
        if (isConfirmed) {
            return;
        }
        JsonObject affected = preview.get();
        options.terminal().say(reversal);
        if (options.json) {
            System.out.println(TextFormat.printableJson(affected.copy().put("preview", true)));
        }
        if (!options.canAsk()) {
            throw new CommandException("Nothing was deleted. Add --yes to confirm.");
        }
        if (!options.confirms("Continue?")) {
            throw new CommandException("Nothing was deleted.");
        }
    }
}
