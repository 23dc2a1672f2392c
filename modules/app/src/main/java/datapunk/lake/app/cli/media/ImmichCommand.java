package datapunk.lake.app.cli.media;

import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ImmichRequests;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Connects, syncs and disconnects an Immich server. */
@Command(
        name = "immich",
        description = "Show the photos of an Immich server, without copying them.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class ImmichCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Override
    public Integer call() {
        return status(shared);
    }

    @Command(name = "status", description = "Show the server and the state of its sync.")
    int status(@Mixin GlobalOptions options) {
        return run(options, ImmichRequests::status);
    }

    @Command(
            name = "connect",
            description = {
                "Connect a server. The API key is read from the terminal or from standard input.",
                "It needs the permissions asset.read, asset.view, asset.download and user.read,",
                "and should have stack.read, asset.statistics and face.read."
            })
    int connect(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "URL", description = "The address at which you open Immich.") String url) {
        return run(options, lake -> lake.connect(url, options.readSecret("API key: ")));
    }

    @Command(name = "sync", description = "Retrieve the changes now, instead of within the hour.")
    int sync(
            @Mixin GlobalOptions options,
            @Option(names = "--full", description = "Compare all assets, which also finds renamed and hidden people.")
                    boolean full) {
        return run(options, lake -> lake.sync(full));
    }

    @Command(
            name = "smart-search",
            description = {
                "Turn the search for photos by what they show on or off.",
                "While it is on, your search queries are sent to the Immich server."
            })
    int setSmartSearch(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "on|off", description = "It is off at first.") String value) {
        if (!value.matches("on|off")) {
            throw new UsageException("Invalid value \"" + value + "\". Use on or off.");
        }
        return run(options, lake -> lake.setSmartSearch(value.equals("on")));
    }

    @Command(name = "disconnect", description = "Forget the server and its API key.")
    int disconnect(
            @Mixin GlobalOptions options,
            @Option(names = "--remove", description = "Also remove its photos from the lake.") boolean remove,
            @Mixin DeletionGuard guard) {
        return run(options, lake -> {
            if (remove) {
                guard.confirm(options, "Only what Immich still has can be synced again.", () -> {
                    JsonObject status = lake.status();
                    options.terminal()
                            .say("This removes " + TextFormat.number(status.getLong("assets"), "asset")
                                    + " from the lake. Immich is not changed.");
                    return status;
                });
            }
            return lake.disconnect(remove);
        });
    }

    private int run(GlobalOptions options, Function<ImmichRequests, JsonObject> request) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject status = request.apply(new ImmichRequests(lake));
            if (options.json) {
                System.out.println(status.encode());
            } else {
                options.terminal().say(TextFormat.printable(text(status)));
                if (status.containsKey("smartSearch")) {
                    options.terminal()
                            .say(
                                    status.getBoolean("smartSearch")
                                            ? "Smart search is on: your search queries are sent to this server."
                                            : "Smart search is off.");
                }
                for (Object permission : status.getJsonArray("missingPermissions", JsonArray.of())) {
                    options.terminal().say(notice(permission.toString()));
                }
            }
        }
        return 0;
    }

    private static String notice(String permission) {
        return (permission.equals("stack.read")
                        ? "Stacks cannot be read, so their photos appear separately."
                        : "Assets cannot be counted, so every sync has to list them all.")
                + " Give the API key the permission " + permission + " in Immich.";
    }

    private static String text(JsonObject status) {
        String url = status.getString("url");
        String assets = "The lake has " + TextFormat.number(status.getLong("assets"), "asset") + " from Immich.";
        return switch (status.getString("state")) {
            case "syncing" -> "Syncing with " + url + " in the background. " + assets;
            case "synced" -> "Synced with " + url + " at " + status.getString("synced") + ". " + assets;
            case "failed" -> "The last sync with " + url + " failed: " + status.getString("problem") + " " + assets;
            case "removing" -> "Disconnected. Its assets are being removed.";
            default ->
                status.getLong("assets") > 0
                        ? "Not connected. " + assets + " To remove them: "
                                + CommandName.with("immich disconnect --remove")
                        : "Not connected. To connect: " + CommandName.with("immich connect URL");
        };
    }
}
