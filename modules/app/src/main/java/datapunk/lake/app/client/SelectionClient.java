package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** The requests that select many items, and act on them. */
public record SelectionClient(LakeClient lake) {
    private static final String PATH = "/api/selections";

    /** Creates a selection, and returns its preview. */
    public JsonObject create(JsonObject request) {
        return lake.send("POST", PATH, request);
    }

    /** Lists the selections that have had an action. */
    public JsonObject list() {
        return lake.send("GET", PATH, null);
    }

    /** Reads a selection with its progress. */
    public JsonObject read(String id) {
        return lake.send("GET", PATH + "/" + LakeClient.encoded(id), null);
    }

    /** Lists the imported files that contain its items. */
    public JsonArray listFiles(String id) {
        return lake.send("GET", PATH + "/" + LakeClient.encoded(id) + "/files", null)
                .getJsonArray("files");
    }

    /** Sends {@code hide}, {@code delete}, {@code restore} or {@code stop}. */
    public JsonObject request(String id, String action, JsonObject options) {
        return lake.send("POST", PATH + "/" + LakeClient.encoded(id) + "/" + action, options);
    }
}
