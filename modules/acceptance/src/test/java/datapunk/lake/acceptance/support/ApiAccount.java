package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends requests with a token or a key. */
public record ApiAccount(LakeUnderTest lake, String secret) {
    /** Joins some fields of each object in an array. */
    public static List<String> list(JsonObject json, String array, String... fields) {
        return json.getJsonArray(array).stream()
                .map(row -> Stream.of(fields).map(((JsonObject) row)::getString).collect(Collectors.joining(" ")))
                .toList();
    }

    /** Sends a request. Single quotes in its body become double ones. */
    public HttpResponse<String> send(String method, String path, String body) {
        return new MemberLake(lake).send(secret, method, path, body.replace('\'', '"'));
    }

    /** Reads a route that must answer with 200. */
    public JsonObject get(String path) {
        return json(200, send("GET", path, ""));
    }

    /** Returns the same account with a new key for these kinds of data. */
    public ApiAccount createKey(List<String> kinds) {
        String body = JsonObject.of("name", "Assistant " + UUID.randomUUID(), "kinds", kinds)
                .encode();
        return new ApiAccount(lake, json(201, send("POST", "/api/keys", body)).getString("key"));
    }

    /** Calls an MCP tool, and returns its whole result. */
    public JsonObject callTool(String name, String arguments) {
        String message = "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
                .formatted(name, arguments);
        return json(200, send("POST", "/mcp", message)).getJsonObject("result");
    }
}
