package datapunk.lake.acceptance.phones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.formats.live.SecretBox;
import datapunk.lake.testkit.Await;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each protocol over a socket into one lake: what is stored, and what the app is told. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("integrity")
@Tag("smoke")
class ReceiversIT {
    private static final String POINT =
            "{\"_type\":\"location\",\"tst\":1717243200,\"lat\":55.6761,\"lon\":12.5683,\"vel\":36,\"topic\":\"owntracks/a/b\"}";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private LakeUnderTest lake;

    private record Phone(String id, String key) {}

    @BeforeAll
    void start(@TempDir Path data) {
        lake = LakeUnderTest.fresh(data);
    }

    @AfterAll
    void stop() {
        http.close();
        lake.close();
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String method, String body) {
        return http.sendAsync(
                        request.method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private HttpResponse<String> send(Phone phone, String method, String path, String body) {
        var request = HttpRequest.newBuilder(
                lake.request(path.replace("KEY", phone.key)).build().uri());
        boolean named = path.contains("KEY") || body.contains("KEY");
        return send(
                named ? request : request.header("Authorization", "Bearer " + phone.key),
                method,
                body.replace("KEY", phone.key));
    }

    private JsonObject ask(String method, String path, JsonObject body) {
        HttpResponse<String> answer =
                send(lake.request("/api/live/" + path), method, body.isEmpty() ? "" : body.encode());
        assertEquals(2, answer.statusCode() / 100, answer.body());
        return new JsonObject(answer.body());
    }

    private Phone add(String name, JsonObject profile) {
        JsonObject added = ask("POST", "devices", profile.put("name", name));
        return new Phone(added.getJsonObject("device").getString("id"), added.getString("key"));
    }

    /** Asking for journals waits until all that was acknowledged is in the days. */
    private long counted(String device, String count) {
        return ask("GET", "devices/" + device + "/journals", JsonObject.of()).getJsonArray("journals").stream()
                .mapToLong(journal ->
                        ((JsonObject) journal).getJsonObject("counts").getLong(count))
                .sum();
    }

    private String stored(String device) {
        counted(device, "read");
        return lake.database().queryText("""
                select concat_ws(' ',
                  (select string_agg(concat_ws(' ',
                     case when time > '2025-01-01' then 'now' else to_char(time at time zone 'UTC', 'MM-DD HH24:MI:SS') end,
                     lat::float, lon::float, '±' || accuracy_m::float, altitude_m::float || 'm', speed_m_s::float || 'm/s',
                     course_deg::float || '°', method, attributes), '; ' order by time) from fix where feed = 'live.ID'),
                  (select string_agg(kind || '=' || value, ' ' order by kind) from measurement where feed = 'live.ID'))
                """.replace("ID", device));
    }

    static List<String[]> requests() throws IOException {
        try (InputStream in = Objects.requireNonNull(ReceiversIT.class.getResourceAsStream("requests.txt"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
                    .skip(1)
                    .map(block -> block.strip().split("\n", 2))
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("requests")
    void anAppGetsItsAnswerAndItsPointIsStoredOnce(String title, String exchange) {
        Phone phone = add(title, JsonObject.of("app", title.substring(0, title.indexOf(':')), "forwards", false));
        List<String> lines = exchange.lines().toList();
        String[] request = lines.getFirst().split(" ", 2);
        String body = String.join("", lines.subList(1, lines.size() - 2)).replace("~", "\r\n");
        boolean timed = !lines.getLast().startsWith("= now");
        for (int i = 0; i < (timed ? 2 : 1); i++) {
            HttpResponse<String> answer = send(phone, request[0], request[1], body);
            assertEquals(lines.get(lines.size() - 2), ("< " + answer.statusCode() + " " + answer.body()).strip());
            assertEquals(Optional.empty(), answer.headers().firstValue("Lake-Rejected"));
        }
        assertEquals(lines.getLast(), "= " + stored(phone.id));
    }

    @Test
    void anAppOfDawarichKeepsItsKey() {
        Phone phone = add("Moved", JsonObject.of("key", "5f".repeat(16)));
        assertEquals(
                List.of("Hey, I'm alive and authenticated!", "Hey, I'm alive!"),
                Stream.of(phone, new Phone("", "wrong"))
                        .map(each -> send(each, "GET", "/api/v1/health", "")
                                .headers()
                                .firstValue("X-Dawarich-Response")
                                .orElse(""))
                        .toList());
        assertEquals(
                "[]",
                send(phone, "POST", "/api/v1/owntracks/points?api_key=KEY", POINT)
                        .body());
        assertEquals(200, send(phone, "POST", "/api/observations", POINT).statusCode());
        assertEquals(1, counted(phone.id, "duplicate"));
    }

    @Test
    void dawarichsIntegrationForHomeAssistantGetsEmptyStatistics() {
        Phone phone = add("Home", JsonObject.of("app", "dawarich"));
        var statistics = new JsonObject(send(phone, "GET", "/api/v1/stats", "").body());
        assertEquals(
                Set.of(
                        "totalDistanceKm",
                        "totalPointsTracked",
                        "totalReverseGeocodedPoints",
                        "totalCountriesVisited",
                        "totalCitiesVisited",
                        "yearlyStats"),
                statistics.fieldNames());
        assertEquals(
                401, send(new Phone("", "wrong"), "GET", "/api/v1/stats", "").statusCode());
    }

    @Test
    void dawarichsCommunityAppSignsInButReadsNothing() {
        Phone phone = add("Community", JsonObject.of("app", "dawarich"));
        var user = new JsonObject(send(phone, "GET", "/api/v1/users/me", "").body());

        assertEquals(1, user.getJsonObject("user").getInteger("id"));
        assertEquals(
                Optional.of("1.10.1"),
                send(phone, "HEAD", "/api/v1/health", "").headers().firstValue("X-Dawarich-Version"));
        assertEquals(
                401, send(new Phone("", "wrong"), "GET", "/api/v1/users/me", "").statusCode());
        assertEquals(405, send(phone, "GET", "/api/v1/points", "").statusCode());
    }

    @Test
    void reittisProfileForGpsLoggerSendsAFileWithABareKey() {
        Phone phone = add("Reitti", JsonObject.of("key", "0b9f6c1e-52d4-4b7a-9a53-7c1e09aa41f0"));
        var request = HttpRequest.newBuilder(
                        lake.request("/api/v2/gpslogger/file").build().uri())
                .header("Authorization", phone.key);
        String body = """
                --b
                Content-Disposition: form-data; name="file"; filename="20240601.gpx"

                <gpx version="1.0"><trk><trkseg><trkpt lat="1" lon="2"><time>2024-06-01T12:00:00Z</time></trkpt>
                </trkseg></trk></gpx>
                --b--
                """;

        assertEquals(200, send(request, "POST", body.replace("\n", "\r\n")).statusCode());
        assertEquals("06-01 12:00:00 1 2", stored(phone.id));
    }

    @Test
    void overlandIsKnownByItsKeyWithoutBase64() {
        Phone phone = add("Mode Owntracks", JsonObject.of("app", "other"));
        var request = HttpRequest.newBuilder(lake.request("/in").build().uri())
                .header("Authorization", "Basic " + phone.key + ":");
        String body = "{\"_type\":\"location\",\"tst\":738936000,\"lat\":1,\"lon\":2}";
        assertEquals("{\"result\":\"ok\"}", send(request, "POST", body).body());
        assertEquals("06-01 12:00:00 1 2", stored(phone.id));
    }

    @Test
    void onlyFriendsSeeEachOtherAndASecretCoversTheAnswerToo() {
        Phone ben = add("Ben", JsonObject.of("friends", true));
        Phone stranger = add("Stranger", JsonObject.of());
        Stream.of(ben, stranger).forEach(phone -> send(phone, "POST", "/in", POINT));
        assertEquals(stored(ben.id), stored(stranger.id));
        Phone anna = add("Anna", JsonObject.of("friends", true, "secret", "blue heron"));
        var box = new SecretBox("blue heron");
        String boxed = JsonObject.of("_type", "encrypted", "data", box.seal(POINT.getBytes(StandardCharsets.UTF_8)))
                .encode();

        var answer = new JsonObject(Await.value(
                "Ben is among the friends",
                () -> Optional.of(send(anna, "POST", "/in", boxed).body()).filter(body -> !body.equals("[]"))));

        assertEquals(
                new JsonArray("""
                [{"_type":"card","tid":"be","topic":"owntracks/lake/ben","name":"Ben"},
                 {"_type":"location","tid":"be","topic":"owntracks/lake/ben","tst":1717243200,"lat":55.6761,"lon":12.5683,"vel":36}]
                """),
                new JsonArray(Buffer.buffer(box.open(answer.getString("data")).orElseThrow())));
        assertEquals(stored(ben.id), stored(anna.id));
        assertEquals("[]", send(anna, "POST", "/in", POINT).body());
        assertEquals("[]", send(stranger, "POST", "/in", POINT).body());
    }

    @Test
    void aPushGetsAVerdictForEachRecordAndCountsOnce() {
        String records = """
                {"time":"2024-06-01T12:00:00Z","lat":55.6761,"lon":12.5683,"attributes":{"trip":7}}
                {"time":"2999-06-01T12:00:00Z","lat":55.6761,"lon":12.5683}
                {"time":1717243200,"kind":"heart_rate","value":62}
                """;
        var request = lake.request("/api/observations").header("Idempotency-Key", "run-1");
        var expected = new JsonObject("""
                {"kept":2,"rejected":1,"replayed":false,"verdicts":[{"status":"kept"},
                 {"status":"rejected","index":1,"reason":"time-in-future","field":"time"},{"status":"kept"}]}
                """);
        assertEquals(expected, new JsonObject(send(request, "POST", records).body()));
        assertEquals(
                expected.put("replayed", true),
                new JsonObject(send(request, "POST", records).body()));
        assertEquals(422, send(request, "POST", POINT).statusCode());
        assertEquals(3, counted("push-api", "read"));
        assertEquals("06-01 12:00:00 55.6761 12.5683 {\"trip\": 7} heart_rate=62", stored("push-api"));
    }

    @Test
    void whatAWebhookSentBeforeItHadAMappingIsReadWithTheSuggestedOne() {
        String example =
                "{\"received_at\":\"2024-06-01T12:00:00Z\",\"uplink\":{\"Latitude\":55.6761,\"Longitude\":12.5683,\"temp\":21.5}}";
        Phone collar = add("Collar", JsonObject.of("app", "webhook"));
        assertEquals(
                Optional.of("1; first=protocol-unknown"),
                send(collar, "POST", "/in/KEY", example).headers().firstValue("Lake-Rejected"));

        JsonObject preview = ask("POST", "mappings/preview", JsonObject.of("example", example));
        ask("PATCH", "devices/" + collar.id, JsonObject.of("mapping", preview.getJsonObject("mapping")));
        ask("POST", "devices/" + collar.id + "/reread", JsonObject.of());

        assertEquals(
                JsonObject.of("kind", "position", "time", "2024-06-01T12:00:00Z", "lat", 55.6761, "lon", 12.5683),
                preview.getJsonArray("records").getJsonObject(0));
        assertEquals("06-01 12:00:00 55.6761 12.5683 temperature=21.5", stored(collar.id));
    }

    @Test
    void noKeyReachesTheLogOrTheDatabase() {
        var log = new ByteArrayOutputStream();
        var handler = new StreamHandler(log, new SimpleFormatter());
        Logger.getLogger("").addHandler(handler);
        Phone phone = add("Careless", JsonObject.of());
        try {
            assertEquals(
                    200,
                    send(phone, "POST", "/in/KEY?token=KEY&note=KEY", "lat=nowhere&api_key=" + phone.key)
                            .statusCode());
            assertEquals(
                    200,
                    send(phone, "POST", "/in", "{\"broken\0\":\"" + phone.key).statusCode());
            assertEquals(
                    200, send(phone, "GET", "/in?id=KEY&lat=1&lon=2&a=%00", "").statusCode());
            assertEquals(405, send(phone, "DELETE", "/in/KEY", "").statusCode());
            assertEquals(404, send(phone, "GET", "/typo/KEY", "").statusCode());
            assertEquals(2, counted(phone.id, "rejected"));
        } finally {
            Logger.getLogger("").removeHandler(handler);
            handler.close();
        }
        String all = log.toString(StandardCharsets.UTF_8) + lake.database().queryText("""
                select string_agg(query_to_xml(format('select whole::text from %s whole', relid::regclass), false, true, '')::text, '')
                from pg_stat_user_tables where relname <> 'spatial_ref_sys' and schemaname not like 'pg_temp%'
                """);
        Predicate<String> isThere = text ->
                all.contains(text) || all.contains(HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
        assertTrue(isThere.test("lat=nowhere"));
        assertFalse(isThere.test(phone.key));
    }
}
