package datapunk.lake.app.cli.sources;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.SourceClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.correction.Correction.SetSource;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the sources of an account, ends them and sets their intervals. */
@Command(
        name = "sources",
        description = "Show the last record of each source, and which need a new export.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class SourcesCommand implements Runnable {
    private static final String SOURCE = "The source's ID or name.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "list", description = "List all sources.")
    void list(@Mixin GlobalOptions options) {
        print(options, SourceClient::list, SourceText::describeAll);
    }

    @Command(name = "show", description = "Show one source with its gaps.")
    void show(@Mixin GlobalOptions options, @Parameters(paramLabel = "SOURCE", description = SOURCE) String source) {
        print(options, client -> find(client, source), SourceText::describeWithGaps);
    }

    @Command(name = "end", description = "Say that a source has ended. Its records stay, and its reminders stop.")
    void end(@Mixin GlobalOptions options, @Parameters(paramLabel = "SOURCE", description = SOURCE) String source) {
        change(options, source, JsonObject.of("ended", true));
    }

    @Command(name = "resume", description = "Expect new data from an ended source again.")
    void resume(@Mixin GlobalOptions options, @Parameters(paramLabel = "SOURCE", description = SOURCE) String source) {
        change(options, source, JsonObject.of("ended", false));
    }

    @Command(name = "remind", description = "Set after how many days new data is expected from a source.")
    void remind(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "SOURCE", description = SOURCE) String source,
            @Parameters(paramLabel = "DAYS", description = "Up to " + SetSource.LONGEST_INTERVAL + ", or 0 for never.")
                    int days) {
        if (days < 0 || days > SetSource.LONGEST_INTERVAL) {
            throw new UsageException("DAYS must be from 0 to " + SetSource.LONGEST_INTERVAL + ".");
        }
        change(options, source, JsonObject.of("interval", days));
    }

    private void change(GlobalOptions options, String source, JsonObject fields) {
        print(
                options,
                client -> {
                    String id = find(client, source).getString("id");
                    client.change(id, fields);
                    return find(client, id);
                },
                SourceText::describe);
    }

    private void print(
            GlobalOptions options,
            Function<SourceClient, JsonObject> request,
            Function<JsonObject, List<String>> describe) {
        try (var lake = options.requireRunning()) {
            JsonObject result = request.apply(new SourceClient(lake));
            if (options.json || shared.json) {
                System.out.println(TextFormat.printableJson(result));
            } else {
                describe.apply(result).forEach(options.terminal()::say);
            }
        }
    }

    /** An ID comes before a name, because a device can have any name. */
    private static JsonObject find(SourceClient client, String wanted) {
        List<JsonObject> all =
                EditClient.objects(client.list().getJsonArray("sources")).toList();
        List<JsonObject> byId =
                all.stream().filter(one -> wanted.equals(one.getString("id"))).toList();
        List<JsonObject> found = byId.isEmpty()
                ? all.stream()
                        .filter(one -> wanted.equalsIgnoreCase(one.getString("name")))
                        .toList()
                : byId;
        if (found.size() != 1) {
            throw new CommandException((found.isEmpty() ? "No source has" : "More than one source has")
                    + " the ID or name \"" + TextFormat.printable(wanted) + "\". List the IDs with: "
                    + CommandName.with("sources"));
        }
        return found.getFirst();
    }
}
