package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about embedding models. Each returns the resulting list. */
public record ModelClient(LakeClient lake) {
    /** Lists the models. */
    public JsonObject list() {
        return lake.send("GET", "/api/search/models", null);
    }

    /** Switches to a model. */
    public JsonObject use(String name) {
        return lake.send("PUT", "/api/search/model", JsonObject.of("name", name));
    }

    /** Deletes the files of a model. */
    public JsonObject remove(String name) {
        return lake.send("DELETE", "/api/search/models/" + LakeClient.encoded(name), null);
    }
}
