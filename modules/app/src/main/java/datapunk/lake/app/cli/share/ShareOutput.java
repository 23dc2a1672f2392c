package datapunk.lake.app.cli.share;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.ShareClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Runs the requests of a subcommand and prints their result. */
final class ShareOutput {
    private ShareOutput() {}

    /** Prints JSON if the subcommand or one of its parents has {@code --json}, and otherwise text. */
    static void print(
            GlobalOptions options,
            boolean isJson,
            Function<ShareClient, JsonObject> request,
            BiConsumer<JsonObject, Terminal> describe) {
        try (var lake = options.requireRunning()) {
            JsonObject result = request.apply(new ShareClient(lake));
            if (options.json || isJson) {
                System.out.println(TextFormat.printableJson(result));
            } else {
                describe.accept(result, options.terminal());
            }
        }
    }

    /** The one element with this name in a field, or with an ID that starts like this. */
    static JsonObject select(JsonArray all, String nameField, String wanted, String command) {
        return select(all, nameField, one -> one.getString(nameField), wanted, command);
    }

    /**
     * The one element with this name, or with an ID that starts like this.
     *
     * @param command lists the elements
     */
    static JsonObject select(
            JsonArray all, String nameField, Function<JsonObject, String> name, String wanted, String command) {
        List<JsonObject> found = EditClient.objects(all)
                .filter(one -> !wanted.isEmpty())
                .filter(one -> wanted.equalsIgnoreCase(name.apply(one))
                        || wanted.equals(one.getString("id"))
                        || (wanted.length() >= ShareText.SHORT_ID
                                && one.getString("id").startsWith(wanted)))
                .toList();
        if (found.size() != 1) {
            throw new CommandException((found.isEmpty() ? "Nothing has" : "More than one has") + " the " + nameField
                    + " or ID \"" + wanted + "\". List the IDs with: " + CommandName.with(command));
        }
        return found.getFirst();
    }
}
