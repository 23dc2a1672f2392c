package datapunk.lake.web.receive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Receipt;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.Reply;
import datapunk.lake.web.WebRig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.Router;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The receivers on a real port; the test answers the calls to other modules. */
class ReceiveVerticleTest {
    private static final String KEY = "lk_0123456789abcdef0123456789abcdef";
    private static final Device PHONE = new Device(
            WebRig.ANNA,
            "phone",
            Optional.empty(),
            new Device.Profile("Phone", true, false, false, MessageSettings.of(App.OTHER)));

    private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    private final WebRig rig;
    private volatile Future<Receipt> receipt =
            Future.succeededFuture(new Receipt(new Reply(200, "application/json", "[]"), 1, List.of(), false));

    ReceiveVerticleTest(@TempDir Path folder) {
        rig = new WebRig(folder, false, 1);
        rig.devices.put(DeviceKeys.hash(KEY), PHONE);
        rig.bus.answer(LiveApi.RECEIVE, asked -> {
            received.add(asked.message());
            return receipt;
        });
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private WebRig.Reply post(String path, byte[] body) {
        return rig.send(
                HttpMethod.POST, path, Map.of("X-API-Key", KEY, "Accept-Encoding", "identity"), Buffer.buffer(body));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> basic(String credentials) {
        return Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes(credentials)));
    }

    private void assertArrives(String path, Map<String, String> headers, String body, String expected) {
        WebRig.Reply reply =
                rig.send(HttpMethod.POST, path.replace("KEY", KEY), headers, Buffer.buffer(body.replace("KEY", KEY)));
        assertEquals("[]", reply.body().toString(), path);
        assertNull(reply.headers().get("Content-Encoding"));
        Message message = received.remove();
        assertEquals(
                expected, new TreeMap<>(message.parameters()) + new String(message.body(), StandardCharsets.UTF_8));
    }

    @Test
    void aKeyIsFoundWhereverAppsPutItAndIsNotPassedOn() {
        assertArrives("/in", Map.of("Authorization", "bearer " + KEY, "Accept-Encoding", "gzip"), "", "{}");
        assertArrives("/in/", basic("anna:" + KEY), "", "{}");
        assertArrives("/in", basic(KEY + ":x"), "", "{}");
        assertArrives("/pub?u=a", Map.of("X-API-Token", KEY, "X-Limit-D", "b"), "", "{d=b, u=a}");
        assertArrives("/in/KEY/client/index.php", basic("anna:the-password-of-a-proxy"), "a=1&pass=x&b=2", "{}a=1&b=2");
        assertArrives(
                "/in?api_key=KEY?id=1&spd=%SPD", Map.of("Origin", "capacitor://localhost"), "", "{id=1, spd=%SPD}");
        assertArrives("/in", Map.of(), "token=KEY&lat=1", "{}&lat=1");
        assertArrives("/?id=KEY&lat=1", Map.of(), "", "{id=hidden, lat=1}");
        assertArrives("/logPost/KEY/my%20phone", Map.of(), "[\"KEY\"]", "{device=my phone}[\"hidden\"]");
    }

    @Test
    void aKeyOpensNothingElseAndNoProblemRepeatsIt() {
        assertEquals(
                401,
                rig.send(HttpMethod.GET, "/api/points", Map.of("Authorization", "Bearer " + KEY), Buffer.buffer())
                        .status());
        assertEquals("key-unknown", rig.get("/in").json().getString("code"));
        assertEquals(
                401,
                rig.send(
                                HttpMethod.POST,
                                "/in",
                                Map.of(),
                                Buffer.buffer("token=" + KEY + "&a=" + "1".repeat(BodyMemory.FREE)))
                        .status());
        for (String path : List.of("/in/", "/inn/")) {
            WebRig.Reply reply = rig.send(HttpMethod.DELETE, path + KEY, Map.of(), Buffer.buffer());
            assertTrue(
                    reply.json().getString("detail").contains(path + "…"),
                    reply.body().toString());
        }
        assertEquals(404, rig.get("/inn/" + KEY + "?lat=1&lon=2").status());
        assertTrue(received.isEmpty());
    }

    @Test
    void whateverIsNotKeptIsToBeSentAgainAndFreesItsMemory() {
        for (Fault fault : List.of(
                Fault.outside("database-away", ""),
                Fault.outside("disk-full", ""),
                Fault.missing("device-unknown", ""),
                new Fault(Fault.Category.LAKE, "internal", ""))) {
            receipt = Future.failedFuture(fault.exception());
            WebRig.Reply reply = post("/in", new byte[BodyMemory.LARGEST / 2]);
            assertEquals(503, reply.status());
            assertNotNull(reply.headers().get("Retry-After"));
            assertNotNull(received.poll());
        }
    }

    @ParameterizedTest
    @CsvSource({"/in, key-missing", "/in/lk_replaced0123456789, key-unknown", "/owntracks, method-unknown"})
    void ownTracksGetsNo4xxBecauseItWouldDeleteItsMessage(String path, String code) {
        WebRig.Reply reply = rig.send(HttpMethod.POST, path, Map.of("X-Limit-U", "anna"), Buffer.buffer("{}"));
        assertEquals(503, reply.status());
        assertEquals(code, reply.json().getString("code"));
        assertNotNull(reply.headers().get("Retry-After"));
    }

