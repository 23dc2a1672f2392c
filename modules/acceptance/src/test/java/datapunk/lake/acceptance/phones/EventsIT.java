package datapunk.lake.acceptance.phones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a phone to subscribers and webhooks, over real sockets, with two lakes on one database. */
@Tag("integrity")
class EventsIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String OTHER_TOKEN = "the-token-of-somebody-else";
    private static final long NOON = Instant.parse("2024-03-04T12:00:00Z").getEpochSecond();

    private static LakeUnderTest lake;
    private static LakeUnderTest second;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        lake = LakeUnderTest.fresh(folder.resolve("one"));
        second = LakeUnderTest.over(lake.database(), folder.resolve("two"));
    }

    @AfterAll
    static void stop() {
        HTTP.shutdownNow();
        second.close();
        lake.close();
    }

    private static JsonObject send(int status, HttpRequest.Builder request) {
        var answer = HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
        assertEquals(status, answer.statusCode(), answer.body());
        return answer.body().startsWith("{") ? new JsonObject(answer.body()) : new JsonObject();
    }

    private static HttpRequest.Builder post(String path, JsonObject body) {
        return lake.request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.encode()));
    }

    private static HttpRequest.Builder with(String token, HttpRequest.Builder request) {
        return request.setHeader("Authorization", "Bearer " + token);
    }

    /** Adds a device. @return its key */
    private static String device(String name) {
        return send(201, post("/api/live/devices", JsonObject.of("name", name, "app", "owntracks")))
                .getString("key");
    }

    private static void move(String key, int minute, double lon) {
        send(
                200,
                with(
                        key,
                        post(
                                "/in",
                                JsonObject.of(
                                        "_type",
                                        "location",
                                        "tst",
                                        NOON + 60L * minute,
                                        "lon",
                                        lon,
                                        "lat",
                                        52.52,
                                        "acc",
                                        8,
                                        "batt",
                                        80))));
    }

    /** The messages of a connection, and one of the type {@code closed} at its end. */
    private static final class Inbox implements WebSocket.Listener {
        private final Queue<JsonObject> messages = new ConcurrentLinkedQueue<>();
        private final StringBuilder frame = new StringBuilder();

        static Inbox stream(HttpRequest.Builder request) {
            var inbox = new Inbox();
            var answer = HTTP.sendAsync(
                            request.header("Accept-Encoding", "gzip").build(), BodyHandlers.ofInputStream())
                    .join();
            assertEquals(Optional.of("text/event-stream"), answer.headers().firstValue("Content-Type"));
            Thread.startVirtualThread(() -> {
                try (var lines = new Scanner(answer.body(), StandardCharsets.UTF_8)) {
                    lines.findAll("id: (\\d+)\nevent: (\\w+)\ndata: (\\{\"type\":\"\\2\",\"id\":\\1.*)\n\n")
                            .forEach(event -> inbox.messages.add(new JsonObject(event.group(3))));
                }
                inbox.messages.add(JsonObject.of("type", "closed"));
            });
            return inbox;
        }

        static Inbox socket(HttpRequest.Builder builder) {
            var inbox = new Inbox();
            HttpRequest request = builder.build();
            HTTP.newWebSocketBuilder()
                    .header(
                            "Authorization",
                            request.headers().firstValue("Authorization").orElseThrow())
                    .buildAsync(URI.create(request.uri().toString().replaceFirst("http", "ws")), inbox)
                    .join();
            return inbox;
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            frame.append(text);
            if (last) {
                messages.add(new JsonObject(frame.toString()));
                frame.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, text, last);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            messages.add(JsonObject.of("type", "closed"));
            return WebSocket.Listener.super.onClose(socket, status, reason);
        }

        Inbox greeted() {
            next("hello");
            return this;
        }

        JsonObject next(String type) {
            JsonObject message = Await.value(
                    "a message has come",
                    () -> Optional.ofNullable(messages.poll())
                            .filter(m -> !Set.of("heartbeat", "changed").contains(m.getString("type"))));
            assertEquals(type, message.getString("type"), message::encode);
            return message;
        }
    }

    @Test
    void positionsReachPagesAndSubscribersAndAreResumedAtAnotherProcess() {
        String key = device("Pixel");
        String path = "/api/events?device=pixel&bbox=13,52,14,53";
        Inbox stream = Inbox.stream(lake.request(path)).greeted();
        Inbox socket = Inbox.socket(second.request(path)).greeted();
        Inbox page = Inbox.socket(lake.request("/ws")).greeted();
        move(key, 0, 13.405);

        JsonObject first = stream.next("position");
        assertEquals("""
                {"type":"position","id":%d,"device":"pixel","name":"Pixel","own":true,"time":"2024-03-04T12:00:00Z",\
                "lon":13.405,"lat":52.52,"accuracy":8.0,"battery":80.0,"town":"Berlin","country":"Germany",\
                "countryCode":"DE","timeZone":"Europe/Berlin"}""".formatted(first.getLong("id")), first.encode());
        assertEquals(first, socket.next("position"));
        assertEquals(first, page.next("position"));
        assertEquals(
                JsonArray.of("2024-03-04"),
                Inbox.stream(lake.request("/api/events?after=" + first.getLong("id")))
                        .greeted()
                        .next("days")
                        .getJsonArray("days"));

        move(device("Bicycle"), 1, 13.1);
        move(key, -5, 13.2);
        move(key, 2, 15);
        move(key, 3, 13.3);
        assertEquals(13.3, stream.next("position").getDouble("lon"));
        Inbox resumed =
                Inbox.stream(second.request(path + "&after=0").header("Last-Event-ID", "" + first.getLong("id")));
        assertEquals(13.3, resumed.greeted().next("position").getDouble("lon"));
        Inbox.socket(lake.request(path + "&after=1")).greeted().next("gap");
        send(401, with(key, lake.request(path)));

        String journals = "/api/live/devices/pixel/journals";
        send(200, lake.request(journals))
                .getJsonArray("journals")
                .forEach(journal -> send(
                        200,
                        lake.request(journals + "/" + ((JsonObject) journal).getString("day"))
                                .DELETE()));
        send(200, lake.request("/api/live/devices/bicycle?forget=true").DELETE());
        assertEquals(
                0,
                DatabaseContent.number(
                        lake.database(), "select count(*) from event where device in ('pixel', 'bicycle')"));
    }

    @Test
    void anotherAccountLearnsNothingAndItsSubscriptionsEndWithItsToken(@TempDir Path folder) throws IOException {
        lake.database()
                .queryText("insert into account values (2, 'else', '"
                        + new Sha256().add(OTHER_TOKEN).hex() + "') returning 1");
        Inbox stream = Inbox.stream(with(OTHER_TOKEN, lake.request("/api/events?after=0")))
                .greeted();
        Inbox socket =
                Inbox.socket(with(OTHER_TOKEN, lake.request("/api/events"))).greeted();
        Inbox own = Inbox.stream(lake.request("/api/events?type=import")).greeted();
        JsonObject ledger = lake.load(Takeout.file(
                folder.resolve("a.json"),
                Takeout.records(Takeout.location(525_000_000, 134_000_000, 5, "2019-03-04T05:06:07Z"))));
        assertEquals(ledger.getString("id"), own.next("import").getString("import"));

        JsonObject atHome = JsonObject.of("url", "http://127.0.0.1:9");
        String hook =
                "/api/webhooks/" + send(201, post("/api/webhooks", atHome)).getString("id");
        send(403, with(OTHER_TOKEN, post("/api/webhooks", atHome)));
        send(404, with(OTHER_TOKEN, post(hook + "/test", atHome)));
        send(404, with(OTHER_TOKEN, lake.request(hook).DELETE()));
        assertEquals(
                JsonArray.of(),
                send(200, with(OTHER_TOKEN, lake.request("/api/webhooks"))).getJsonArray("webhooks"));
        send(204, lake.request(hook).DELETE());

        lake.database().queryText("update account set token_hash = '' where shard_key = 2 returning 1");
        stream.next("closed");
        socket.next("closed");
    }

    @Test
    void aWebhookThatWasDownGetsEverythingInOrderFromOneProcess() throws IOException {
        var up = new AtomicBoolean();
        List<Double> taken = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                var event =
                        new JsonObject(Buffer.buffer(exchange.getRequestBody().readAllBytes()));
                if (event.getString("type").equals("test")) {
                    up.set(true);
                } else if (up.get()) {
                    taken.add(event.getDouble("lon"));
                }
                exchange.sendResponseHeaders(up.get() ? 200 : 503, -1);
            }
        });
        receiver.start();
        try {
            String key = device("Car");
            String url = "http://me:hidden@127.0.0.1:" + receiver.getAddress().getPort();
            send(400, post("/api/webhooks", JsonObject.of("url", url, "devices", "car")));
            JsonObject added = send(201, post("/api/webhooks", JsonObject.of("url", url, "device", List.of("car"))));
            IntStream.range(1, 5).forEach(n -> move(key, n, n));

            Await.until("an attempt has failed", () -> webhook().getInteger("failures") > 0);
            assertEquals(503, webhook().getJsonObject("last").getInteger("status"));
            assertFalse(Stream.of("hidden", added.getString("secret"))
                    .anyMatch(webhook().encode()::contains));
            send(200, post("/api/webhooks/" + added.getString("id") + "/test", new JsonObject()));
            Await.until("all is delivered", () -> webhook().getLong("delivered") >= 4);

            assertEquals(List.of(1.0, 2.0, 3.0, 4.0), taken);
            assertEquals(0, webhook().getInteger("failures"));
            send(204, lake.request("/api/webhooks/" + added.getString("id")).DELETE());
        } finally {
            receiver.stop(0);
        }
    }

    private static JsonObject webhook() {
        return send(200, second.request("/api/webhooks"))
                .getJsonArray("webhooks")
                .getJsonObject(0);
    }
}
