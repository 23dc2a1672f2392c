package datapunk.lake.app.cli.alerts;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DurationArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AlertClient;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and mutes alerts, changes rules and tests receivers. */
@Command(
        name = "alerts",
        description = "List or mute alerts, change their rules, and test their receivers.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class AlertsCommand implements Callable<Integer> {
    private static final String ID = "The alert's ID or a unique prefix of it.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Override
    public Integer call() {
        return list(shared, false);
    }

    @Command(name = "list", description = "List the active alerts and what to do about them.")
    int list(
            @Mixin GlobalOptions options,
            @Option(names = "--all", description = "Also list recently resolved alerts.") boolean all) {
        JsonObject overview = request(options, AlertClient::overview);
        print(
                options,
                overview,
                AlertLines.alerts(overview, all, options.terminal().width()));
        return 0;
    }

    @Command(name = "check", description = "Evaluate all rules now. The exit code is 1 if an alert is firing.")
    int check(@Mixin GlobalOptions options) {
        JsonObject overview = request(options, AlertClient::check);
        print(
                options,
                overview,
                AlertLines.alerts(overview, false, options.terminal().width()));
        return members(overview, "alerts").anyMatch(alert -> "firing".equals(alert.getString("state"))) ? 1 : 0;
    }

    @Command(name = "dismiss", description = "Mute an alert until it resolves.")
    int dismiss(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return mute(options, client -> client.mute(find(client, id), OptionalLong.empty()));
    }

    @Command(name = "silence", description = "Mute an alert for a while. It is sent again if it is still active then.")
    int silence(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "ID", description = ID) String id,
            @Parameters(index = "1", paramLabel = "DURATION", description = "How long, such as 30m, 8h or 7d.")
                    String duration) {
        long minutes = DurationArgument.parse(duration).toMinutes();
        return mute(options, client -> client.mute(find(client, id), OptionalLong.of(minutes)));
    }

    @Command(name = "unmute", description = "Undo dismiss or silence.")
    int unmute(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return mute(options, client -> client.unmute(find(client, id)));
    }

    @Command(name = "rules", description = "List the rules with their thresholds.")
    int rules(@Mixin GlobalOptions options) {
        JsonObject overview = request(options, AlertClient::overview);
        int width = options.terminal().width();
        print(
                options,
                JsonObject.of("rules", overview.getValue("rules")),
                members(overview, "rules")
                        .flatMap(rule -> AlertLines.rule(rule, width).stream())
                        .toList());
        return 0;
    }

    @Command(
            name = "set",
            description = {
                "Turn a rule on or off, or change its threshold.",
                "Example: ${sys:lake.command:-./lake} alerts set device-silent 48"
            })
    int set(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "RULE", description = "The rule's name.") String rule,
            @Parameters(index = "1", paramLabel = "VALUE", description = "on, off, or a threshold in the rule's unit.")
                    String value) {
        if (!value.matches("on|off|[0-9]{1,12}")) {
            throw new UsageException("Invalid value \"" + value + "\". Use on, off, or a whole number without a unit."
                    + " List the units with: " + CommandName.with("alerts rules"));
        }
        JsonObject change = value.matches("on|off")
                ? JsonObject.of("enabled", value.equals("on"))
                : JsonObject.of("threshold", Long.parseLong(value));
        JsonObject changed = request(options, client -> client.changeRule(rule, change));
        print(options, changed, AlertLines.rule(changed, options.terminal().width()));
        return 0;
    }

    @Command(name = "test", description = "Send a test notification. The exit code is 1 if it is not delivered.")
    int test(
            @Mixin GlobalOptions options,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "RECEIVER",
                            description = "ntfy, email or webhook. Default: all that are configured.")
                    @Nullable
                    String name) {
        List<JsonObject> tested = request(
                options,
                client -> (name == null
                                ? members(client.overview(), "receivers").map(receiver -> receiver.getString("name"))
                                : Stream.of(name))
                        .map(client::test)
                        .toList());
        if (tested.isEmpty()) {
            throw new CommandException(AlertLines.NO_RECEIVER);
        }
        print(
                options,
                JsonObject.of("receivers", tested),
                tested.stream().map(AlertLines::receiver).toList());
        return tested.stream().allMatch(AlertLines::isDelivering) ? 0 : 1;
    }

    private int mute(GlobalOptions options, Function<AlertClient, JsonObject> change) {
        JsonObject alert = request(options, change);
        print(options, alert, List.of(AlertLines.heading(alert)));
        return 0;
    }

    private static String find(AlertClient client, String prefix) {
        List<String> ids = members(client.overview(), "alerts")
                .map(alert -> alert.getString("id"))
                .filter(id -> !prefix.isEmpty() && id.startsWith(prefix))
                .toList();
        if (ids.size() != 1) {
            throw new CommandException((ids.isEmpty() ? "No alert has" : "Several alerts have")
                    + " an ID that starts with \"" + prefix + "\". List alerts with: " + CommandName.with("alerts"));
        }
        return ids.getFirst();
    }

    private static Stream<JsonObject> members(JsonObject overview, String list) {
        return EditClient.objects(overview.getJsonArray(list));
    }

    private static <T> T request(GlobalOptions options, Function<AlertClient, T> request) {
        try (var lake = options.requireRunning()) {
            return request.apply(new AlertClient(lake));
        }
    }

    private void print(GlobalOptions options, JsonObject json, List<String> lines) {
        if (options.json || shared.json) {
            System.out.println(json.encode());
        } else {
            lines.forEach(options.terminal()::say);
        }
    }
}
