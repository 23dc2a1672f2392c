package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The requests for searching and for read-only API keys. */
public record SearchClient(LakeClient lake) {

    /** The most played artists, tracks and shows. Parameters that are null are left out. */
    public JsonObject listening(JsonObject parameters) {
        return lake.get("/api/listening", parameters);
    }

    /** A page of the people of all sources. */
    public JsonObject listPeople(JsonObject parameters) {
        return lake.get("/api/people", parameters);
    }

    /** The aliases of the person with this ID or name. */
    public JsonObject resolvePerson(String person) {
        return lake.send("GET", "/api/people/" + LakeClient.encoded(person) + "/aliases", null);
    }

    /** The same with the dates and counts of the person's records. */
    public JsonObject readHistory(String person, ZoneId zone) {
        return lake.get("/api/people/" + LakeClient.encoded(person) + "/history", JsonObject.of("zone", zone.getId()));
    }

    /** One page of results for the parameters of {@code /api/search}. It waits for a late answer. */
    public JsonObject search(JsonObject parameters) {
        return lake.send("POST", "/api/search", parameters.copy().put("wait", true));
    }

    /** The photos that Immich finds for the parameters of {@code /api/search/immich}. */
    public JsonObject searchImmich(JsonObject parameters) {
        return lake.send("POST", "/api/search/immich", parameters);
    }

    /** The whole text of a result. */
    public JsonObject record(String id) {
        return lake.send("GET", "/api/search/record?id=" + LakeClient.encoded(id), null);
    }

    /** The progress of indexing. */
    public JsonObject status() {
        return lake.send("GET", "/api/search/status", null);
    }

    /** Turns search by meaning on or off, and returns the status. */
    public JsonObject setMeaning(boolean enabled) {
        return lake.send("PUT", "/api/search/settings", JsonObject.of("meaning", enabled));
    }

    /** All API keys. */
    public JsonObject keys() {
        return lake.send("GET", "/api/keys", null);
    }

    /** Creates an API key. Only this response contains its secret. */
    public JsonObject createKey(String name, List<String> kinds, Optional<Instant> expires) {
        JsonObject body = JsonObject.of("name", name, "kinds", new JsonArray(kinds));
        expires.ifPresent(time -> body.put("expires", time.toString()));
        return lake.send("POST", "/api/keys", body);
    }

    /** Revokes an API key. */
    public void revokeKey(String id) {
        lake.send("DELETE", "/api/keys/" + LakeClient.encoded(id), null);
    }
}
