package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** The requests about an account's share links and privacy zones. */
public record ShareClient(LakeClient lake) {
    private static final String SHARES = "/api/shares";
    private static final String ZONES = "/api/privacy-zones";

    /** All links. */
    public JsonObject list() {
        return lake.send("GET", SHARES, null);
    }

    /** What a link would show. */
    public JsonObject preview(JsonObject request) {
        return lake.send("POST", SHARES + "/preview", request);
    }

    /** Creates a link. */
    public JsonObject create(JsonObject request) {
        return lake.send("POST", SHARES, request);
    }

    /** Revokes a link. */
    public void revoke(String id) {
        lake.send("DELETE", SHARES + "/" + id, null);
    }

    /** All zones. */
    public JsonObject listZones() {
        return lake.send("GET", ZONES, null);
    }

    /** Adds a zone. */
    public JsonObject addZone(JsonObject fields) {
        return lake.send("POST", ZONES, fields);
    }

    /** Changes the given fields and returns the zone. */
    public JsonObject changeZone(String id, JsonObject fields) {
        return lake.send("PATCH", ZONES + "/" + id, fields);
    }

    /** Deletes a zone. */
    public void removeZone(String id) {
        lake.send("DELETE", ZONES + "/" + id, null);
    }
}
