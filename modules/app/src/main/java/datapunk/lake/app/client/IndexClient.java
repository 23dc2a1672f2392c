package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The requests for managing indexes. */
public record IndexClient(LakeClient lake) {
    private static final String JOBS = "/api/indexes/jobs";

    /** All indexes, the open findings and the latest job. */
    public JsonObject overview() {
        return lake.send("GET", "/api/indexes", null);
    }

    /**
     * Starts a job.
     *
     * @param all whether a rebuild covers all indexes
     */
    public JsonObject start(String action, List<String> indexes, boolean all) {
        return lake.send("POST", JOBS, JsonObject.of("action", action, "indexes", new JsonArray(indexes), "all", all));
    }

    /** The state of a job. */
    public JsonObject job(String id) {
        return lake.send("GET", JOBS + "/" + id, null);
    }

    /** Asks a job to stop. */
    public JsonObject cancel(String id) {
        return lake.send("DELETE", JOBS + "/" + id, null);
    }
}
