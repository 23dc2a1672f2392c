package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about the lake's Immich server. Each returns the status. */
public record ImmichRequests(LakeClient lake) {
    /** Changes nothing. */
    public JsonObject status() {
        return lake.send("GET", "/api/immich", null);
    }

    /** Connects a server. */
    public JsonObject connect(String url, String apiKey) {
        return lake.send("PUT", "/api/immich", JsonObject.of("url", url, "apiKey", apiKey));
    }

    /** Sets whether search queries are sent to the server. */
    public JsonObject setSmartSearch(boolean enabled) {
        return lake.send("PATCH", "/api/immich", JsonObject.of("smartSearch", enabled));
    }

    /** Starts a sync. */
    public JsonObject sync(boolean full) {
        return lake.send("POST", "/api/immich/sync?full=" + full, null);
    }

    /** Disconnects the server. */
    public JsonObject disconnect(boolean remove) {
        return lake.send("DELETE", "/api/immich?remove=" + remove, null);
    }
}
