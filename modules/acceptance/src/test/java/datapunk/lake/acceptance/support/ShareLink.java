package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/** The requests of the visitor of a link, and of its owner about it. */
public record ShareLink(GeofenceAccount owner, JsonObject created) {
    /** Creates a link. JSON is written with single quotes. */
    public static ShareLink create(GeofenceAccount owner, String body) {
        return new ShareLink(owner, json(201, owner.send("POST", "/api/shares", body)));
    }

    public String token() {
        return created.getString("token");
    }

    public HttpRequest.Builder request(String path) {
        return new MemberLake(owner.lake()).request(token(), "GET", path, "");
    }

    public HttpResponse<String> get(String path) {
        return new LakeHttp(owner.lake()).send(request(path));
    }

    public JsonObject view() {
        return json(200, get("/api/shared"));
    }

    /** The stays, routes or photos of all days. */
    public List<JsonObject> list(String field) {
        return EditClient.objects(view().getJsonArray("days"))
                .flatMap(day -> EditClient.objects(day.getJsonArray(field)))
                .toList();
    }

    /** The link as its owner's list has it. */
    public JsonObject listed() {
        return EditClient.objects(owner.get("/api/shares").getJsonArray("shares"))
                .filter(link -> link.getString("id").equals(created.getString("id")))
                .findAny()
                .orElseThrow();
    }

    public void revoke() {
        assertEquals(
                204,
                owner.send("DELETE", "/api/shares/" + created.getString("id"), "")
                        .statusCode());
    }
}
