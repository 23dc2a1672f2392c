package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transport of the MCP server. {@code McpIT} tests the tools. */
class McpVerticleTest {
    private static final String PING = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"ping\"}";

    private static WebRig rig;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rig = new WebRig(folder, false, 1000);
        rig.bus.answer(AnswersApi.SUBJECTS, _ -> Future.succeededFuture(new AnswersApi.Subjects(List.of())));
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    private static Reply post(String body, Map<String, String> more) {
        var headers = new HashMap<>(more);
        headers.put("Authorization", "Bearer " + WebRig.TOKEN);
        return rig.send(HttpMethod.POST, "/mcp", headers, Buffer.buffer(body));
    }

    private static JsonObject call(String tool, JsonObject arguments) {
        JsonObject params = JsonObject.of("name", tool, "arguments", arguments);
        return post(
                        JsonObject.of("jsonrpc", "2.0", "id", "a", "method", "tools/call", "params", params)
                                .encode(),
                        Map.of())
                .json()
                .getJsonObject("result");
    }

    @Test
    void theTransportFollowsTheSpecification() {
        Reply pong = post(PING, Map.of("MCP-Protocol-Version", "2025-06-18"));
        assertEquals(new JsonObject("{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":{}}"), pong.json());
        assertEquals("no-store", pong.headers().get("Cache-Control"));
        Reply accepted = post("{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}", Map.of());
        assertEquals(202, accepted.status());
        assertEquals(0, accepted.body().length());
        Reply stream = rig.get("/mcp");
        assertEquals(405, stream.status());
        assertEquals("POST", stream.headers().get("Allow"));
        assertEquals(
                400, post(PING, Map.of("MCP-Protocol-Version", "1999-01-01")).status());
        assertEquals(
                403, post(PING, Map.of("Origin", "https://elsewhere.example")).status());
        assertEquals(413, post(PING + " ".repeat(1 << 20), Map.of()).status());
    }

    @Test
    void theDocumentedVersionsAreThoseThatTheServerAgreesTo() throws IOException {
        String page = Files.readString(Path.of("../../docs/using/mcp.md")).replaceAll("\\s+", " ");
        assertTrue(page.contains(
                "versions 2025-03-26, 2025-06-18 and 2025-11-25. It does not support 2024-11-05 or 2026-07-28"));
        for (String version : List.of("2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25", "2026-07-28")) {
            boolean supported = version.startsWith("2025");
            String initialize = """
                    {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"%s",
                     "capabilities":{},"clientInfo":{"name":"test","version":"1"}}}""".formatted(version);
            assertEquals(
                    supported ? version : "2025-11-25",
                    post(initialize, Map.of()).json().getJsonObject("result").getString("protocolVersion"));
            assertEquals(
                    supported ? 200 : 400,
                    post(PING, Map.of("MCP-Protocol-Version", version)).status());
        }
    }

    @Test
    void batchesAreAcceptedInTheVersionThatHasThem() {
        String notification = "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}";
        String batch =
                "[" + PING + "," + notification + ",7,{\"jsonrpc\":\"2.0\",\"id\":\"b\",\"method\":\"tools/list\"}]";
        JsonArray responses = post(batch, Map.of()).body().toJsonArray();
        assertEquals(3, responses.size());
        assertEquals(post(PING, Map.of()).json(), responses.getJsonObject(0));
        assertEquals(-32600, responses.getJsonObject(1).getJsonObject("error").getInteger("code"));
        assertEquals("b", responses.getJsonObject(2).getString("id"));
        assertTrue(responses.getJsonObject(2).getJsonObject("result").containsKey("tools"));
        assertEquals(
                200, post(batch, Map.of("MCP-Protocol-Version", "2025-03-26")).status());
        assertEquals(
                400, post(batch, Map.of("MCP-Protocol-Version", "2025-06-18")).status());
        assertEquals(202, post("[" + notification + "]", Map.of()).status());
        assertEquals(
                400, post(Collections.nCopies(21, PING).toString(), Map.of()).status());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                                 | 400 | -32700
            {"jsonrpc":                                                        | 400 | -32700
            []                                                                 | 400 | -32600
            {"jsonrpc":"2.0","id":null,"method":"ping"}                        | 400 | -32600
            {"id":1,"method":"ping"}                                           | 400 | -32600
            {"jsonrpc":"2.0","id":1,"method":"resources/list"}                 | 200 | -32601
            {"jsonrpc":"2.0","id":1,"method":"tools/call"}                     | 200 | -32602
            {"jsonrpc":"2.0","id":1,"method":"tools/call","params":7}          | 200 | -32602
            {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"x"}} | 200 | -32602
            """)
    void malformedMessagesGetJsonRpcErrors(String body, int status, int code) {
        Reply reply = post(body, Map.of());
        assertEquals(status, reply.status(), reply.body()::toString);
        assertEquals(code, reply.json().getJsonObject("error").getInteger("code"), reply.body()::toString);
    }

    @Test
    void onlyAFaultOfTheCallerIsMarkedAsRefused() {
        for (Fault.Category category : Fault.Category.values()) {
            rig.lake = _ -> Future.failedFuture(new Fault(category, "some-code", "No.").exception());
            JsonObject meta = call("get_statistics", new JsonObject()).getJsonObject("_meta");
            assertEquals(category == Fault.Category.USER, meta.getBoolean("lake/refused"), category::name);
        }
    }

    @Test
    void aFaultOfTheLakeIsAnErrorResult() {
        rig.lake = _ ->
                Future.failedFuture(Fault.outside("database-away", "Try again.").exception());
        JsonObject result = call("get_statistics", new JsonObject());
        assertTrue(result.getBoolean("isError"));
        assertEquals(
                "Try again.", result.getJsonArray("content").getJsonObject(0).getString("text"));
    }

    @Test
    void queriesAreNotLoggedAtAnyLevel() {
        List<String> lines = new CopyOnWriteArrayList<>();
        var handler = new Handler() {
            @Override
            public void publish(LogRecord event) {
                lines.add(new SimpleFormatter().format(event));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger root = Logger.getLogger("");
        Level level = root.getLevel();
        root.addHandler(handler);
        root.setLevel(Level.ALL);
        try {
            call("search", JsonObject.of("query", "xylophone"));
            call("search", JsonObject.of("xylophone", 1));
            rig.get("/api/search?q=xylophone");
            rig.get("/api/search?q=xylophone%");
            rig.get("/api/search?q=xylophone" + "a".repeat(70_000));
            Logger.getLogger("test").finest("probe");
        } finally {
            root.setLevel(level);
            root.removeHandler(handler);
        }
        assertTrue(lines.toString().contains("probe"));
        assertFalse(lines.toString().contains("xylophone"), lines::toString);
    }

    @Test
    void vertxStillEncodesOnlyJsonValues() {
        assertThrows(EncodeException.class, () -> Json.encode(Fault.user("a", "b")));
    }
}
