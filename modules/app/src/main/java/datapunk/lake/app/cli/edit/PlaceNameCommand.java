package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Names a place, or suggests names for it. */
@Command(name = "place", description = "Name a place, or list names from your calendar and the street map.")
final class PlaceNameCommand implements Runnable {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(index = "0", paramLabel = "PLACE", description = "The present name or the ID of the place.")
    private String argument = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The new name. Default: list suggestions.")
    private @Nullable String name;

    @Option(
            names = "--category",
            paramLabel = "CATEGORY",
            description = "Such as restaurant or fast_food. Default: keep the present one.")
    private @Nullable String category;

    @Override
    public void run() {
        if (name == null && category != null) {
            throw new UsageException("--category needs a NAME.");
        }
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            JsonObject place = PlaceArgument.place(client, argument);
            if (name == null) {
                print(client.suggestNames(place.getString("id")));
                return;
            }
            JsonObject correction = JsonObject.of("kind", "name-place", "name", name)
                    .put("lon", place.getValue("lon"))
                    .put("lat", place.getValue("lat"))
                    .put("category", category == null ? place.getString("category", "") : category);
            EditCommand.report(options, client.add(correction), "Named the place \"" + name + "\".");
        }
    }

    private void print(JsonObject found) {
        if (options.json) {
            System.out.println(found.encode());
            return;
        }
        Consumer<String> say = options.terminal()::say;
        EditClient.objects(found.getJsonArray("appointments"))
                .forEach(one -> say.accept("Calendar  " + one.getString("name")));
        EditClient.objects(found.getJsonArray("venues"))
                .forEach(one -> say.accept("%6d m  %-40s %s"
                        .formatted(one.getInteger("metres"), one.getString("name"), one.getString("category"))));
        if (found.getJsonArray("venues").isEmpty()) {
            say.accept(Objects.requireNonNullElse(
                    found.getString("problem"),
                    found.getBoolean("hasMap")
                            ? "The street map has no venues nearby."
                            : "No street map covers this place. Add one in Settings."));
        }
    }
}
