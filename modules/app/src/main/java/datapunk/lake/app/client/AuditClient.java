package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The request for the audit log. */
public record AuditClient(LakeClient lake) {
    /** One page of entries, newest first. */
    public JsonObject list(Optional<String> category, Optional<String> after, int limit) {
        String query = "?limit=" + limit + "&category=" + LakeClient.encoded(category.orElse("")) + "&after="
                + LakeClient.encoded(after.orElse(""));
        return lake.send("GET", "/api/audit" + query, null);
    }
}
