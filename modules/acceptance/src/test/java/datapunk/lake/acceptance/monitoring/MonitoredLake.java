package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.ServingLake;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A server process that has imported, received, searched and failed, all with data that is easy to recognise. */
final class MonitoredLake implements AutoCloseable {
    static final String TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
    static final String PARENT_ID = "00f067aa0ba902b7";

    private static final String WORD = "Xanthippe";
    private static final String WRONG_KEY = "wrong0key0that0nobody0has";
    private static final String MAIL = "From a@x.org Fri Mar  1 18:30:05 2024\nFrom: a@x.org\nMessage-ID: <1@x>\n"
            + "Date: Fri, 1 Mar 2024 18:30:05 +0000\nSubject: " + WORD + "\n\nQuokka\n";
    private static final String POSITION =
            "{\"_type\":\"location\",\"lat\":52.51637,\"lon\":13.37769,\"tst\":1700000000}";
    private static final String TRACK =
            "time,lat,lon\n2024-03-01T10:00:00Z,52.51637,13.37769\nQuokka,52.51637,13.37769\n";

    final TestDatabase database = LakeUnderTest.newDatabase();
    final LakeProgram program;
    final ServingLake lake;
    final String importId;
    private final HttpClient http = HttpClient.newHttpClient();
    private final String deviceKey;

    MonitoredLake(Path folder, Map<String, String> variables) throws SQLException {
        program = new LakeProgram(folder.resolve("data"), database.url())
                .withVariable("LAKE_REDIS_URL", TestServers.redisUrl());
        variables.forEach(program::withVariable);
        lake = program.up();
        importId = lake.client()
                .startImport(List.of(
                        Takeout.file(folder.resolve("a.mbox"), MAIL),
                        Takeout.file(folder.resolve("b.csv"), TRACK),
                        Takeout.file(folder.resolve("several-batches.json"), Takeout.records(0, 2500))));
        LakeUnderTest.awaitEnd(lake.client(), importId);
        deviceKey = new JsonObject(send("POST", "/api/live/devices", "{\"name\":\"Phone\",\"app\":\"owntracks\"}")
                        .body())
                .getString("key");
        assertEquals(200, send("POST", "/in/" + deviceKey, POSITION).statusCode());
        send("POST", "/in/" + deviceKey, "{\"lat\":52.51637,Quokka");
        send("POST", "/in/" + WRONG_KEY + "?lat=52.51637", POSITION);
        send(WORD, "/api/" + WORD, "");
        assertEquals(200, send("GET", "/api/search?q=" + WORD, "").statusCode());
        send("GET", "/api/nearest?lat=52.51637&lon=13.37769", "");
        var traced = request("/api/tiles/14/8800/5373.mvt")
                .header("traceparent", "00-" + TRACE_ID + "-" + PARENT_ID + "-01")
                .header("tracestate", "a=" + WORD);
        assertEquals(200, send(traced).statusCode());
        failInsideTheDatabase();
    }

    /** PostgreSQL quotes the text that it cannot convert. */
    private void failInsideTheDatabase() throws SQLException {
        execute("""
                create function refuse() returns trigger language plpgsql as 'begin perform new::text::integer; end';
                create trigger refuse before insert on correction for each row execute function refuse()""");
        String note =
                "{\"corrections\":[{\"kind\":\"set-note\",\"subject\":\"day\",\"date\":\"2024-03-01\",\"text\":\"Quokka\"}]}";
        assertEquals(500, send("POST", "/api/corrections", note).statusCode());
        execute("drop function refuse cascade");
    }

    void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** The keys, coordinates, search terms and message text that the text contains. */
    List<String> privateDataIn(String text) {
        return Stream.of(
                        deviceKey,
                        WRONG_KEY,
                        lake.runningProcess().key(),
                        WORD,
                        "Quokka",
                        "52.516",
                        "13.377",
                        "5251637",
                        "8800/5373")
                .filter(text::contains)
                .toList();
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(lake.runningProcess().url().resolve(path))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + lake.runningProcess().key());
    }

    HttpResponse<String> send(String method, String path, String body) {
        var request = path.startsWith("/in/")
                ? HttpRequest.newBuilder(lake.runningProcess().url().resolve(path))
                : request(path);
        return send(request.method(method, BodyPublishers.ofString(body)));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    String get(String path) {
        HttpResponse<String> response = send("GET", path, "");
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }

    @Override
    public void close() {
        http.close();
        lake.close();
        program.close();
    }
}
