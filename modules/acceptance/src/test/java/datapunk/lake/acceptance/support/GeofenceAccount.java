package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;

/** One account's requests about geofences and live points. JSON is written with single quotes. */
public record GeofenceAccount(LakeUnderTest lake, int id, String token) {
    public static GeofenceAccount join(LakeUnderTest lake, String name) {
        MemberLake.Member member = new MemberLake(lake).join(name);
        return new GeofenceAccount(lake, member.id(), member.token());
    }

    public HttpResponse<String> send(String method, String path, String body) {
        return new MemberLake(lake).send(token, method, path, body.replace('\'', '"'));
    }

    public JsonObject get(String path) {
        return json(200, send("GET", path, ""));
    }

    public JsonObject addGeofence(String body) {
        return json(201, send("POST", "/api/geofences", body));
    }

    /** Adds a device, and returns its key. */
    public String addDevice(String name, boolean own) {
        return json(201, send("POST", "/api/live/devices", "{'name':'" + name + "','app':'other','own':" + own + "}"))
                .getString("key");
    }

    public static JsonObject point(Instant time, double lon, double lat, double accuracy) {
        return JsonObject.of(
                "_type", "location", "tst", time.getEpochSecond(), "lon", lon, "lat", lat, "acc", accuracy, "batt", 80);
    }

    /** Sends points in one message. */
    public void report(String key, List<JsonObject> points) {
        var response = new MemberLake(lake).send(key, "POST", "/in", new JsonArray(points).encode());
        assertEquals(200, response.statusCode(), response.body());
    }

    /** The crossings of all acknowledged points, as {@code type device geofence epochSecond}. */
    public List<String> listCrossings() {
        get("/api/geofences");
        String crossings = lake.database().queryText("""
                select coalesce(string_agg(concat_ws(' ', type, device, geofence, time / 1000), ',' order by id), '')
                from event where geofence is not null and shard_key =\s""" + id);
        return crossings.isEmpty() ? List.of() : List.of(crossings.split(",", -1));
    }
}
