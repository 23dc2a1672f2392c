package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and corrects homes. */
@Command(name = "home", description = "List or correct your homes.", synopsisSubcommandLabel = "[COMMAND]")
final class HomeCommand implements Runnable {
    private static final String LAST = "The last day. Default: no end.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Override
    public void run() {
        try (var lake = shared.requireRunning()) {
            List<JsonObject> homes = new EditClient(lake).listHomes();
            if (shared.json) {
                System.out.println(JsonObject.of("homes", new JsonArray(homes)).encode());
            } else if (homes.isEmpty()) {
                shared.terminal().say("No homes. Set one with: " + CommandName.with("edit home set PLACE --from DATE"));
            } else {
                homes.stream().map(HomeCommand::format).forEach(shared.terminal()::say);
            }
        }
    }

    private static String format(JsonObject home) {
        return home.getString("from") + " to " + home.getString("to") + "  " + home.getString("town") + "  "
                + home.getDouble("lat") + "," + home.getDouble("lon");
    }

    @Command(name = "set", description = "Set your home for a period.")
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PLACE", description = PlaceArgument.HELP) String place,
            @Option(names = "--from", required = true, paramLabel = "DATE", description = "The first day.") String from,
            @Option(names = "--to", paramLabel = "DATE", description = LAST) @Nullable String to) {
        save(options, createEdit("set-home", from, to), place, "Home saved.");
    }

    @Command(name = "dismiss", description = "Say that a place was not your home. Its privacy zone stays.")
    void dismiss(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PLACE", description = PlaceArgument.HELP) String place,
            @Option(names = "--from", paramLabel = "DATE", description = "The first day. Default: no start.") @Nullable
                    String from,
            @Option(names = "--to", paramLabel = "DATE", description = LAST) @Nullable String to) {
        save(options, createEdit("dismiss-home", from, to), place, "Home dismissed. Its privacy zone stays.");
    }

    private static JsonObject createEdit(String kind, @Nullable String from, @Nullable String to) {
        JsonObject edit = JsonObject.of("kind", kind);
        if (from != null) {
            edit.put("first_day", DateArgument.parse(from).toString());
        }
        return to == null ? edit : edit.put("last_day", DateArgument.parse(to).toString());
    }

    private static void save(GlobalOptions options, JsonObject edit, String place, String done) {
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            EditCommand.report(options, client.add(edit.mergeIn(PlaceArgument.position(client, place))), done);
        }
    }
}
