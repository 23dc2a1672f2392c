package datapunk.lake.web.streets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.edge.outbound.PrivateNetwork;
import datapunk.lake.web.WebRig;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TileServerVerticleTest {
    @TempDir
    Path folder;

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private volatile Handler<HttpServerRequest> answer =
            request -> request.response().end("tile");
    private WebRig rig;
    private HttpServer server;

    @BeforeEach
    void start() {
        rig = new WebRig(folder, false, 1000);
        server = WebRig.await(rig.vertx
                .createHttpServer()
                .requestHandler(request -> {
                    heard.add(request.uri() + " "
                            + new TreeSet<>(request.headers().names()));
                    answer.handle(request);
                })
                .listen(0, "127.0.0.1"));
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private String address(String rest) {
        return "http://127.0.0.1:" + server.actualPort() + rest;
    }

    private Reply set(String url) {
        return rig.local(
                HttpMethod.PUT,
                "/api/tile-server",
                new JsonObject()
                        .put("url", url)
                        .put("attribution", "<b>&copy; Nobody</b>")
                        .toBuffer());
    }

    @Test
    void theLakeAsksNobodyUntilTheOwnerHasSetAServer() {
        assertFalse(rig.get("/api/maps").json().containsKey("server"));
        assertEquals(404, rig.get("/api/tile-server/3/4/2").status());
        assertEquals(200, set(address("/{z}/{x}/{y}.mvt?key=secret")).status());
        JsonObject shown = rig.get("/api/maps").json().getJsonObject("server");
        assertEquals("127.0.0.1", shown.getString("host"));
        assertEquals("vector", shown.getString("kind"));
        assertEquals("© Nobody", shown.getString("attribution"));
        assertNull(shown.getString("url"), "the key is for the owner only");
        assertEquals(
                204,
                rig.local(HttpMethod.DELETE, "/api/tile-server", Buffer.buffer())
                        .status());
        assertEquals(404, rig.get("/api/tile-server/3/4/2").status());
    }

    @Test
    void aTileComesThroughTheLakeAndTheServerLearnsNothingElse() {
        set(address("/{z}/{x}/{y}.pbf?key=1"));
        heard.clear();
        Reply tile = rig.get("/api/tile-server/3/4/2?v=1");
        assertEquals("tile", tile.body().toString());
        assertEquals("application/vnd.mapbox-vector-tile", tile.headers().get("Content-Type"));
        assertEquals(List.of("/3/4/2.pbf?key=1 [accept-encoding, host, user-agent]"), heard);
    }

    @Test
    void aServerCannotSendAPageOrAScriptInsteadOfAPicture() {
        answer = request -> request.response()
                .putHeader("Content-Type", "text/html")
                .putHeader("Set-Cookie", "a=b")
                .end("<script>");
        set(address("/{z}/{x}/{y}.png"));
        Reply tile = rig.get("/api/tile-server/0/0/0");
        assertEquals("image/png", tile.headers().get("Content-Type"));
        assertNull(tile.headers().get("Set-Cookie"));
    }

    @Test
    void zippedTilesStayZipped() {
        byte[] zipped = {0x1f, (byte) 0x8b, 8, 0};
        answer = request -> request.response().end(Buffer.buffer(zipped));
        set(address("/{z}/{x}/{y}.mvt"));
        assertEquals("gzip", rig.get("/api/tile-server/0/0/0").headers().get("Content-Encoding"));
    }

    @ParameterizedTest
    @CsvSource({"302, redirects to another URL", "403, key", "429, rate limiting", "500, status 500"})
    void aServerThatGivesNoTilesIsNotSetAndSaysWhy(int status, String words) {
        answer = request -> request.response()
                .setStatusCode(status)
                .putHeader("Location", address("/elsewhere"))
                .end();
        Reply refused = set(address("/{z}/{x}/{y}.mvt"));
        assertEquals(502, refused.status());
        assertTrue(refused.json().getString("detail").contains(words), refused.body()::toString);
        assertEquals(1, heard.size(), "no redirect is followed");
        assertFalse(rig.get("/api/maps").json().containsKey("server"));
    }

    @Test
    void aMissingTileIsMissingAndNoProblem() {
        answer = request -> request.response().setStatusCode(404).end();
        assertEquals(200, set(address("/{z}/{x}/{y}.mvt")).status());
        assertEquals(404, rig.get("/api/tile-server/3/4/2").status());
        assertEquals(400, rig.get("/api/tile-server/3/8/2").status());
    }

    @Test
    void anEndlessTileIsCutOff() {
        answer = request -> request.response().end(Buffer.buffer(new byte[5 * 1024 * 1024]));
        assertTrue(set(address("/{z}/{x}/{y}.mvt")).json().getString("detail").contains("4 MB"));
    }

    @Test
    void aSilentServerIsGivenUp() {
        answer = request -> {};
        var client = new TileClient(rig.vertx, Duration.ofMillis(50));
        var silent = new TileServer(address("/{z}/{x}/{y}.mvt"), "");
        var error = assertThrows(FaultException.class, () -> rig.onContext(() -> client.get(silent, 0, 0, 0)));
        assertEquals("tile-server-failed", error.fault().code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://tiles.example.org/{z}/{x}.mvt",
                "https://tiles.example.org/{z}/{x}/{y}",
                "https://tiles.example.org/{z}/{x}/{y}.html",
                "file:///{z}/{x}/{y}.mvt",
                "ftp://tiles.example.org/{z}/{x}/{y}.mvt",
                "https://me:secret@tiles.example.org/{z}/{x}/{y}.mvt",
                "https://{s}.example.org/{z}/{x}/{y}.mvt",
                "/{z}/{x}/{y}.mvt",
                ""
            })
    void anAddressThatCannotBeRightIsExplained(String url) {
        Reply refused = set(url);
        assertEquals(422, refused.status(), url);
        assertEquals("tile-server-wrong", refused.json().getString("code"));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true",
        "10.1.2.3, true",
        "192.168.1.5, true",
        "172.16.0.1, true",
        "169.254.169.254, true",
        "100.64.0.1, true",
        "0.0.0.0, true",
        "::1, true",
        "fd00::1, true",
        "fe80::1, true",
        "::ffff:10.0.0.1, true",
        "8.8.8.8, false",
        "100.128.0.1, false",
        "2001:4860:4860::8888, false"
    })
    void machinesOfTheOwnNetworkAreKnown(String address, boolean isPrivate) throws UnknownHostException {
        assertEquals(isPrivate, PrivateNetwork.contains(InetAddress.getByName(address)));
    }

    @Test
    void aNameIsNotTheNumberOfAMachine() {
        assertTrue(TileClient.isLiteral("192.168.1.5") && TileClient.isLiteral("localhost"));
        assertFalse(TileClient.isLiteral("nas.example.org") || TileClient.isLiteral("10.example.org"));
    }
}