    @Test
    void ownTracksGets503BeyondALimitToo() {
        WebRig.Reply reply;
        int sent = 0;
        do {
            reply = rig.send(HttpMethod.POST, "/in/wrong" + sent++, Map.of("X-Limit-U", "anna"), Buffer.buffer("{}"));
            assertEquals(503, reply.status());
        } while (sent < 1000 && !reply.json().getString("code").equals("rate-limited"));
        assertEquals(reply.headers().get("RateLimit-Reset"), reply.headers().get("Retry-After"));
    }

    @Test
    void packedBodiesAreUnpackedUnlessTheyAreBombsOrCutOff() throws IOException {
        List<byte[]> bombs = packed(new byte[BodyMemory.LARGEST + 1]);
        bombs.forEach(bomb -> assertEquals(413, post("/in", bomb).status()));
        assertEquals(413, post("/in", new byte[BodyMemory.LARGEST + 1]).status());
        for (byte[] body : packed(bytes("lat=1&lon=2"))) {
            assertEquals(400, post("/in", Arrays.copyOf(body, body.length - 3)).status());
            assertEquals(200, post("/in", body).status());
            assertArrayEquals(bytes("lat=1&lon=2"), received.remove().body());
        }
    }

    private static List<byte[]> packed(byte[] plain) throws IOException {
        var gzip = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(gzip)) {
            out.write(plain);
        }
        return List.of(gzip.toByteArray(), Zstd.compress(plain));
    }

    @Test
    void aPushMayHaveTenThousandRecords() {
        for (int records : List.of(Push.MOST_RECORDS, Push.MOST_RECORDS + 1)) {
            int status = records > Push.MOST_RECORDS ? 413 : 200;
            assertEquals(
                    status,
                    post("/api/observations", bytes("{ }\n\n".repeat(records))).status());
            assertEquals(
                    status,
                    post(
                                    "/api/observations",
                                    bytes(Collections.nCopies(records, "{\n\"a\":[1]}")
                                            .toString()))
                            .status());
        }
        assertEquals(2, received.size());
    }

    @Test
    void oneDeviceLeavesMemoryForOthersAndSinglePointsNeedNone() {
        var memory = new BodyMemory();
        BodyMemory.Share first = memory.share("a");
        assertTrue(first.growTo(BodyMemory.LARGEST).isEmpty());
        assertEquals(
                List.of(false, true, true, false),
                Stream.of("a", "b", "c", "d")
                        .map(sender -> memory.share(sender)
                                .growTo(BodyMemory.LARGEST + BodyMemory.FREE)
                                .isEmpty())
                        .toList());
        assertTrue(memory.share("a").growTo(BodyMemory.FREE).isEmpty());
        first.release();
        assertTrue(memory.share("d").growTo(BodyMemory.LARGEST).isEmpty());
    }

    @Test
    void bodiesWhoseKeyIsStillLookedUpShareTheRoomOfOneDevice() {
        var memory = new BodyMemory();
        BodyMemory.Share first = memory.share(BodyMemory.UNKNOWN);
        BodyMemory.Share second = memory.share(BodyMemory.UNKNOWN);
        assertTrue(first.growTo(BodyMemory.LARGEST).isEmpty());
        assertTrue(second.growTo(BodyMemory.LARGEST).isPresent());
        first.passTo(PHONE);
        assertTrue(second.growTo(BodyMemory.LARGEST).isEmpty());
        assertTrue(memory.share(PHONE).growTo(BodyMemory.LARGEST).isPresent());
    }

    @Test
    void whileTheDatabaseHangsOnlySomeLargeBodiesWaitForTheCheckOfTheirToken() {
        rig.accountsReachable = Promise.promise().future();
        int requests = 17;
        var client = rig.vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(requests));
        Promise<String> first = Promise.promise();
        for (int i = 0; i < requests; i++) {
            client.request(HttpMethod.POST, rig.port(), "127.0.0.1", "/api/uploads")
                    .compose(request -> request.putHeader("Authorization", "Bearer " + WebRig.TOKEN)
                            .send("x".repeat(10_000))
                            .compose(HttpClientResponse::body))
                    .onSuccess(body -> first.tryComplete(body.toJsonObject().getString("code")));
        }
        assertEquals("database-busy", WebRig.await(first.future()));
        WebRig.await(client.close());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBodyThatStallsOrBreaksOffIsGivenUp(boolean stalls) throws IOException {
        Promise<Boolean> failed = Promise.promise();
        Router router = Router.router(rig.vertx);
        router.route()
                .handler(ctx -> new BodyReader(
                                ctx, _ -> Optional.empty(), stalls ? Duration.ofMillis(20) : Duration.ofDays(1))
                        .read()
                        .onComplete(body -> failed.complete(body.failed())));
        int port = WebRig.await(
                        rig.vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(WebRig.GUARD_SECONDS * 1000);
            socket.getOutputStream()
                    .write(bytes("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 99999\r\n\r\n"
                            + "x".repeat(BodyMemory.FREE + 1)));
            if (!stalls) {
                socket.shutdownOutput();
            }
            assertEquals(-1, socket.getInputStream().read());
        }
        assertTrue(WebRig.await(failed.future()));
    }
}
