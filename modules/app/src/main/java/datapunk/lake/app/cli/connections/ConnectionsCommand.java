package datapunk.lake.app.cli.connections;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ConnectionRequests;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the connections to mail, calendar and contacts servers. */
@Command(
        name = "connections",
        description = "Sync email, calendars and contacts from their servers every hour.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class ConnectionsCommand implements Callable<Integer> {
    private static final String KINDS = "imap|ics|caldav|carddav";
    private static final String NAMED = "The name or ID of a connection.";
    private static final String NO_WAIT = "Do not wait for the sync to end.";
    private static final String SECRETS =
            "An ICS address, and then a user's password, are read from the terminal or from standard input. Most providers require an app password. For Outlook, use --preset outlook and --client-id, which shows a code to enter in a browser.";
    private static final long POLL_NANOS = 250_000_000;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        return list(shared, false);
    }

    @Command(name = "list", description = "List the connections and the state of their syncs.")
    int list(
            @Mixin GlobalOptions options,
            @Option(names = "--folders", description = "Show the counts of every folder.") boolean folders) {
        return run(options, lake -> {
            JsonObject found = lake.send("GET", "", null);
            found.getJsonArray("connections").forEach(one -> show(options.terminal(), (JsonObject) one, folders));
            if (found.getJsonArray("connections").isEmpty()) {
                options.terminal().say("No connections yet. See: " + CommandName.with("connections add --help"));
            }
            return found;
        });
    }

    @Command(
            name = "test",
            description = {"Sign in and list the folders, without storing anything.", SECRETS})
    int test(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "KIND|CONNECTION", description = KINDS + ", or a connection.") String name,
            @Mixin ConnectionOptions given) {
        return run(options, lake -> {
            JsonObject old = name.matches(KINDS) ? JsonObject.of("kind", name) : lake.find(name);
            JsonObject found = lake.send(
                    "POST", "/test", given.readSettings(old, lake, options).put("id", old.getString("id")));
            options.terminal().say("The connection works.");
            found.getJsonArray("folders").forEach(one -> options.terminal().say(describeFolder((JsonObject) one)));
            return found;
        });
    }

    @Command(
            name = "add",
            description = {"Add a connection and sync it.", SECRETS})
    int add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "KIND", description = "imap, ics, caldav or carddav.") String kind,
            @Mixin ConnectionOptions given,
            @Option(names = "--no-wait", description = NO_WAIT) boolean noWait) {
        if (!kind.matches(KINDS)) {
            throw new UsageException("The kind must be imap, ics, caldav or carddav.");
        }
        return follow(
                options,
                !noWait,
                lake -> lake.send("POST", "", given.readSettings(JsonObject.of("kind", kind), lake, options)));
    }

    @Command(
            name = "change",
            description = {
                "Change the given settings. An empty --folder, --since, --certificate or --client-id restores the default.",
                "It asks for the secret if that is missing or refused, or if the way to the server changes."
            })
    int change(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CONNECTION", description = NAMED) String name,
            @Mixin ConnectionOptions given) {
        return follow(options, false, lake -> {
            JsonObject old = lake.find(name);
            return lake.send("PUT", "/" + old.getString("id"), given.readSettings(old, lake, options));
        });
    }

    @Command(name = "pause", description = "Stop syncing a connection.")
    int pause(@Mixin GlobalOptions options, @Parameters(paramLabel = "CONNECTION", description = NAMED) String name) {
        return follow(options, false, lake -> lake.send("POST", findPath(lake, name) + "/pause", null));
    }

    @Command(name = "resume", description = "Continue syncing a paused connection.")
    int resume(@Mixin GlobalOptions options, @Parameters(paramLabel = "CONNECTION", description = NAMED) String name) {
        return follow(options, false, lake -> lake.send("POST", findPath(lake, name) + "/resume", null));
    }

    @Command(name = "sync", description = "Fetch what is new now, instead of within the hour.")
    int sync(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CONNECTION", description = NAMED) String name,
            @Option(names = "--full", description = "Fetch everything again.") boolean full,
            @Option(names = "--no-wait", description = NO_WAIT) boolean noWait) {
        var body = JsonObject.of("full", full);
        return follow(options, !noWait, lake -> lake.send("POST", findPath(lake, name) + "/sync", body));
    }

    @Command(name = "remove", description = "Remove a connection and its secret. Asks whether to keep its data.")
    int remove(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CONNECTION", description = NAMED) String name,
            @Option(names = "--keep-data", description = "Keep what it has fetched.") boolean keep,
            @Option(names = "--remove-data", description = "Undo all of its imports.") boolean remove,
            @Mixin DeletionGuard guard) {
        return run(options, lake -> {
            JsonObject connection = lake.find(name);
            String id = connection.getString("id");
            if (keep == remove && (keep || !options.canAsk())) {
                throw new UsageException("Use either --keep-data or --remove-data.");
            }
            boolean removes = remove || (!keep && options.confirms("Also remove its data from the lake?"));
            if (removes) {
                guard.confirm(options, "Only what the server still has can be fetched again.", () -> {
                    options.terminal()
                            .say("This removes the connection " + connection.getString("name") + " with its "
                                    + TextFormat.number(connection.getLong("imports"), "import") + ".");
                    return connection;
                });
            }
            String data = removes ? "remove" : "keep";
            lake.send("DELETE", "/" + id + "?data=" + data, null);
            options.terminal().say("The connection is removed. Its data is " + (removes ? "being removed." : "kept."));
            return JsonObject.of("id", id, "data", data);
        });
    }

    private static String findPath(ConnectionRequests lake, String name) {
        return "/" + lake.find(name).getString("id");
    }

    private int run(GlobalOptions options, Function<ConnectionRequests, JsonObject> request) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject result = request.apply(new ConnectionRequests(lake));
            if (options.json) {
                System.out.println(result.encode());
            }
            return result.getString("state", "").matches("failed|waiting") ? 1 : 0;
        }
    }

    private int follow(GlobalOptions options, boolean waits, Function<ConnectionRequests, JsonObject> request) {
        return run(options, lake -> {
            Terminal out = options.terminal();
            JsonObject connection = request.apply(lake);
            while (waits && connection.getString("state").equals("syncing")) {
                out.progress(describeProgress(connection));
                LockSupport.parkNanos(POLL_NANOS);
                connection = lake.find(connection.getString("id"));
            }
            show(out, connection, false);
            return connection;
        });
    }

    private static String describeFolder(JsonObject folder) {
        String id = folder.getString("id");
        String name = folder.getString("name");
        return "  " + id + (id.equals(name) ? "" : "  " + name)
                + (folder.getBoolean("byDefault") ? "" : "  (not synced by default)");
    }

    private static String describeProgress(JsonObject connection) {
        return connection.getValue("progress") instanceof JsonObject progress && progress.getLong("total") > 0
                ? "  Syncing " + progress.getString("folder") + ": " + TextFormat.number(progress.getLong("done"))
                        + " of " + TextFormat.number(progress.getLong("total"))
                : "  Syncing…";
    }

    private static Instant showTime(String time) {
        return Instant.parse(time).truncatedTo(ChronoUnit.SECONDS);
    }

    private static void show(Terminal out, JsonObject connection, boolean listsFolders) {
        String id = ImportIds.abbreviated(connection.getString("id"));
        out.say(Stream.of("name", "kind", "address", "state")
                .map(connection::getString)
                .collect(Collectors.joining("  ", id + "  ", "")));
        String synced = connection.getValue("synced") instanceof String time
                ? "last synced at " + showTime(time)
                : "not synced yet";
        out.say("  " + TextFormat.number(connection.getLong("imports"), "import") + ", " + synced);
        CountLines.describe(connection, listsFolders).forEach(out::say);
        if (connection.getValue("progress") != null) {
            out.say(describeProgress(connection));
        }
        if (connection.getValue("problem") instanceof JsonObject problem) {
            out.say("  " + problem.getString("detail"));
        }
        if (connection.getValue("expectedEnd") instanceof String end) {
            out.say("  Gmail allows about 2 GB a day, so the sync will be done around " + showTime(end) + ".");
        }
        if (connection.getValue("next") instanceof String next
                && connection.getString("state").matches("failed|waiting")) {
            out.say("  The next attempt is at " + showTime(next) + ".");
        }
        if (ConnectionOptions.needsSecret(connection)) {
            out.say((connection.getValue("oauth") == null ? "  To enter the secret again: " : "  To sign in again: ")
                    + CommandName.with("connections change " + id));
        }
    }
}
