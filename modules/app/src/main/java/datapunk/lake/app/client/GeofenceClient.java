package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.stream.Collectors;

/** The requests about an account's geofences. */
public record GeofenceClient(LakeClient lake) {
    private static final String PATH = "/api/geofences";

    /** All geofences, with the devices that are inside. */
    public JsonObject list() {
        return lake.send("GET", PATH, null);
    }

    /** All geofences as a FeatureCollection. */
    public JsonObject export() {
        return lake.send("GET", PATH + "?format=geojson", null);
    }

    /** Creates one geofence, or one for each feature of a FeatureCollection. */
    public JsonObject add(JsonObject definition) {
        return lake.send("POST", PATH, definition);
    }

    /** Changes the given fields and returns the geofence. */
    public JsonObject change(String id, JsonObject fields) {
        return lake.send("PATCH", locate(id), fields);
    }

    /** Deletes a geofence and returns it. */
    public JsonObject remove(String id) {
        return lake.send("DELETE", locate(id), null);
    }

    /** A page of the visits to a geofence, with their totals. */
    public JsonObject listVisits(String id, JsonObject parameters) {
        String query = parameters.stream()
                .map(entry -> entry.getKey() + "="
                        + LakeClient.encoded(entry.getValue().toString()))
                .collect(Collectors.joining("&", "/visits?", ""));
        return lake.send("GET", locate(id) + query, null);
    }

    private static String locate(String id) {
        return PATH + "/" + LakeClient.encoded(id);
    }
}
