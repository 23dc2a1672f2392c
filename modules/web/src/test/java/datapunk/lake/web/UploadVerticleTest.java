package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.ingest.IngestApi.StartImport;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadVerticleTest {
    private static final Map<String, String> OWNER = Map.of("Authorization", "Bearer " + WebRig.LOCAL_KEY);
    private static final Map<String, String> ANNA = Map.of("Authorization", "Bearer " + WebRig.TOKEN);
    private static final int LIMIT = 4_000_000;
    private static final long STEP_NANOS = 1_000_000;

    @TempDir
    static Path folder;

    private static WebRig rig;

    /** Held here because Vert.x closes the connections of a client that nobody refers to. */
    private static HttpClient client;

    private static final Random RANDOM = new Random(7);

    @BeforeAll
    static void start() {
        rig = new WebRig(folder, false, LIMIT);
        client = rig.vertx.createHttpClient();
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    @BeforeEach
    void begin() {
        rig.started.clear();
    }

    private static byte[] bytes(int n) {
        byte[] bytes = new byte[n];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static Reply patch(String hash, long offset, byte[] bytes, int from, int to) {
        return rig.send(
                HttpMethod.PATCH,
                "/api/uploads/" + hash + "?offset=" + offset,
                OWNER,
                Buffer.buffer(Arrays.copyOfRange(bytes, from, to)));
    }

    private static String offset(String hash) {
        Reply head = rig.send(HttpMethod.HEAD, "/api/uploads/" + hash, OWNER, Buffer.buffer());
        assertEquals(200, head.status());
        return head.headers().get("Upload-Offset");
    }

    private static Reply take(String hash, String name) {
        var upload = new JsonObject().put("sha256", hash).put("name", name);
        return rig.send(
                HttpMethod.POST,
                "/api/imports",
                OWNER,
                new JsonObject().put("uploads", new JsonArray().add(upload)).toBuffer());
    }

    @Test
    void whoKnowsTheHashOfAFileThatAnotherAccountHasSentGetsNothingOfIt() {
        byte[] file = bytes(1_000);
        String hash = new Sha256().add(file).hex();
        assertEquals(204, patch(hash, 0, file, 0, 1_000).status());
        Reply head = rig.send(HttpMethod.HEAD, "/api/uploads/" + hash, ANNA, Buffer.buffer());
        assertEquals(404, head.status());
        var upload = new JsonObject().put("uploads", new JsonArray().add(new JsonObject().put("sha256", hash)));
        assertEquals(
                404,
                rig.send(HttpMethod.POST, "/api/imports", ANNA, upload.toBuffer())
                        .status());
        assertEquals(List.of(), rig.started);
    }

    @Test
    void noRouteReachesTheUploadOfAnotherAccount() {
        for (var accounts : List.of(List.of(OWNER, ANNA), List.of(ANNA, OWNER))) {
            Map<String, String> sender = accounts.getFirst();
            Map<String, String> other = accounts.getLast();
            byte[] file = bytes(1_000);
            String id = rig.send(
                            HttpMethod.POST, "/api/uploads", sender, Buffer.buffer("{\"name\":\"a\",\"size\":1000}"))
                    .json()
                    .getString("id");
            String path = "/api/uploads/" + id;
            Buffer uploads = JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", id)))
                    .toBuffer();
            assertUnreachable(other, id);
            assertEquals(
                    204,
                    rig.send(HttpMethod.PATCH, path + "?offset=0", sender, Buffer.buffer(file))
                            .status());
            assertUnreachable(other, id);
            assertEquals(
                    202,
                    rig.send(HttpMethod.POST, "/api/imports", sender, uploads).status());
            StartImport start = rig.started.getLast();
            String hash = new Sha256().add(file).hex();
            assertTrue(start.files()
                    .getFirst()
                    .path()
                    .endsWith("/uploads/" + start.owner().shard() + "/" + hash));
            assertUnreachable(other, id);
            Buffer byHash = JsonObject.of("uploads", JsonArray.of(JsonObject.of("sha256", hash)))
                    .toBuffer();
            assertEquals(
                    404,
                    rig.send(HttpMethod.POST, "/api/imports", other, byHash).status());
            assertEquals(
                    "1000",
                    rig.send(HttpMethod.HEAD, path, sender, Buffer.buffer())
                            .headers()
                            .get("Upload-Offset"));
        }
        assertEquals(2, rig.started.size());
    }

    private static void assertUnreachable(Map<String, String> other, String id) {
        String path = "/api/uploads/" + id;
        assertEquals(
                404, rig.send(HttpMethod.HEAD, path, other, Buffer.buffer()).status());
        assertEquals(
                404,
                rig.send(HttpMethod.PATCH, path + "?offset=0", other, Buffer.buffer("x"))
                        .status());
        Buffer uploads =
                JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", id))).toBuffer();
        assertEquals(
                404, rig.send(HttpMethod.POST, "/api/imports", other, uploads).status());
        Buffer map = JsonObject.of("upload", id).toBuffer();
        assertEquals(
                other.equals(OWNER) ? 404 : 403,
                rig.send(HttpMethod.POST, "/api/maps", other, map).status());
        assertEquals(
                204, rig.send(HttpMethod.DELETE, path, other, Buffer.buffer()).status(), "as for any unknown id");
    }

    @Test
    void anUploadContinuesWhereItStoppedAndIsImportedOnceVerified() throws IOException {
        byte[] file = bytes(3_000_000);
        String hash = new Sha256().add(file).hex();
        assertEquals("0", offset(hash));
        Reply first = patch(hash, 0, file, 0, 2_000_000);
        assertEquals(204, first.status());
        assertEquals("2000000", first.headers().get("Upload-Offset"));
        assertEquals("2000000", offset(hash));
        assertEquals(204, patch(hash, 2_000_000, file, 2_000_000, 3_000_000).status());

        assertEquals(202, take(hash, "Takeout/Records.json").status());
        InputPath inputPath = rig.started.getFirst().files().getFirst();
        assertEquals("Takeout/Records.json", inputPath.name());
        assertEquals(folder.resolve("uploads/1/" + hash).toString(), inputPath.path());
        assertArrayEquals(file, Files.readAllBytes(Path.of(inputPath.path())));
        assertEquals("3000000", offset(hash));
        assertEquals(202, take(hash, "Records again.json").status());
        assertEquals(
                List.of(inputPath.path()),
                rig.started.getLast().files().stream().map(InputPath::path).toList());
    }

    private static String begin(String name, int size) {
        Reply begun = rig.send(
                HttpMethod.POST,
                "/api/uploads",
                OWNER,
                new JsonObject().put("name", name).put("size", size).toBuffer());
        assertEquals(201, begun.status());
        String id = begun.json().getString("id");
        assertEquals("/api/uploads/" + id, begun.headers().get("Location"));
        return id;
    }

    @Test
    void anUploadBeginsWithoutAHashAndIsStoredByTheHashOfItsBytes() {
        byte[] file = bytes(3_000_000);
        String id = begin("Takeout/Records.json", file.length);
        assertEquals("0", offset(id));
        assertEquals(204, patch(id, 0, file, 0, 2_000_000).status());
        assertEquals("2000000", offset(id));
        assertEquals(204, patch(id, 2_000_000, file, 2_000_000, file.length).status());
        Buffer body = new JsonObject()
                .put("uploads", List.of(new JsonObject().put("id", id)))
                .put("keep", false)
                .toBuffer();
        assertEquals(202, rig.send(HttpMethod.POST, "/api/imports", OWNER, body).status());
        StartImport start = rig.started.getFirst();
        assertFalse(start.keep());
        assertEquals(
                List.of(new InputPath(
                        folder.resolve("uploads/1/" + new Sha256().add(file).hex())
                                .toString(),
                        "Takeout/Records.json",
                        true,
                        file.length)),
                start.files());
    }

    @Test
    void anUploadThatIsNotWantedAnyMoreIsDeleted() {
        String id = begin("a.zip", 1000);
        assertEquals(204, patch(id, 0, bytes(500), 0, 500).status());
        assertEquals(
                204,
                rig.send(HttpMethod.DELETE, "/api/uploads/" + id, OWNER, Buffer.buffer())
                        .status());
        assertEquals(
                404,
                rig.send(HttpMethod.HEAD, "/api/uploads/" + id, OWNER, Buffer.buffer())
                        .status());
        assertFalse(Files.exists(folder.resolve("uploads").resolve(id + ".part")));
    }

    @Test
    void aFileThatIsTooLargeIsRefusedBeforeItIsSent() {
        Buffer body =
                new JsonObject().put("name", "a.zip").put("size", LIMIT + 1).toBuffer();
        assertEquals(413, rig.send(HttpMethod.POST, "/api/uploads", OWNER, body).status());
        assertEquals(
                400,
                rig.send(HttpMethod.POST, "/api/uploads", OWNER, Buffer.buffer("{\"name\":7}"))
                        .status());
    }

    /** A closed laptop says no word; without this its upload would stand still until the connection is given up. */
    @Test
    void aSilentSenderGivesWayToOneThatContinuesTheUpload() {
        byte[] file = bytes(1000);
        String id = begin("a.zip", file.length);
        var silent = WebRig.await(
                client.request(HttpMethod.PATCH, rig.port(), "127.0.0.1", "/api/uploads/" + id + "?offset=0"));
        silent.putHeader("Authorization", "Bearer " + WebRig.LOCAL_KEY).putHeader("Content-Length", "1000");
        WebRig.await(silent.write(Buffer.buffer(file).getBuffer(0, 500)));
        until(() -> offset(id).equals("500"));
        assertEquals("upload-busy", patch(id, 500, file, 500, 1000).json().getString("code"));
        until(() -> patch(id, 500, file, 500, 1000).status() == 204);
    }

    @Test
    void bytesForAnotherOffsetAreRefusedWithTheRightOne() {
        byte[] file = bytes(500_000);
        String hash = new Sha256().add(file).hex();
        patch(hash, 0, file, 0, 100);
        for (int wrong : new int[] {0, 99, 101}) {
            Reply reply = patch(hash, wrong, file, 0, file.length);
            assertEquals(409, reply.status());
            assertEquals("upload-offset", reply.json().getString("code"));
            assertEquals("100", reply.headers().get("Upload-Offset"));
        }
        assertEquals("100", offset(hash));
    }

    @Test
    void aDamagedUploadIsRefusedAndStartsAgain() {
        byte[] file = bytes(1000);
        String hash = new Sha256().add(file).hex();
        file[500]++;
        patch(hash, 0, file, 0, 1000);
        Reply reply = take(hash, "Takeout.zip");
        assertEquals(422, reply.status());
        assertEquals("upload-damaged", reply.json().getString("code"));
        assertTrue(reply.json().getString("detail").contains("Takeout.zip"));
        assertTrue(rig.started.isEmpty());
        assertEquals("0", offset(hash));
    }

    @Test
    void whatIsTooLargeIsRefusedBeforeItIsWritten() {
        byte[] file = bytes(LIMIT + 1);
        String hash = new Sha256().add(file).hex();
        Reply reply = patch(hash, 0, file, 0, file.length);
        assertEquals(413, reply.status());
        assertEquals("upload-too-large", reply.json().getString("code"));
        assertEquals("0", offset(hash));
        assertEquals(413, patch(hash, 999_999_999_999_999L, file, 0, 1).status());
    }

    @Test
    void aClientThatSendsALongBodyBeforeItReadsGetsTheRefusal() throws IOException {
        int mebibytes = 65;
        try (var socket = new Socket("127.0.0.1", rig.port())) {
            String head =
                    "PATCH /api/uploads/" + "d".repeat(64) + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                            + WebRig.LOCAL_KEY + "\r\nContent-Length: " + (mebibytes << 20) + "\r\n\r\n";
            String answer = assertTimeoutPreemptively(Duration.ofSeconds(WebRig.GUARD_SECONDS), () -> {
                socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                for (int i = 0; i < mebibytes; i++) {
                    socket.getOutputStream().write(new byte[1 << 20]);
                }
                return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
            });
            assertEquals("HTTP/1.1 400", answer);
        }
    }

    @Test
    void whatWasNeverSentCannotBeImported() {
        assertEquals(404, take("b".repeat(64), "Takeout.zip").status());
    }

    @Test
    void malformedUploadsSayWhatToSend() {
        String hash = "c".repeat(64);
        assertEquals(
                400,
                rig.send(HttpMethod.PATCH, "/api/uploads/" + hash, OWNER, Buffer.buffer("x"))
                        .status());
        assertEquals(400, patch(hash, -1, new byte[1], 0, 1).status());
        assertEquals(400, patch("not-a-hash", 0, new byte[1], 0, 1).status());
        assertEquals(
                400,
                rig.send(HttpMethod.HEAD, "/api/uploads/..%2f..%2fetc", OWNER, Buffer.buffer())
                        .status());
    }

    @Test
    void aPartWithoutLengthIsRefused() {
        Reply reply = rig.onContext(() -> client.request(
                        HttpMethod.PATCH, rig.port(), "127.0.0.1", "/api/uploads/" + "d".repeat(64) + "?offset=0")
                .compose(request -> {
                    request.putHeader("Authorization", "Bearer " + WebRig.LOCAL_KEY)
                            .setChunked(true);
                    request.write(Buffer.buffer("abc"));
                    request.end();
                    return request.response();
                })
                .compose(response ->
                        response.body().map(body -> new Reply(response.statusCode(), response.headers(), body))));
        assertEquals(411, reply.status());
        assertEquals("length-missing", reply.json().getString("code"));
    }

    @Test
    void aBodyWaitsForASlowSignIn() throws IOException {
        try (var fresh = new WebRig(Files.createDirectories(folder.resolve("fresh")), false, LIMIT)) {
            byte[] file = bytes(2_000_000);
            Buffer announced = Buffer.buffer("{\"name\":\"a.bin\",\"size\":2000000}");
            String id;
            try (var earlier = new WebRig(folder.resolve("fresh"), false, LIMIT)) {
                id = earlier.send(HttpMethod.POST, "/api/uploads", ANNA, announced)
                        .json()
                        .getString("id");
            }
            String path = "/api/uploads/" + id + "?offset=0";
            assertEquals(
                    204,
                    fresh.send(HttpMethod.PATCH, path, ANNA, Buffer.buffer(file))
                            .status());
            assertEquals(1, fresh.accountsSearched.get());
        }
        try (var fresh = new WebRig(folder.resolve("fresh"), false, LIMIT)) {
            Buffer body = Buffer.buffer("{\"paths\":[\"/a\"]}");
            assertEquals(
                    403, fresh.send(HttpMethod.POST, "/api/imports", ANNA, body).status());
            assertEquals(1, fresh.accountsSearched.get());
        }
    }

    @Test
    void twoRequestsCannotWriteTheSameFile() {
        byte[] file = bytes(1000);
        String hash = new Sha256().add(file).hex();
        Promise<Void> second = Promise.promise();
        var slow = client.request(HttpMethod.PATCH, rig.port(), "127.0.0.1", "/api/uploads/" + hash + "?offset=0")
                .compose(request -> {
                    request.putHeader("Authorization", "Bearer " + WebRig.LOCAL_KEY)
                            .putHeader("Content-Length", "1000");
                    return request.write(Buffer.buffer(file).getBuffer(0, 500))
                            .compose(sent -> second.future())
                            .compose(go -> request.end(Buffer.buffer(file).getBuffer(500, 1000)))
                            .compose(sent -> request.response());
                });
        until(() -> Files.exists(folder.resolve("uploads").resolve(hash + ".part")));
        Reply busy = patch(hash, 0, file, 0, 1000);
        assertEquals(409, busy.status());
        assertEquals("upload-busy", busy.json().getString("code"));
        second.complete();
        assertEquals(204, WebRig.await(slow).statusCode());
        assertEquals("1000", offset(hash));
    }

    @Test
    void aDiskThatFillsUpWhileWritingIsReported() throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "needs /dev/full");
        byte[] file = bytes(300_000);
        String hash = new Sha256().add(file).hex();
        Files.createSymbolicLink(
                Files.createDirectories(folder.resolve("uploads")).resolve(hash + ".part"), full);
        Reply reply = patch(hash, 0, file, 0, file.length);
        assertEquals(507, reply.status());
        assertEquals("disk-full", reply.json().getString("code"));
        assertEquals("0", offset(hash));
        Files.delete(folder.resolve("uploads").resolve(hash + ".part"));
    }

    @Test
    void whatArrivedBeforeABrokenConnectionIsKept() {
        byte[] file = bytes(1000);
        String hash = new Sha256().add(file).hex();
        Path part = folder.resolve("uploads").resolve(hash + ".part");
        var request = WebRig.await(
                client.request(HttpMethod.PATCH, rig.port(), "127.0.0.1", "/api/uploads/" + hash + "?offset=0"));
        request.putHeader("Authorization", "Bearer " + WebRig.LOCAL_KEY).putHeader("Content-Length", "1000");
        WebRig.await(request.write(Buffer.buffer(file).getBuffer(0, 500)));
        until(() -> Files.exists(part) && Files.size(part) == 500);
        WebRig.await(request.connection().close());
        until(() -> patch(hash, 500, file, 500, 1000).status() == 204);
        assertEquals(202, take(hash, "a.bin").status());
    }

    private interface Check {
        boolean isTrue() throws IOException;
    }

    private static void until(Check check) {
        long begun = System.nanoTime();
        try {
            while (!check.isTrue()) {
                long waited = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun);
                assertTrue(waited < WebRig.GUARD_SECONDS, "it never came about");
                LockSupport.parkNanos(STEP_NANOS);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
