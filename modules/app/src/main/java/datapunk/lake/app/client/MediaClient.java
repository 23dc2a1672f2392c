package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about the files of photos and emails. Each returns the status. */
public record MediaClient(LakeClient lake) {
    /** Changes nothing. */
    public JsonObject status() {
        return lake.send("GET", "/api/media/status", null);
    }

    /** Confirms the copies that are waiting. */
    public JsonObject copy() {
        return lake.send("POST", "/api/media/copy", null);
    }

    /** Scans all imports again. */
    public JsonObject scan() {
        return lake.send("POST", "/api/media/scan", null);
    }
}
