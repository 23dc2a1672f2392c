package datapunk.lake.shards.placement;

import datapunk.lake.model.account.Home;
import io.vertx.core.json.JsonObject;

/** A member's home as the directory stores it. */
public final class HomeJson {
    private HomeJson() {}

    /** Writes a home. */
    public static JsonObject write(Home home) {
        return switch (home) {
            case Home.Country(String code) -> JsonObject.of("country", code);
            case Home.Position(double lat, double lon) -> JsonObject.of("lat", lat, "lon", lon);
        };
    }

    /** Reads what {@link #write} wrote. */
    public static Home parse(String stored) {
        var json = new JsonObject(stored);
        return json.containsKey("country")
                ? new Home.Country(json.getString("country"))
                : new Home.Position(json.getDouble("lat"), json.getDouble("lon"));
    }
}
