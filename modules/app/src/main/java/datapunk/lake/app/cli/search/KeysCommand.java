package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.KindArguments;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.output.KeyText;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, creates and revokes read-only API keys. */
@Command(
        name = "keys",
        description = "List, add or revoke read-only API keys for AI assistants (MCP) and scripts.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class KeysCommand implements Callable<Integer> {
    private static final int MAX_DAYS = 3650;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        return list(shared);
    }

    @Command(name = "list", description = "List all API keys with their kinds of data, last use and expiry.")
    int list(@Mixin GlobalOptions options) {
        try (var lake = options.requireRunning()) {
            JsonObject keys = new SearchClient(lake).keys();
            return print(options, keys, KeyText.list(keys, ZoneId.systemDefault()));
        }
    }

    @Command(
            name = "add",
            description = {
                "Create a read-only API key and print the configuration for an MCP client.",
                "Example: ${sys:lake.command:-./lake} keys add Assistant --kinds places,mail"
            })
    int add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "A name for the key, such as the app that will use it.")
                    String name,
            @Option(
                            names = "--kinds",
                            paramLabel = "KIND",
                            split = ",",
                            required = true,
                            description = "The data that the key may read: all, or any of " + KindGroup.HELP + ".")
                    List<String> kinds,
            @Option(
                            names = "--days",
                            paramLabel = "N",
                            description = "Make the key expire after N days. Default: never.")
                    @Nullable
                    Integer days) {
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw new UsageException("Invalid --days \"" + days + "\". Use 1 to " + MAX_DAYS
                    + ", or omit it for a key that never expires.");
        }
        Optional<Instant> expires =
                Optional.ofNullable(days).map(valid -> Instant.now().plus(Duration.ofDays(valid)));
        List<String> readable = KindArguments.expand(kinds);
        String url = options.requireProcess().address().resolve("/mcp").toString();
        try (var lake = options.requireRunning()) {
            JsonObject key = new SearchClient(lake).createKey(name, readable, expires);
            key.put("url", url).put("config", clientConfiguration(url, key.getString("key")));
            return print(options, key, KeyText.created(key, ZoneId.systemDefault()));
        }
    }

    @Command(name = "revoke", description = "Revoke an API key. It stops working at once.")
    int revoke(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "The key's name or ID.") String name) {
        try (var lake = options.requireRunning()) {
            var client = new SearchClient(lake);
            JsonObject key = EditClient.objects(client.keys().getJsonArray("keys"))
                    .filter(one -> name.equals(one.getString("id")) || name.equals(one.getString("name")))
                    .findFirst()
                    .orElseThrow(() -> new CommandException("No API key has the name or ID \"" + name
                            + "\". List keys with: " + CommandName.with("keys")));
            client.revokeKey(key.getString("id"));
            return print(options, key, List.of("Revoked the API key \"" + key.getString("name") + "\"."));
        }
    }

    private static JsonObject clientConfiguration(String url, String key) {
        JsonObject server =
                JsonObject.of("type", "http", "url", url, "headers", JsonObject.of("Authorization", "Bearer " + key));
        return JsonObject.of("mcpServers", JsonObject.of("lake", server));
    }

    private int print(GlobalOptions options, JsonObject json, List<String> lines) {
        if (options.json || shared.json) {
            System.out.println(json.encode());
        } else {
            lines.forEach(options.terminal()::say);
        }
        return 0;
    }
}
