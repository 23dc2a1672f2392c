package datapunk.lake.app.cli.geofences;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.FamilyClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows, joins and leaves the family map. */
@Command(
        name = "family",
        description = "Share your current position with the other accounts that do, and see theirs.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class FamilyCommand implements Runnable {
    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public void run() {
        show(shared);
    }

    @Command(name = "show", description = "Show each member's position, its age, the battery level and the town.")
    void show(@Mixin GlobalOptions options) {
        print(options, FamilyClient::read);
    }

    @Command(name = "join", description = "Share your current position. Your history is never shared.")
    void join(
            @Mixin GlobalOptions options,
            @Option(
                            names = "--device",
                            paramLabel = "ID",
                            description = "Share only this device. Default: the newest position of your own devices.")
                    Optional<String> device) {
        print(options, client -> client.join(device));
    }

    @Command(name = "leave", description = "Stop sharing your position and seeing those of the others.")
    void leave(@Mixin GlobalOptions options) {
        print(options, FamilyClient::leave);
    }

    private void print(GlobalOptions options, Function<FamilyClient, JsonObject> request) {
        try (var lake = options.requireRunning()) {
            JsonObject family = request.apply(new FamilyClient(lake));
            if (options.json || shared.json) {
                System.out.println(TextFormat.printableJson(family));
            } else {
                describe(family, options.terminal());
            }
        }
    }

    private static void describe(JsonObject family, Terminal out) {
        if (!family.getBoolean("sharing")) {
            out.say("You are not sharing your position, so you cannot see the others.");
            out.say("Join with: " + CommandName.with("family join"));
            return;
        }
        String device = family.getString("device");
        out.say(
                device == null
                        ? "You are sharing the newest position of your own devices."
                        : "You are sharing the position of " + device + ".");
        List<List<String>> rows = EditClient.objects(family.getJsonArray("members"))
                .map(FamilyCommand::toRow)
                .toList();
        TextFormat.table(rows).forEach(out::say);
        if (rows.size() == 1) {
            out.say("Nobody else has joined yet.");
        }
    }

    private static List<String> toRow(JsonObject member) {
        String shown = member.getString("displayName");
        String name = member.getString("name")
                + (shown == null ? "" : ", shown as " + shown)
                + (member.getBoolean("self") ? " (you)" : "");
        String battery = member.getValue("battery") instanceof Number level
                ? "battery " + Math.round(level.doubleValue()) + "%"
                : "";
        if (!(member.getValue("position") instanceof JsonObject position)) {
            return List.of(name, "no position yet", "", battery, "");
        }
        return List.of(
                name,
                GeofenceText.formatPosition(position.getDouble("lat"), position.getDouble("lon")),
                GeofenceText.formatDuration(position.getLong("ageSeconds")) + " ago",
                battery,
                member.getString("town", ""));
    }
}
