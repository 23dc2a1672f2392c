package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.BreakingProxy;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anna lives on {@code eu} and Ben on {@code us}. Both use the addresses of the other shards. */
@Tag("integrity")
@Tag("smoke")
class ShardForwardingIT {
    private static final AtomicInteger SECONDS = new AtomicInteger(1_700_000_000);

    @TempDir
    static Path folder;

    private static ShardedLakes lakes;
    private static MemberLake main;
    private static MemberLake eu;
    private static MemberLake us;
    private static MemberLake.Member anna;
    private static MemberLake.Member ben;
    private static String annasPhone;
    private static String bensPhone;

    @BeforeAll
    static void start() {
        lakes = new ShardedLakes(folder, "eu", "us");
        main = new MemberLake(lakes.coordinator());
        eu = new MemberLake(lakes.get("eu"));
        us = new MemberLake(lakes.get("us"));
        lakes.placeOn("eu");
        anna = lakes.addSignedIn("Anna");
        lakes.placeOn("us");
        ben = lakes.addSignedIn("Ben");
        annasPhone = addPhone(anna, "Phone");
        bensPhone = addPhone(ben, "Phone");
    }

    @AfterAll
    static void stop() {
        lakes.close();
    }

    private static String addPhone(MemberLake.Member member, String name) {
        String device = JsonObject.of("name", name, "app", "other").encode();
        return json(201, main.send(member.token(), "POST", "/api/live/devices", device))
                .getString("key");
    }

