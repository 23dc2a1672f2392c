package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, adds and removes shards, and sets the strategy that places new accounts. */
@Command(
        name = "shard",
        description = "Spread accounts over several lakes, by hash, account number or region, and move them.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            MoveCommands.ShowPlan.class,
            MoveCommands.MoveAccount.class,
            MoveCommands.Rebalance.class,
            MoveCommands.Drain.class,
            MoveCommands.ListMoves.class,
            MoveCommands.Abort.class,
            ShardDemoCommand.class
        })
public final class ShardCommand implements Callable<Integer> {
    private static final Set<String> SERVING = Set.of("up", "degraded");

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    /** The options of {@code add}. */
    static final class Joining {
        @Option(
                names = "--key",
                paramLabel = "KEY",
                description = "The shard's key. Other users of this machine can see it, and it stays in the shell"
                        + " history.")
        @Nullable
        String key;

        @Option(
                names = "--coordinator-name",
                paramLabel = "NAME",
                description = "This lake's own name as a shard, when you add the first one. Default: main.")
        @Nullable
        String coordinatorName;

        @Option(
                names = "--coordinator-url",
                paramLabel = "URL",
                description = "The address at which other shards reach this lake. Default: lake.url, or else its"
                        + " loopback address.")
        @Nullable
        String coordinatorUrl;

        JsonObject describe(String name, String url, GlobalOptions options) {
            String secret = (key == null ? options.readSecret("Shard key: ") : key).strip();
            if (secret.isEmpty()) {
                throw new UsageException("The shard's key is missing. Enter it at the prompt, or pass it on standard"
                        + " input. To create one, run on the lake that joins: " + CommandName.with("shard key"));
            }
            JsonObject shard = JsonObject.of("name", name, "url", url, "key", secret);
            Optional.ofNullable(coordinatorName).ifPresent(value -> shard.put("coordinatorName", value));
            Optional.ofNullable(coordinatorUrl).ifPresent(value -> shard.put("coordinatorUrl", value));
            return shard;
        }
    }

    @Override
    public Integer call() {
        return status(shared);
    }

    /** Whether {@code --json} comes before the subcommand. */
    boolean wantsJson() {
        return shared.json;
    }

    @Command(
            name = "status",
            description = "Show the health, members, size and version of each shard. Exits with 1 if one is down or"
                    + " unreachable.")
    int status(@Mixin GlobalOptions options) {
        JsonObject status = request(options, ShardClient::status, ShardPrinter::printStatus);
        return EditClient.objects(status.getJsonArray("shards"))
                        .allMatch(shard -> SERVING.contains(shard.getString("status")))
                ? 0
                : 1;
    }

    @Command(
            name = "key",
            description = {
                "Print the key with which a coordinator adds this lake as a shard. Run it on the new lake.",
                "Only the key goes to standard output. It replaces an unused earlier key."
            })
    void key(@Mixin GlobalOptions options) {
        RunningProcess process = options.requireProcess();
        try (var lake = options.connect(process)) {
            String key = new ShardClient(lake).createKey();
            System.out.println(
                    options.json || shared.json ? JsonObject.of("key", key).encode() : key);
            new ShardPrinter(new Terminal(System.err, false)).printKeyAdvice(process.address());
        }
    }

    @Command(
            name = "add",
            description = {
                "Add a running lake without members as a shard. This lake becomes the coordinator.",
                "The key that the other lake printed is read from the terminal or from standard input.",
                "To change a shard's address, repeat the command with the same name and key.",
                "Example: ${sys:lake.command:-./lake} shard add eu https://eu.example.org"
            })
    void add(
            @Mixin GlobalOptions options,
            @Mixin Joining joining,
            @Parameters(paramLabel = "NAME", description = "Lowercase letters, digits and hyphens, such as eu-1.")
                    String name,
            @Parameters(paramLabel = "URL", description = "The shard's address: https, or http on this machine.")
                    String url) {
        request(
                options,
                client -> client.add(joining.describe(name, url, options)),
                (printer, status) -> printer.printAdded(name, status));
    }

    @Command(name = "remove", description = "Remove a shard that has no members. To move them away, use drain.")
    void remove(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "The shard's name.") String name) {
        if (!name.matches("[\\w-]+")) {
            throw new UsageException(
                    "Invalid shard name \"" + name + "\". List shards with: " + CommandName.with("shard"));
        }
        request(options, client -> client.remove(name), (printer, status) -> printer.printRemoved(name, status));
    }

    @Command(
            name = "strategy",
            description = "Show or set how new accounts are placed. Existing accounts move only when you rebalance.",
            footer = {
                "",
                "Examples:",
                "  ${sys:lake.command:-./lake} shard strategy hash",
                "  ${sys:lake.command:-./lake} shard strategy range main=1-500 eu=501-",
                "  ${sys:lake.command:-./lake} shard strategy region eu=DE,FR us=@americas.geojson --fallback main"
            })
    void strategy(
            @Mixin GlobalOptions options,
            @Parameters(
                            index = "0",
                            arity = "0..1",
                            paramLabel = "KIND",
                            description = "hash (evenly), range (by account number), or region (by home; also called"
                                    + " geospatial).")
                    @Nullable
                    String kind,
            @Parameters(
                            index = "1..*",
                            paramLabel = "RULE",
                            description = {
                                "For range: SHARD=FIRST-LAST, or SHARD=FIRST- without an end.",
                                "For region: SHARD=COUNTRIES with two-letter codes, SHARD=@FILE with GeoJSON polygons,"
                                        + " or both, as in eu=DE,FR,@alps.geojson."
                            })
                    @Nullable
                    List<String> rules,
            @Option(
                            names = "--fallback",
                            paramLabel = "SHARD",
                            description = "The shard for homes outside all regions. Default: they are refused.")
                    @Nullable
                    String fallback) {
        if (kind == null && fallback == null) {
            request(options, ShardClient::status, ShardPrinter::printStrategy);
            return;
        }
        JsonObject strategy = StrategyArguments.parse(
                Objects.requireNonNullElse(kind, ""),
                Objects.requireNonNullElse(rules, List.of()),
                Optional.ofNullable(fallback));
        request(options, client -> client.setStrategy(strategy), ShardPrinter::printNewStrategy);
    }

    private JsonObject request(
            GlobalOptions options,
            Function<ShardClient, JsonObject> request,
            BiConsumer<ShardPrinter, JsonObject> print) {
        try (var lake = options.requireRunning()) {
            JsonObject status = request.apply(new ShardClient(lake));
            if (options.json || shared.json) {
                System.out.println(status.encode());
            } else {
                print.accept(new ShardPrinter(options.terminal()), status);
            }
            return status;
        }
    }
}
