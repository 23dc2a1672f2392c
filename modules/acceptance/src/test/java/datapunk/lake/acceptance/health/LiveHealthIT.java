package datapunk.lake.acceptance.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Health apps and scrobblers send to a real lake, before and after an export with the same data is imported. */
@Tag("integrity")
@SuppressWarnings("NullAway.Init")
class LiveHealthIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final String DAYS = "&by=day&from=2024-05-30&to=2024-06-09&zone=Europe/Berlin";
    private static final String LISTEN = """
            {'listen_type':'single','payload':[{'listened_at':1680429600,
            'track_metadata':{'track_name':'Night Train','artist_name':'Mina & The Owls'}}]}""";

    @TempDir
    private static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start() {
        lake = PackageLake.newAccount();
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void switchAccount() {
        lake.switchToNewAccount();
    }

    private static String addDevice(String app) {
        return new JsonObject(http.post("/api/live/devices", JsonObject.of("name", app, "app", app))
                        .body())
                .getString("key");
    }

    private static HttpResponse<String> get(String path, String authorization) {
        return http.send(lake.request(path).setHeader("Authorization", authorization));
    }

    private static void send(String path, String key, String body) {
        var response = http.send(lake.request(path)
                .setHeader("Authorization", "Token " + key)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
        assertEquals("{\"status\":\"ok\"}", response.body());
        assertEquals(Optional.empty(), response.headers().firstValue("Lake-Rejected"));
    }

    /** Each of three days has 1,000 steps and six hours of sleep in the end. */
    private static void sendAll() {
        String iphone = addDevice("health-auto-export");
        String android = addDevice("health-connect-webhook");
        send("/in", iphone, """
                {'data':{'metrics':[{'name':'step_count','units':'count','data':[
                {'date':'2024-06-01 10:14:00 +0200','qty':500},{'date':'2024-06-01 10:15:00 +0200','qty':500}]}]}}""");
        for (int half = 1; half <= 2; half++) {
            send("/in", iphone, """
                    {'data':{'metrics':[
                    {'name':'step_count','units':'count','data':[{'date':'2024-06-03 00:00:00 +0200','qty':%1$s}]},
                    {'name':'sleep_analysis','units':'hr','data':[
                    {'totalSleep':%2$s,'sleepStart':'2024-06-01 00:00:00 +0200','sleepEnd':'2024-06-01 0%3$s:00:00 +0200'},
                    {'totalSleep':%2$s,'sleepStart':'2024-06-03 00:00:00 +0200','sleepEnd':'2024-06-03 0%3$s:00:00 +0200'}
                    ]}]}}""".formatted(500 * half, 3 * half, 4 * half));
        }
        // The last count is that of a sync whose window begins in the evening.
        for (int steps : List.of(400, 1000, 300)) {
            send("/in", android, """
                    {'app_version':'1','sleep':[{'session_end_time':'2024-06-05T04:00:00Z','duration_seconds':21600}],
                    'steps':[{'count':%s,'start_time':'2024-06-04T22:00:00Z','end_time':'2024-06-05T%s:00:00Z'}]}
                    """.formatted(steps, steps == 400 ? 10 : 22));
        }
        String scrobbler = addDevice("listenbrainz");
        send("/1/submit-listens", scrobbler, LISTEN);
        send("/1/submit-listens", scrobbler, LISTEN);
        http.text("/api/live/devices/listenbrainz/journals");
        lake.settle();
    }

    private static String writeRecord(String type, String start, String end, String value) {
        return """
                <Record type="%s" sourceName="Watch" unit="count" startDate="2024-06-%s:00 +0200"
                 endDate="2024-06-%s:00 +0200" value="%s"/>
                """.formatted(type, start, end, value);
    }

    private static void importAll() throws IOException {
        String steps = "HKQuantityTypeIdentifierStepCount";
        String sleep = "HKCategoryTypeIdentifierSleepAnalysis";
        String core = "HKCategoryValueSleepAnalysisAsleepCore";
        String apple = "<HealthData locale=\"en_US\">" + writeRecord(steps, "01 10:14", "01 10:16", "1000")
                + writeRecord(steps, "03 10:14", "03 10:16", "1000") + writeRecord(sleep, "01 00:00", "01 03:00", core)
                + writeRecord(sleep, "01 05:00", "01 08:00", core) + writeRecord(sleep, "05 00:00", "05 06:00", core)
                + "</HealthData>";
        String fit = """
                {"Data Source":"derived:com.google.step_count.delta:com.google.android.gms:merge_step_deltas",
                "Data Points":[{"fitValue":[{"value":{"intVal":700}}],"dataTypeName":"com.google.step_count.delta",
                "startTimeNanos":1717581600000000000,"endTimeNanos":1717582200000000000}]}""";
        http.upload(Stream.of(
                        Files.writeString(folder.resolve("export.xml"), apple),
                        Files.writeString(folder.resolve("fit.json"), fit),
                        SAMPLES.resolve("lastfm-csv.csv"),
                        SAMPLES.resolve("listenbrainz.lines.json"),
                        SAMPLES.resolve("spotify.short.json"))
                .map(LakeHttp.Upload::new)
                .toArray(LakeHttp.Upload[]::new));
        lake.settle();
    }

    private static List<Integer> readDays(String kind) {
        return http
                .json("/api/vitals/series?kind=" + kind + DAYS)
                .getJsonArray("series")
                .getJsonObject(0)
                .getJsonArray("points")
                .stream()
                .map(point -> ((JsonObject) point).getInteger("value"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stepsNightsAndPlaysCountOnceInEitherOrder(boolean isLiveFirst) throws IOException {
        if (isLiveFirst) {
            sendAll();
            importAll();
        } else {
            importAll();
            sendAll();
        }

        JsonObject series = http.json("/api/series?kind=steps" + DAYS);
        assertEquals(4, series.getJsonArray("sources").size());
        assertEquals(
                List.of(1000, 1000, 1000),
                series.getJsonArray("all").stream()
                        .map(row -> ((JsonArray) row).getInteger(2))
                        .toList());
        assertEquals(List.of(1000, 1000, 1000), readDays("steps"));
        assertEquals(List.of(21600, 21600, 21600), readDays("sleep"));
        assertEquals(
                3000,
                http.json("/api/answers?operation=total&subject=steps&zone=Europe/Berlin")
                        .getJsonObject("answer")
                        .getInteger("value"));
        assertEquals(3, http.json("/api/listening").getInteger("plays"));
    }

    @Test
    void onlyAKeyForTheirKindFindsTheRecords() {
        sendAll();
        var created = http.post("/api/keys", JsonObject.of("name", "Map", "kinds", List.of("places", "devices")));
        String key = "Bearer " + new JsonObject(created.body()).getString("key");

        for (String search : List.of("/api/search?q=Owls", "/api/search?q=Asleep")) {
            Await.until("it is indexed", () -> http.json(search).getInteger("total") > 0);
            assertEquals(0, new JsonObject(get(search, key).body()).getInteger("total"));
        }
        assertEquals(403, get("/api/answers?operation=total&subject=steps", key).statusCode());
    }

    @Test
    void aLiveLinkDoesNotShowTheRouteOfAWorkout() {
        var share = new JsonObject(
                http.post("/api/shares", JsonObject.of("live", true)).body());
        send("/in", addDevice("health-auto-export"), """
                {'data':{'workouts':[{'name':'Run','start':%1$s,'route':[{'lat':1,'lon':2,'timestamp':%1$s}]}]}}
                """.formatted(System.currentTimeMillis()));
        http.text("/api/live/devices/health-auto-export/journals");

        var shared = new JsonObject(
                get("/api/shared", "Bearer " + share.getString("token")).body());
        assertEquals("live", shared.getString("kind"));
        assertNull(shared.getValue("position"));
    }

    @Test
    void aScrobblerCanCheckItsKeyButReadsNothing() {
        String key = addDevice("listenbrainz");

        assertEquals(
                true, new JsonObject(get("/1/validate-token", "Token " + key).body()).getBoolean("valid"));
        assertEquals(
                false, new JsonObject(get("/1/validate-token", "Token wrong").body()).getBoolean("valid"));
        assertEquals(401, get("/api/listening", "Bearer " + key).statusCode());
        String listens = "/1/user/robin/listens?count=100&min_ts=1760464800";
        var payload = new JsonObject(get(listens, "Token " + key).body()).getJsonObject("payload");
        assertEquals(0, payload.getInteger("count"));
        assertEquals(0, payload.getJsonArray("listens").size());
        assertEquals(401, get(listens, "Token wrong").statusCode());
        assertEquals(404, get("/1/user/robin/playing-now", "Token " + key).statusCode());
        assertEquals(
                400,
                http.post("/api/live/devices", JsonObject.of("name", "Ben", "app", "listenbrainz", "own", false))
                        .statusCode());
    }
}
