package datapunk.lake.app.cli.geofences;

import datapunk.lake.app.cli.edit.PlaceArgument;
import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.GeofenceClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the areas for which the lake reports enter and leave events. */
@Command(
        name = "geofences",
        description = "List, add or change the areas that report when a device enters or leaves.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class GeofencesCommand implements Runnable {
    private static final String GEOFENCE = "ID or name of the geofence.";

    @Mixin
    AccountOption account = new AccountOption();

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "list", description = "List all geofences and the devices that are inside.")
    void list(@Mixin GlobalOptions options) {
        print(options, GeofenceClient::list, GeofenceText::describeAll);
    }

    @Command(
            name = "add",
            description = {
                "Add a geofence around a place or coordinates, or add geofences from GeoJSON.",
                "Example: ${sys:lake.command:-./lake} geofences add Home --at 52.52,13.40 --radius 150"
            })
    void add(
            @Mixin GlobalOptions options,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "Default: the name of the place or feature. In a file with several features,"
                                    + " those without a name get NAME and a number.")
                    Optional<String> name,
            @Option(names = "--place", paramLabel = "PLACE", description = "Name or ID of a place in your timeline.")
                    Optional<String> place,
            @Mixin GeofenceShape shape) {
        if (place.isPresent() == shape.hasLocation()) {
            throw new UsageException("Specify exactly one of --place, --at and --file.");
        }
        JsonObject definition = shape.toDefinition(name);
        print(
                options,
                client -> {
                    place.map(given -> PlaceArgument.place(new EditClient(client.lake()), given))
                            .ifPresent(found -> definition.put("place", found.getString("id")));
                    return client.add(definition);
                },
                GeofenceText::describeAdded);
    }

    @Command(name = "show", description = "Show a geofence, and since when each device has been inside.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "GEOFENCE", description = GEOFENCE) String geofence) {
        print(options, client -> find(client, geofence), GeofenceText::describe);
    }

    @Command(name = "change", description = "Rename, move or reshape a geofence. Its ID stays the same.")
    void change(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "GEOFENCE", description = GEOFENCE) String geofence,
            @Option(names = "--name", paramLabel = "NAME", description = "The new name.") Optional<String> name,
            @Mixin GeofenceShape shape) {
        JsonObject fields = shape.toChange();
        name.ifPresent(given -> fields.put("name", given));
        if (fields.isEmpty()) {
            throw new UsageException("Specify --name, --at, --radius or --file.");
        }
        print(options, client -> client.change(findId(client, geofence), fields), GeofenceText::describe);
    }

    @Command(name = "remove", description = "Remove a geofence. Your location history is kept.")
    void remove(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "GEOFENCE", description = GEOFENCE) String geofence,
            @Mixin DeletionGuard guard) {
        print(
                options,
                client -> {
                    JsonObject found = find(client, geofence);
                    guard.confirm(options, () -> {
                        options.terminal().say("This removes " + GeofenceText.summarize(found));
                        return found;
                    });
                    return client.remove(found.getString("id"));
                },
                removed -> List.of("Removed " + GeofenceText.summarize(removed)));
    }

    @Command(
            name = "visits",
            description = "List your visits and the time inside, including the years before the geofence was added.")
    void listVisits(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "GEOFENCE", description = GEOFENCE) String geofence,
            @Mixin VisitOptions selection) {
        JsonObject parameters = selection.toParameters();
        print(
                options,
                client -> client.listVisits(findId(client, geofence), parameters),
                visits -> GeofenceText.describeVisits(visits, parameters.getInteger("offset")));
    }

    @Command(name = "export", description = "Print all geofences as GeoJSON, which add --file accepts.")
    void export(@Mixin GlobalOptions options) {
        print(options, GeofenceClient::export, collection -> List.of(TextFormat.printableJson(collection)));
    }

    private static String findId(GeofenceClient client, String argument) {
        return find(client, argument).getString("id");
    }

    /** An ID takes precedence over a name, because a renamed geofence keeps the ID of its first name. */
    private static JsonObject find(GeofenceClient client, String argument) {
        List<JsonObject> all =
                EditClient.objects(client.list().getJsonArray("geofences")).toList();
        return findFirst(all, one -> one.getString("id").equals(argument))
                .or(() -> findFirst(all, one -> one.getString("name").equals(argument)))
                .or(() -> findFirst(all, one -> one.getString("name").equalsIgnoreCase(argument)))
                .orElseThrow(() -> new CommandException("No geofence has the ID or name \"" + argument
                        + "\". List geofences with: " + CommandName.with("geofences")));
    }

    private static Optional<JsonObject> findFirst(List<JsonObject> geofences, Predicate<JsonObject> matches) {
        return geofences.stream().filter(matches).findFirst();
    }

    private void print(
            GlobalOptions options,
            Function<GeofenceClient, JsonObject> request,
            Function<JsonObject, List<String>> text) {
        options.json |= shared.json;
        JsonObject response;
        try (var lake = options.requireRunning()) {
            response = request.apply(new GeofenceClient(lake));
        }
        if (options.json) {
            System.out.println(TextFormat.printableJson(response));
        } else {
            text.apply(response).forEach(options.terminal()::say);
        }
    }
}
