package datapunk.lake.app.client;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests about connections to mail, calendar and contacts servers. */
public record ConnectionRequests(LakeClient lake) {
    /** Sends a request to a path below {@code /api/connections}. */
    public JsonObject send(String method, String path, @Nullable JsonObject body) {
        return lake.send(method, "/api/connections" + path, body);
    }

    /** Lists the {@code connections} or the {@code presets}. */
    public List<JsonObject> list(String field) {
        return send("GET", "", null).getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Finds the one connection with this name, ID or abbreviated ID. */
    public JsonObject find(String text) {
        List<JsonObject> found = list("connections").stream()
                .filter(one -> Stream.of(
                                one.getString("name"), one.getString("id"), ImportIds.abbreviated(one.getString("id")))
                        .anyMatch(text::equalsIgnoreCase))
                .toList();
        if (found.size() != 1) {
            String reason =
                    found.isEmpty() ? "No connection has this name or ID." : "Several connections have this name.";
            throw new LakeClientException(reason + " Use an ID from: " + CommandName.with("connections"), false);
        }
        return found.getFirst();
    }

    /** Lists a page of a connection's imports. */
    public JsonObject listImports(String id, int offset) {
        return lake.send("GET", "/api/imports?connection=" + id + "&offset=" + offset, null);
    }
}
