package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.pg.Database;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A day of emails that exceeds the budget for results, read by clients that compete, stall or leave. */
@Tag("integrity")
class LargeResultsIT {
    private static final int EMAILS = 300;
    private static final String SHAPES = "/api/shapes?kind=message";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static LakeUnderTest lake;

    @BeforeAll
    static void load(@TempDir Path folder) throws IOException, SQLException {
        Path mailbox = folder.resolve("long.mbox");
        try (var out = Files.newBufferedWriter(mailbox)) {
            for (int i = 0; i < EMAILS; i++) {
                out.write("From anna@example.org Sat May  6 09:00:00 2023\nFrom: anna@example.org\nMessage-ID: <" + i
                        + "@example.org>\nDate: Sat, 6 May 2023 09:0" + i % 7 + ":00 +0000\nSubject: Chapter " + i
                        + "\n\n"
                        + "The harbourmaster counted the lighthouses again.\n\n");
            }
        }
        lake = LakeUnderTest.withSettings(
                LakeUnderTest.newDatabase(),
                folder.resolve("data"),
                Map.of("LAKE_RESULTS_BYTES", "14m", "LAKE_CACHE_QUERIES_BYTES", "1m", "LAKE_CACHE_WARMING", "false"));
        lake.load(mailbox);
        // Importing and indexing 15 MB of text would take longer than all these tests.
        try (Connection connection = Database.at(lake.database().url()).open();
                var statement = connection.createStatement()) {
            assertEquals(EMAILS, statement.executeUpdate("update item set body = repeat(body, 1000)"));
            connection.commit();
        }
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void nothingStaysReserved() {
        Await.until(
                "all results are freed",
                () -> readMetric("lake_results_reserved_bytes") + readMetric("lake_results_spooled_bytes") == 0);
    }

    private static CompletableFuture<String> get(String path) {
        return HTTP.sendAsync(lake.request(path).build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    assertEquals(200, response.statusCode(), response::body);
                    return response.body();
                });
    }

    private static double readMetric(String name) {
        return get("/metrics")
                .join()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> listIds(JsonObject page) {
        return page.getJsonArray("features").stream()
                .map(feature ->
                        ((JsonObject) feature).getJsonObject("properties").getString("id"))
                .toList();
    }

    private static List<String> listAllIds(String path, String after) {
        var page = new JsonObject(get(path + "&after=" + after).join());
        List<String> ids = new ArrayList<>(listIds(page));
        assertTrue(ids.size() < EMAILS);
        assertEquals(page.containsKey("next"), page.getBoolean("more"));
        if (page.containsKey("next")) {
            ids.addAll(listAllIds(path, page.getString("next")));
        }
        return ids;
    }

    /** Sends a request, and reads nothing. */
    private static Socket send(String path) throws IOException {
        URI url = URI.create(lake.url());
        var socket = new Socket();
        socket.setReceiveBufferSize(32_768);
        socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: " + url.getAuthority()
                                + "\r\nConnection: close\r\nAuthorization: Bearer " + lake.token() + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static int countBlocked(Connection locker) {
        try (var statement = locker.createStatement();
                var rows =
                        statement.executeQuery("select pg_stat_clear_snapshot(), (select count(*) from pg_stat_activity"
                                + " where datname = current_database() and wait_event_type = 'Lock'"
                                + " and application_name in ('lake', 'lake-mail', 'lake-writer'))")) {
            rows.next();
            return rows.getInt(2);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void pagesThatEndEarlyGiveEveryRowOnce() {
        List<String> expected = listAllIds(SHAPES + "&limit=20", "");
        assertEquals(EMAILS, expected.size());
        assertEquals(EMAILS, Set.copyOf(expected).size());
        assertEquals(expected, listAllIds(SHAPES, ""));
        assertEquals(expected.reversed(), listAllIds(SHAPES + "&order=newest", ""));

        var day = new JsonObject(get("/api/days/2023-05-06").join());
        List<String> ids = new ArrayList<>(listIds(day));
        ids.addAll(listAllIds(SHAPES, day.getString("features_next")));
        assertEquals(expected, ids);
    }

    @Test
    void competingRequestsGetTheSameRowsAsOneAlone() {
        List<String> alone = listIds(new JsonObject(get(SHAPES).join()));
        IntStream.range(0, 3)
                .mapToObj(i -> get(SHAPES + "&limit=" + (10_000 - i)))
                .toList()
                .forEach(body -> assertEquals(alone, listIds(new JsonObject(body.join()))));
    }

    @Test
    void aStalledClientHoldsUpNobodyAndStillGetsEverything() throws Exception {
        try (Socket stalled = send(SHAPES + "&limit=5000")) {
            assertEquals('H', stalled.getInputStream().read());
            String body = get(SHAPES).join();
            assertTrue(new String(stalled.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .endsWith("\r\n\r\n" + body));
        }
    }

    @Test
    void aClientThatLeavesInTheMiddleFreesItsResult() throws Exception {
        try (Socket leaving = send(SHAPES)) {
            assertEquals('H', leaving.getInputStream().read());
        }
        nothingStaysReserved();
    }

    /** A query that nobody cancels ends at its timeout, so one that is older and still waits shows the difference. */
    @Test
    void queriesAreCancelledWhenTheirClientsLeave() throws Exception {
        try (Connection locker = Database.at(lake.database().url()).open();
                var statement = locker.createStatement()) {
            statement.execute("lock table item");
            CompletableFuture<String> staying = get(SHAPES + "&limit=3");
            Await.until("the first query waits", () -> countBlocked(locker) == 1);
            try (Socket _ = send(SHAPES + "&limit=3");
                    Socket _ = send(SHAPES + "&limit=4");
                    Socket _ = send("/api/deletions/preview?start=2023-05-06T00:00:00Z&end=2023-05-07T00:00:00Z");
                    Socket _ = send("/api/chats")) {
                Await.until("four queries wait", () -> countBlocked(locker) == 4);
            }
            Await.until("the abandoned queries are cancelled", () -> countBlocked(locker) == 1);
            locker.rollback();
            assertEquals(3, listIds(new JsonObject(staying.join())).size());
        }
    }
}
