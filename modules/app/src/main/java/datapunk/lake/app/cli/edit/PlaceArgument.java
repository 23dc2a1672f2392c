package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.PositionArgument;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/** Resolves a place given by its name, its id or coordinates. */
public final class PlaceArgument {
    static final String HELP = "Place name or ID, or LAT,LON such as 55.6867,12.4921.";

    private static final int MOST_LISTED = 10;

    private PlaceArgument() {}

    /** An object with {@code lon} and {@code lat}. */
    static JsonObject position(EditClient client, String argument) {
        return PositionArgument.parse(argument).orElseGet(() -> {
            JsonObject place = place(client, argument);
            return JsonObject.of("lon", place.getDouble("lon"), "lat", place.getDouble("lat"));
        });
    }

    /** The place with this name or id, as {@code /api/places} lists it. */
    public static JsonObject place(EditClient client, String argument) {
        List<JsonObject> places = client.all("places").stream()
                .filter(p -> p.getString("id").equals(argument)
                        || p.getString("name").equalsIgnoreCase(argument))
                .toList();
        if (places.isEmpty()) {
            throw new CommandException(
                    "No place is named \"" + argument + "\". Use a name shown by: " + CommandName.with("day DATE"));
        }
        if (places.size() > 1) {
            throw new CommandException(places.size() + " places are named \"" + argument + "\". Use an ID:"
                    + places.stream()
                            .limit(MOST_LISTED)
                            .map(p -> "\n  " + p.getString("id") + "  " + p.getDouble("lat") + "," + p.getDouble("lon"))
                            .collect(Collectors.joining()));
        }
        return places.getFirst();
    }
}
