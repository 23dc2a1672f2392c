package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about the files of photos and emails. Each returns the status. */
public record MediaClient(LakeClient lake) {
    /** Changes nothing. */
    public JsonObject status() {
        return lake.send("GET", "/api/media/status", null);
    }

    /** The same for the files of one import. */
    public JsonObject status(String importId) {
        return lake.send("GET", "/api/media/status?import=" + importId, null);
    }

    /** Retries the copies that had no room. */
    public JsonObject copy() {
        return lake.send("POST", "/api/media/copy", null);
    }

    /** Scans all imports again. */
    public JsonObject scan() {
        return lake.send("POST", "/api/media/scan", null);
    }
}