    private static HttpRequest.Builder anonymous(MemberLake at, String path) {
        return HttpRequest.newBuilder(URI.create(at.lake().url() + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return new LakeHttp(main.lake()).send(request);
    }

    private static String position() {
        return "lat=52.5&lon=13.4&timestamp=" + SECONDS.addAndGet(60);
    }

    private static HttpResponse<String> report(MemberLake at, String key) {
        return send(anonymous(at, "/in/" + key + "?" + position()));
    }

    private static int countPoints(MemberLake at, MemberLake.Member member) {
        return json(200, at.send(member.token(), "GET", "/api/points?bbox=13,52,14,53&limit=1000", ""))
                .getJsonArray("rows")
                .size();
    }

    private static void assertRetryable(HttpResponse<String> response) {
        assertEquals("shard-unreachable", problem(503, response));
        assertTrue(response.headers().firstValue("Retry-After").isPresent());
    }

    @Test
    void everyKindOfCredentialWorksAtEveryAddress() {
        String apiKey = json(
                        201,
                        us.send(anna.token(), "POST", "/api/keys", "{\"name\": \"Search\", \"kinds\": [\"mail\"]}"))
                .getString("key");
        for (MemberLake at : List.of(main, eu, us)) {
            assertEquals("Anna", at.identify(anna.token()));
            assertEquals("Ben", at.identify(ben.session()));
            json(200, at.send(apiKey, "GET", "/api/search?q=harbour", ""));
            assertEquals("api-key-forbidden", problem(403, at.send(apiKey, "GET", "/api/points", "")));
            assertEquals("Anna", eu.identify(json(200, at.signIn(anna.token())).getString("secret")));
            assertEquals(
                    "main",
                    json(200, at.send(main.lake().token(), "GET", "/api/shards", ""))
                            .getString("name"));
            assertEquals("token-unknown", at.identify("nobody-has-this-token"));
            assertEquals("key-unknown", problem(401, report(at, "lk_nobody_has_this_key")));
        }
        assertEquals("token-unknown", problem(401, us.send(main.lake().token(), "GET", "/metrics", "")));
    }

    @Test
    void devicesReachTheirShardWhereverTheyPutTheKey() throws IOException {
        int before = countPoints(eu, anna);
        String basic = Base64.getEncoder().encodeToString(("anna:" + annasPhone).getBytes(StandardCharsets.UTF_8));
        String ownTracks = "{\"_type\":\"location\",\"lat\":52.5,\"lon\":13.4,\"tst\":" + SECONDS.addAndGet(60) + "}";
        byte[] chunked = ownTracks.getBytes(StandardCharsets.UTF_8);
        for (HttpRequest.Builder request : List.of(
                anonymous(us, "/in/" + annasPhone + "?" + position()),
                anonymous(us, "/?id=" + annasPhone + "&" + position()),
                anonymous(us, "/")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("id=" + annasPhone + "&" + position())),
                anonymous(main, "/pub")
                        .header("Authorization", "Basic " + basic)
                        .expectContinue(true)
                        .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(chunked))))) {
            HttpResponse<String> response = send(request);
            assertEquals(200, response.statusCode(), response.body());
        }
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(us.lake().url()).getPort())) {
            String unescaped = "GET /in/" + annasPhone + "?" + position() + "&note=a|b%zz HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(unescaped.getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(response.startsWith("HTTP/1.0 200"), response);
        }
        assertEquals(before + 5, countPoints(us, anna));
        for (MemberLake other : List.of(main, us)) {
            assertEquals(
                    "0",
                    other.lake().database().queryText("select count(*) from stream where shard_key = " + anna.id()));
        }
        String taken =
                JsonObject.of("name", "Copy", "app", "other", "key", annasPhone).encode();
        assertEquals("key-taken", problem(409, us.send(ben.token(), "POST", "/api/live/devices", taken)));
    }

    @Test
    void uploadsAndLinkedDownloadsAreStreamedUnchanged() throws IOException {
        var gpx = new StringBuilder("<gpx version=\"1.1\" xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>");
        for (int i = 0; i < 30_000; i++) {
            gpx.append("<trkpt lat=\"37.7\" lon=\"-122.4\"><time>" + Instant.ofEpochSecond(1_600_000_000L + i)
                    + "</time></trkpt>");
        }
        Path file = Files.writeString(folder.resolve("walk.gpx"), gpx + "</trkseg></trk></gpx>");
        eu.lake().switchTo(ben.token());
        try {
            new LakeHttp(eu.lake()).upload(new LakeHttp.Upload(file));
        } finally {
            eu.lake().switchTo(eu.lake().token());
        }
        String link = json(200, eu.send(ben.token(), "POST", "/api/export/link?format=gpx&to=2021-01-01", ""))
                .getString("url");
        HttpResponse<String> forwarded = send(anonymous(eu, link));
        assertEquals(200, forwarded.statusCode(), forwarded.body());
        assertTrue(forwarded.body().length() > 10_000);

        String query = "/api/points?bbox=-123,37,-122,38&limit=5000";
        HttpResponse<String> direct = us.send(ben.token(), "GET", query, "");
        HttpResponse<String> through = eu.send(ben.token(), "GET", query, "");
        assertEquals(direct.body(), through.body());
        for (String header :
                List.of("ETag", "Content-Type", "Content-Encoding", "X-Frame-Options", "Cache-Control", "Lake-Shard")) {
            assertEquals(direct.headers().allValues(header), through.headers().allValues(header), header);
        }
        String tag = direct.headers().firstValue("ETag").orElseThrow();
        assertEquals(
                304,
                send(eu.request(ben.token(), "GET", query, "").header("If-None-Match", tag))
                        .statusCode());
        assertEquals(
                List.of("gzip"),
                send(eu.request(ben.token(), "GET", query, "").header("Accept-Encoding", "gzip"))
                        .headers()
                        .allValues("Content-Encoding"));
    }

    @Test
    void aWebSocketIsTunnelledForAClientThatOffersCompression() throws InterruptedException {
        Vertx vertx = Vertx.vertx();
        try {
            var messages = new LinkedBlockingQueue<String>();
            var client = vertx.createWebSocketClient(new WebSocketClientOptions().setTryUsePerMessageCompression(true));
            var options = new WebSocketConnectOptions()
                    .setAbsoluteURI(us.lake().url().replace("http", "ws") + "/api/events")
                    .putHeader("Authorization", "Bearer " + anna.token());
            var closed = new CompletableFuture<Boolean>();
            WebSocket socket = client.webSocket()
                    .textMessageHandler(messages::add)
                    .closeHandler(_ -> closed.complete(true))
                    .connect(options)
                    .await();
            assertFalse(socket.headers().contains("Sec-WebSocket-Extensions"));
            socket.pongHandler(pong -> messages.add(pong.toString())).writePing(Buffer.buffer("echo"));
            Await.until("the ping is answered", () -> messages.contains("echo"));
            report(eu, annasPhone);
            Await.until(
                    "the position arrives: " + messages,
                    () -> messages.stream().anyMatch(text -> text.contains("52.5")));
            socket.close().await();
            Await.until("the socket is closed", closed::isDone);
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void anEventStreamReachesAnHttp10ClientAsItHappens() throws IOException {
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(us.lake().url()).getPort())) {
            socket.setSoTimeout((int) Await.GUARD.toMillis());
            String request = "GET /api/events HTTP/1.0\r\nAuthorization: Bearer " + anna.token() + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertEquals("HTTP/1.0 200 OK", lines.readLine());
            report(eu, annasPhone);
            assertTrue(lines.lines().anyMatch(line -> line.startsWith("data:") && line.contains("52.5")));
        }
    }

    @Test
    void oneCredentialCannotTakeAllForwardingAndGetsItsShareBack() throws IOException {
        String session = json(200, eu.signIn(anna.token())).getString("secret");
        List<Socket> streams = new ArrayList<>();
        try {
            String status;
            do {
                var socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        URI.create(us.lake().url()).getPort());
                streams.add(socket);
                socket.setSoTimeout((int) Await.GUARD.toMillis());
                String request =
                        "GET /api/events HTTP/1.1\r\nHost: lake\r\nAuthorization: Bearer " + session + "\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                status = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
            } while (status.endsWith("200"));
            assertEquals("HTTP/1.1 503", status);
            assertTrue(streams.size() > 32 && streams.size() <= 4 * 32 + 1, streams.size() + " streams");
            assertEquals(200, report(us, annasPhone).statusCode());
        } finally {
            for (Socket socket : streams) {
                socket.close();
            }
        }
        Await.until(
                "the closed streams no longer count",
                () -> us.send(session, "GET", "/api/session", "").statusCode() == 200);
    }

    @Test
    void aConnectionThatBreaksHalfwayIsNeverASuccess() throws IOException {
        JsonObject shard = JsonObject.of("name", "us", "key", lakes.createKey("us"));
        try (var link = new BreakingProxy(URI.create(us.lake().url()).getPort())) {
            json(201, main.post("/api/shards", shard.put("url", link.url()).encode()));
            byte[] file = new byte[16 << 20];
            String announced =
                    JsonObject.of("name", "large.bin", "size", file.length).encode();
            for (int limit : List.of(100_000, 8 << 20)) {
                String upload = "/api/uploads/"
                        + json(201, eu.send(ben.token(), "POST", "/api/uploads", announced))
                                .getString("id");
                link.breakRequestsAfter(limit);
                assertRetryable(send(eu.request(ben.token(), "GET", upload + "?offset=0", "")
                        .timeout(Await.GUARD)
                        .method("PATCH", BodyPublishers.ofByteArray(file))));
                link.repair();
            }
            link.breakResponsesAfter(100_000, () -> {});
            assertThrows(UncheckedIOException.class, () -> eu.send(ben.token(), "GET", "/api/openapi.yaml", ""));
        } finally {
            json(201, main.post("/api/shards", shard.put("url", us.lake().url()).encode()));
        }
    }

    @Test
    void aBrowserIsToldItsShardAndNothingIsUsedUp() {
        lakes.placeOn("eu");
        String body = JsonObject.of("token", MemberLake.code(lakes.add("Carl"))).encode();
        JsonObject elsewhere = json(
                421,
                send(us.request("", "POST", "/api/session", body)
                        .header("Origin", us.lake().url())));
        assertEquals(eu.lake().url(), elsewhere.getString("url"));
        json(
                200,
                send(eu.request("", "POST", "/api/session", body)
                        .header("Origin", eu.lake().url())));
        assertEquals(
                "origin-foreign",
                problem(
                        403,
                        send(us.request(anna.token(), "POST", "/api/rebuild", "")
                                .header("Origin", "https://other.invalid"))));
    }

    @Test
    void aShardsKeyOpensNoOrdinaryRouteAndNoRequestIsForwardedTwice() {
        JsonArray list =
                new JsonArray(us.lake().database().queryText("select document #> '{list,shards}' from shard_state"));
        String between = list.getJsonObject(1).getString("key");
        String coordinators =
                new JsonObject(eu.lake().database().queryText("select document from shard_state")).getString("joinKey");
        assertFalse(list.encode().contains(coordinators));
        for (String key : List.of(between, coordinators)) {
            for (String path : List.of("/api/points", "/api/export", "/api/accounts", "/api/shards", "/metrics")) {
                assertEquals("token-unknown", problem(401, eu.send(key, "GET", path, "")));
                assertEquals(
                        "token-missing", problem(401, send(anonymous(eu, path).header("Lake-Shard-Key", key))));
            }
            HttpRequest.Builder acting = eu.request(key, "GET", "/api/points", "")
                    .header("Lake-Shard-Key", key)
                    .header("Lake-Account", "Anna");
            assertEquals("local-key-needed", problem(403, send(acting)));
        }
        for (String route : List.of(
                "GET /accounts",
                "POST /accounts/" + anna.id() + "/invitation",
                "PUT /accounts/99",
                "POST /moves/" + anna.id() + "/offer",
                "PUT /list",
                "DELETE /list",
                "DELETE /list/")) {
            String[] parts = route.split(" ", 2);
            HttpRequest.Builder request = eu.request("", parts[0], "/api/shards/peer" + parts[1], "{}")
                    .header("Lake-Shard-Key", between);
            assertEquals("shard-key-forbidden", problem(403, send(request)), route);
        }
        assertEquals(
                "account-moving",
                problem(
                        503,
                        send(eu.request(ben.token(), "GET", "/api/session", "").header("Lake-Shard-Key", between))));
        assertEquals("owner-needed", problem(403, main.send(anna.token(), "GET", "/api/shards", "")));
        assertEquals(
                "shard-key-unknown", problem(401, main.send(anna.token(), "GET", "/api/shards/peer/accounts", "")));
    }

    @Test
    void aShardThatIsDownAffectsOnlyItsOwnAccountsAndNeverGives401() {
        String unused = addPhone(anna, "Unused");
        assertEquals(200, report(us, annasPhone).statusCode());
        lakes.stop("eu");
        try {
            for (MemberLake at : List.of(main, us)) {
                assertRetryable(report(at, annasPhone));
                assertRetryable(report(at, unused));
                assertRetryable(at.send(anna.token(), "POST", "/api/observations", "[]"));
                assertRetryable(at.send(anna.session(), "GET", "/api/points", ""));
                assertRetryable(at.signIn(anna.token()));
                assertEquals(
                        200,
                        report(at, addPhone(ben, "New at " + at.lake().url())).statusCode());
            }
            HttpRequest.Builder expired =
                    us.request("an-ended-session", "GET", "/api/session", "").header("Sec-Fetch-Site", "same-origin");
            assertEquals("token-unknown", problem(401, send(expired)));

            // Another lake at the address knows neither the shards' keys nor the accounts.
            lakes.startStandalone(
                    "empty",
                    Map.of("LAKE_PORT", "" + URI.create(eu.lake().url()).getPort()));
            assertRetryable(report(us, annasPhone));
            assertRetryable(report(us, unused));
            lakes.stop("empty");
        } finally {
            lakes.restart("eu");
        }
        assertEquals(200, report(us, unused).statusCode());
    }

    @Test
    void withoutTheCoordinatorOnlyAdministrationStops() {
        String unused = addPhone(ben, "Spare");
        lakes.stop("main");
        try {
            assertEquals(200, report(eu, unused).statusCode());
            assertEquals(200, report(eu, bensPhone).statusCode());
            assertEquals("Anna", us.identify(json(200, us.signIn(anna.token())).getString("secret")));
            assertEquals(200, send(anonymous(eu, "/health/ready")).statusCode());
        } finally {
            lakes.restart("main");
        }
    }
}
