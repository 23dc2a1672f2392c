package datapunk.lake.app.cli.share;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.PositionArgument;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ShareClient;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Lists, adds, changes and removes privacy zones. */
@Command(
        name = "zones",
        description = "List or change the places that no link shows. Every home is one by default.",
        synopsisSubcommandLabel = "[COMMAND]")
final class ZonesCommand implements Runnable {
    private static final String ZONE = "The zone's ID or name.";
    private static final String CENTRE = "The centre, latitude first.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @ParentCommand
    private ShareCommand parent = new ShareCommand();

    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "list", description = "List all privacy zones.")
    void list(@Mixin GlobalOptions options) {
        ShareOutput.print(options, isJson(), ShareClient::listZones, ShareText::printZones);
    }

    @Command(
            name = "add",
            description = {
                "Add a privacy zone. It also applies to existing links.",
                "Example: ${sys:lake.command:-./lake} share zones add Work --at 52.52,13.40"
            })
    void add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "A name that only you see.") String name,
            @Option(names = "--at", paramLabel = "LAT,LON", required = true, description = CENTRE) String at,
            @Option(names = "--radius", paramLabel = "METRES", description = "200 to 5000. Default: 200.")
                    Optional<Integer> radius) {
        JsonObject fields = parseCentre(at).put("name", name).put("radius", radius.orElse(null));
        print(options, "Added ", client -> client.addZone(fields));
    }

    @Command(name = "set", description = "Rename, move or resize a privacy zone.")
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ZONE", description = ZONE) String zone,
            @Option(names = "--name", paramLabel = "NAME", description = "The new name.") Optional<String> name,
            @Option(names = "--at", paramLabel = "LAT,LON", description = CENTRE) Optional<String> at,
            @Option(names = "--radius", paramLabel = "METRES", description = "200 to 5000.") Optional<Integer> radius) {
        if (name.isEmpty() && at.isEmpty() && radius.isEmpty()) {
            throw new UsageException("Specify at least one of --name, --at and --radius.");
        }
        JsonObject fields = at.map(ZonesCommand::parseCentre).orElseGet(JsonObject::new);
        change(options, zone, fields.put("name", name.orElse(null)).put("radius", radius.orElse(null)));
    }

    @Command(name = "on", description = "Turn a privacy zone on.")
    void turnOn(@Mixin GlobalOptions options, @Parameters(paramLabel = "ZONE", description = ZONE) String zone) {
        change(options, zone, JsonObject.of("enabled", true));
    }

    @Command(name = "off", description = "Turn a privacy zone off. Existing links then show what it hid.")
    void turnOff(@Mixin GlobalOptions options, @Parameters(paramLabel = "ZONE", description = ZONE) String zone) {
        change(options, zone, JsonObject.of("enabled", false));
    }

    @Command(name = "remove", description = "Remove a privacy zone. Existing links then show what it hid.")
    void remove(@Mixin GlobalOptions options, @Parameters(paramLabel = "ZONE", description = ZONE) String zone) {
        print(options, "Removed ", client -> {
            JsonObject found = find(client, zone);
            client.removeZone(found.getString("id"));
            return found;
        });
    }

    private void change(GlobalOptions options, String zone, JsonObject fields) {
        print(
                options,
                "Changed ",
                client -> client.changeZone(find(client, zone).getString("id"), fields));
    }

    private void print(GlobalOptions options, String verb, Function<ShareClient, JsonObject> request) {
        ShareOutput.print(options, isJson(), request, (zone, out) -> out.say(verb + ShareText.describeZone(zone)));
    }

    private boolean isJson() {
        return shared.json || parent.shared.json;
    }

    private static JsonObject find(ShareClient client, String zone) {
        return ShareOutput.select(client.listZones().getJsonArray("zones"), "name", zone, "share zones");
    }

    private static JsonObject parseCentre(String text) {
        return PositionArgument.parse(text)
                .orElseThrow(
                        () -> new UsageException("Invalid --at \"" + text + "\". Use LAT,LON, such as 52.52,13.40."));
    }
}
