package datapunk.lake.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.ReplicatedPostgres;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running lake whose PostgreSQL loses its synchronous standby, or is replaced by it. */
@Tag("integrity")
class ReplicationIT {
    private static final long NOON = 1_709_553_600;

    @TempDir
    Path folder;

    private ReplicatedPostgres postgres;
    private LakeUnderTest lake;
    private LakeHttp http;
    private String device;

    @BeforeEach
    void start() throws IOException {
        postgres = new ReplicatedPostgres(folder);
        postgres.execute("create extension postgis");
        lake = LakeUnderTest.with(postgres.database(), TestServers.redisUrl(), folder.resolve("data"));
        http = new LakeHttp(lake);
        device = created("/api/live/devices", JsonObject.of("name", "Phone", "app", "owntracks"))
                .getString("key");
        assertEquals(200, send(0).statusCode());
        assertEquals(1, points());
    }

    @AfterEach
    void stop() {
        try (var _ = postgres) {
            lake.close();
        }
    }

    private JsonObject created(String path, JsonObject body) {
        HttpResponse<String> response = http.post(path, body);
        assertEquals(201, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    private HttpResponse<String> send(int minute) {
        return http.post(
                "/in/" + device,
                JsonObject.of("_type", "location", "tst", NOON + 60L * minute, "lon", 13.4, "lat", 52.5));
    }

    /** The number of points in the first answer that is not marked as stale. */
    private long points() {
        return Await.value(
                "the lake has a current answer",
                () -> Optional.of(http.send(lake.request("/api/summary")))
                        .filter(response ->
                                response.headers().firstValue("ETag").isPresent())
                        .map(response -> new JsonObject(response.body()).getLong("fixes")));
    }

    private HttpRequest.Builder delete(String path) {
        return lake.request(path).DELETE();
    }

    private static void assertRefused(HttpResponse<String> response) {
        assertEquals(503, response.statusCode(), () -> response.uri() + ": " + response.body());
        assertTrue(response.headers().firstValue("Retry-After").isPresent());
    }

    private void awaitDatabase(String status) {
        Await.until(
                "the database is " + status,
                () -> http.json("/api/health").getJsonArray("parts").stream()
                        .map(JsonObject.class::cast)
                        .anyMatch(part -> part.getString("name").equals("postgres")
                                && part.getString("status").equals(status)));
    }

    private Path mail(String word) throws IOException {
        return Files.writeString(
                folder.resolve(word + ".eml"),
                "From: ann@example.org\nDate: Fri, 1 May 2020 09:00:00 +0000\nMessage-ID: <%s@example.org>\nSubject: %<s\n\nText\n"
                        .formatted(word));
    }

    private long found(String word) {
        return http.json("/api/search?q=" + word).getLong("total");
    }

    /** An id that changes when the search index is rebuilt. */
    private String indexBuild() throws IOException {
        try (var accounts = Files.list(folder.resolve("data/search"));
                var directory = FSDirectory.open(accounts.findAny().orElseThrow())) {
            return String.valueOf(
                    SegmentInfos.readLatestCommit(directory).getUserData().get("build"));
        }
    }

    private long lastEvent() {
        return Long.parseLong(postgres.execute("select event_id(l, last) from event_log l"));
    }

    @Test
    void aCancelledCommitIsNotAcknowledgedAndADiscardedOneIsNotServed() throws IOException {
        assertCancelledCommitIsNeverAcknowledged();
        assertNothingServesWhatAFailoverDiscarded();
    }

    private void assertNothingServesWhatAFailoverDiscarded() throws IOException {
        lake.load(mail("tulips"));
        postgres.stopStandby();
        postgres.execute("alter system reset synchronous_standby_names");
        postgres.execute("select pg_reload_conf()");
        lake.load(mail("quokka"));
        assertEquals(200, send(2).statusCode());
        assertEquals(3, points());
        Await.until("it is indexed", () -> found("quokka") == 1);
        String tag = http.send(lake.request("/api/summary"))
                .headers()
                .firstValue("ETag")
                .orElseThrow();
        long discardedEvent = lastEvent();

        postgres.failOver();

        Await.until("a point is accepted", () -> send(3).statusCode() == 200);
        assertEquals(200, send(4).statusCode());
        assertEquals(4, points());
        assertEquals(
                200,
                http.send(lake.request("/api/summary").header("If-None-Match", tag))
                        .statusCode());
        Await.until("the index is rebuilt", () -> found("tulips") == 1);
        assertEquals(0, found("quokka"));
        assertEquals(
                "t",
                postgres.execute("select event_id(l, event_number(l, " + discardedEvent + ") + 1) > " + discardedEvent
                        + " from event_log l"));
    }

    @Test
    @Tag("slow")
    void aNewProcessFindsNoDiscardedAnswerInRedisWhenAsManyCommitsHaveFollowed() throws IOException {
        postgres.stopStandby();
        postgres.execute("alter system reset synchronous_standby_names");
        postgres.execute("select pg_reload_conf()");
        send(1);
        assertEquals(2, points());
        String discarded = http.json("/api/summary").getString("last");
        long generation = Long.parseLong(postgres.execute("select gen from generation"));
        lake.close();

        postgres.failOver();

        lake = LakeUnderTest.with(postgres.database(), TestServers.redisUrl(), folder.resolve("data"));
        http = new LakeHttp(lake);
        assertTrue(Long.parseLong(postgres.execute("select gen from generation")) > generation);
        send(2);
        assertEquals(2, points());
        assertNotEquals(discarded, http.json("/api/summary").getString("last"));
    }

    @Test
    @Tag("slow")
    void aFailoverThatLostNothingKeepsTheIndexAndTheKeys() throws IOException {
        lake.load(mail("tulips"));
        Await.until("it is indexed", () -> found("tulips") == 1);
        String build = indexBuild();
        String key = created("/api/keys", JsonObject.of("name", "Reader", "kinds", List.of("places")))
                .getString("key");
        postgres.stopStandby();

        postgres.replacePrimary();
        assertRefused(send(1));
        assertRefused(http.send(lake.request("/api/imports")));
        postgres.promote();

        Await.until("a point is accepted", () -> send(1).statusCode() == 200);
        lake.load(mail("roses"));
        Await.until("it is indexed", () -> found("roses") == 1);
        assertEquals(build, indexBuild());
        assertEquals(
                200,
                http.send(lake.request("/api/search?q=tulips").setHeader("Authorization", "Bearer " + key))
                        .statusCode());
    }

    @Test
    @Tag("slow")
    void theLakeStopsWhileCommitsWait() {
        postgres.stopStandby();
        assertRefused(send(1));

        lake.close();

        assertEquals(
                "0",
                postgres.execute(
                        "select count(*)" + ReplicatedPostgres.WAITING + " and application_name = 'lake-tail'"));
    }

    private void assertCancelledCommitIsNeverAcknowledged() {
        postgres.stopStandby();
        var sending = CompletableFuture.supplyAsync(() -> send(1));
        while (!sending.isDone()) {
            postgres.execute("select pg_cancel_backend(pid)" + ReplicatedPostgres.WAITING);
        }
        assertRefused(sending.join());
        assertRefused(send(1));

        postgres.startStandby();

        Await.until("the point is accepted", () -> send(1).statusCode() == 200);
        assertEquals(2, points());
    }

    @Test
    @Tag("slow")
    void withoutAQuorumWritesAreRefusedReadsContinueAndImportsWait() throws IOException {
        String done = lake.load(mail("tulips")).getString("id");
        JsonObject key = created("/api/keys", JsonObject.of("name", "Reader", "kinds", List.of("places")));
        Path takeout = Takeout.zip(folder.resolve("takeout.zip"), "Takeout/Records.json", Takeout.records(0, 200_000));
        String running = lake.client.startImport(List.of(takeout));
        send(1);
        postgres.stopStandby();

        for (int round = 0; round < 2; round++) { // first those that get stuck, then those that are refused at once
            writes(done).stream()
                    .map(request -> CompletableFuture.supplyAsync(() -> http.send(request), Thread::startVirtualThread))
                    .toList()
                    .forEach(response -> assertRefused(response.join()));
        }
        awaitDatabase("degraded");
        for (String path : READS) {
            http.text(path);
        }
        var withKey = lake.request("/api/search?q=tulips").setHeader("Authorization", "Bearer " + key.getString("key"));
        assertEquals(200, http.send(withKey).statusCode());
        assertFalse(lake.client.ledger(running).getString("status").equals("done"));

        postgres.startStandby();

        assertEquals("done", lake.awaitEnd(running).getString("status"));
        awaitDatabase("up");
    }

    private static final List<String> READS = List.of(
            "/health/ready",
            "/api/summary",
            "/api/days/2024-03-04",
            "/api/imports",
            "/api/folders",
            "/api/keys",
            "/api/sessions",
            "/api/webhooks",
            "/api/corrections",
            "/api/live/devices",
            "/api/live/devices/phone/journals",
            "/api/imports/rereadable",
            "/api/kinds",
            "/api/search?q=tulips",
            "/api/search/status");

    private List<HttpRequest.Builder> writes(String anImport) {
        return List.of(
                json(
                        "POST",
                        "/in/" + device,
                        JsonObject.of("_type", "location", "tst", NOON + 600, "lon", 1, "lat", 2)),
                json("POST", "/api/keys", JsonObject.of("name", "Other", "kinds", List.of("places"))),
                json("POST", "/api/live/devices", JsonObject.of("name", "Tablet")),
                json("PATCH", "/api/live/devices/phone", JsonObject.of("name", "Mobile")),
                json(
                        "POST",
                        "/api/webhooks",
                        JsonObject.of(
                                "url",
                                "http://127.0.0.1:"
                                        + lake.request("/").build().uri().getPort() + "/hook")),
                json("POST", "/api/session/code", new JsonObject()),
                json("POST", "/api/rebuild", new JsonObject()),
                json(
                        "POST",
                        "/api/imports",
                        JsonObject.of(
                                "paths", List.of(folder.resolve("tulips.eml").toString()))),
                json("PUT", "/api/search/settings", JsonObject.of("meaning", false)),
                delete("/api/sessions"),
                delete("/api/kinds/mail"),
                delete("/api/imports/" + anImport));
    }

    private HttpRequest.Builder json(String method, String path, JsonObject body) {
        return lake.request(path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.encode()));
    }

    @Test
    @Tag("slow")
    void aProcessStopsWhenTheDatabaseIsRestoredUnderIt() throws SQLException {
        try (var program = new LakeProgram(
                        folder.resolve("second"), postgres.database().url());
                var connection = postgres.database().connect()) {
            LakeProgram.ServingLake second = program.up();
            Await.until("it serves", () -> LakeProgram.text(second.output()).contains("Ctrl-C"));

            RestoredSchema.adopt(connection, "", "");

            assertEquals(1, second.process().onExit().join().exitValue());
            assertTrue(LakeProgram.text(second.output()).contains("The database was restored"));
        }
    }

    @Test
    @Tag("slow")
    void aProcessStartsWithoutAQuorumAndStopsWhenTheSchemaPassesIt() {
        postgres.stopStandby();
        try (var program =
                new LakeProgram(folder.resolve("second"), postgres.database().url())) {
            LakeProgram.ServingLake second = program.up();
            Await.until("it serves", () -> LakeProgram.text(second.output()).contains("Ctrl-C"));
            postgres.startStandby();

            postgres.execute("insert into migration (name, sha256) values ('V999_future', '')");

            assertEquals(1, second.process().onExit().join().exitValue());
            assertTrue(LakeProgram.text(second.output()).contains("A newer version of the lake"));
        }
    }
}
