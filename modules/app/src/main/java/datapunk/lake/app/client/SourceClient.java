package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about an account's sources. */
public record SourceClient(LakeClient lake) {
    /** Lists all sources with the days that they cover. */
    public JsonObject list() {
        return lake.send("GET", "/api/sources/coverage", null);
    }

    /** Sets the given fields of a source. */
    public void change(String id, JsonObject fields) {
        new EditClient(lake)
                .add(JsonObject.of("kind", "set-source", "source", id).mergeIn(fields));
    }
}
