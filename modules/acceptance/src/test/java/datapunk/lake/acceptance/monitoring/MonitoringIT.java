package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.monitor.metrics.MetricCatalogue;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The traces, logs, metrics and profiles of a real server that logs and traces everything. */
@Tag("integrity")
class MonitoringIT {
    private static final Pattern SAMPLE = Pattern.compile("(\\w+?)(?:_bucket|_count|_sum|_max)?(?:\\{(.*)})? \\S+");

    @TempDir
    private static Path folder;

    private static OtlpReceiver receiver;
    private static MonitoredLake lake;

    @BeforeAll
    static void start() throws IOException, SQLException {
        receiver = new OtlpReceiver();
        lake = new MonitoredLake(
                folder,
                Map.of(
                        "LAKE_LOG_LEVEL", "FINEST",
                        "LAKE_LOG_FORMAT", "json",
                        "LAKE_TRACES_SLOW_MILLIS", "0",
                        "LAKE_TRACES_OTLP_URL", receiver.url(),
                        "LAKE_TRACES_OTLP_SECRET", "Bearer for-the-collector"));
        Await.until("the last request is exported", () -> receiver.paths().contains("POST /api/corrections"));
    }

    @AfterAll
    static void stop() {
        lake.close();
        receiver.close();
    }

    private static String log() {
        return LakeProgram.text(folder.resolve("data/logs/lake.0.log"));
    }

    private static List<JsonObject> keptTraces() {
        return new JsonObject(lake.get("/api/traces"))
                .getJsonArray("traces").stream().map(JsonObject.class::cast).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "GET /api/tiles.* > cache\\S+ > redis find",
        "GET /api/tiles.* > cache\\S+ > store\\S+ > sql snapshot",
        "import > stage read",
        "import > stage validate > ingest\\S+",
        "import > stage transform > ingest\\S+",
        "import > stage enrich > ingest\\S+",
        "import > stage cache > ingest\\S+",
        "import > stage persist > store\\S+ > sql COPY",
        "import > stage persist > store\\S+ > sql COMMIT",
        "import > stage index > store\\S+ > sql .+",
        "import > stage days > store\\S+ > sql .+",
        "POST /in/.key. > ingest\\S+ > stage validate",
        "POST /in/.key. > ingest\\S+ > stage enrich",
        "POST /in/.key. > ingest\\S+ > stage persist > store\\S+ > sql .+",
        "GET /api/search > search\\S+"
    })
    void tracesFollowTheWorkThroughAllModules(String path) {
        Set<String> paths = receiver.paths();
        assertTrue(paths.stream().anyMatch(found -> found.matches(path)), () -> String.join("\n", paths));
    }

    @Test
    void theExportContinuesTheCallersTraceAndAuthenticates() {
        assertEquals(
                List.of(MonitoredLake.TRACE_ID + " " + MonitoredLake.PARENT_ID + " SPAN_KIND_SERVER"),
                receiver.spans().stream()
                        .filter(span -> span.getName().startsWith("GET /api/tiles"))
                        .map(span -> OtlpReceiver.hex(span.getTraceId()) + " "
                                + OtlpReceiver.hex(span.getParentSpanId()) + " " + span.getKind())
                        .toList());
        assertEquals(Set.of("Bearer for-the-collector"), Set.copyOf(receiver.authorizations));
    }

    @Test
    void logsTracesAndMetricsHoldNoPrivateData() {
        assertTrue(log().contains("invalid input syntax"), MonitoringIT::log);
        assertEquals(List.of(), lake.privateDataIn(log()), MonitoringIT::log);
        assertEquals(List.of(), lake.privateDataIn(receiver.requests.toString()));
        assertEquals(List.of(), lake.privateDataIn(lake.get("/metrics")));
        assertFalse(log().contains("for-the-collector"));
    }

    @Test
    void aFailedRequestLeadsToItsStatementAndItsLogEntries() {
        JsonObject failed = keptTraces().stream()
                .filter(trace -> trace.getString("reason").equals("failed"))
                .findFirst()
                .orElseThrow();
        assertEquals("POST /api/corrections", failed.getString("name"));
        String spans = lake.get("/api/traces/" + failed.getString("id"));
        assertTrue(spans.contains("\"error.type\":\"22P02\""), spans);
        JsonObject entry = lake.program
                .run("logs", "--trace", failed.getString("trace_id"), "--level", "warning", "--json")
                .json();
        assertEquals("database-error 22P02", entry.getString("event") + " " + entry.getString("state"));
    }

    @Test
    void theEntriesOfAnImportHaveItsIdAndTrace() {
        String traceId = keptTraces().stream()
                .filter(trace -> trace.getString("reason").equals("import"))
                .findFirst()
                .orElseThrow()
                .getString("trace_id");
        List<String> events = log().lines()
                .map(JsonObject::new)
                .filter(entry ->
                        lake.importId.equals(entry.getString("import")) && traceId.equals(entry.getString("trace_id")))
                .map(entry -> entry.getString("event"))
                .toList();
        assertTrue(
                events.containsAll(List.of("import-started", "consumer-advanced", "import-finished")),
                events::toString);
    }

    @Test
    void everyMetricIsInTheCatalogueWithItsTypeAndLabels() {
        Set<String> undocumented = new TreeSet<>();
        for (String line : lake.get("/metrics").lines().toList()) {
            Matcher sample = SAMPLE.matcher(line);
            String[] words = line.split(" ", -1);
            if (line.startsWith("# TYPE ") && !words[2].endsWith("_max")) {
                MetricCatalogue.Entry entry = MetricCatalogue.ENTRIES.get(words[2]);
                if (entry == null || !entry.type().equals(words[3])) {
                    undocumented.add(line);
                }
            } else if (sample.matches() && MetricCatalogue.ENTRIES.containsKey(sample.group(1))) {
                Pattern.compile("(\\w+)=\"")
                        .matcher(line)
                        .results()
                        .map(label -> label.group(1))
                        .filter(label -> !label.equals("le")
                                && !MetricCatalogue.ENTRIES
                                        .get(sample.group(1))
                                        .labels()
                                        .contains(label))
                        .forEach(label -> undocumented.add(sample.group(1) + " " + label));
            }
        }
        assertEquals(Set.of(), undocumented);
    }

    @Test
    void routesPoolsDisksAndPostgresAreMeasured() {
        String page = lake.get("/metrics");
        for (String series : List.of(
                "lake_http_request_seconds_count{code=\"500\",route=\"POST /api/corrections\"} 1\n",
                "vertx_pool_usage_seconds_count{pool_name=\"requests\",pool_type=\"sql\"}",
                "vertx_http_server_active_connections ",
                "lake_event_loop_delay_seconds_count",
                "jvm_memory_used_bytes{area=\"heap\"",
                "lake_disk_free_bytes{folder=\"data\"}",
                "lake_postgres_connections{client=\"reactive\",state=\"active\"}")) {
            assertTrue(page.contains(series), () -> series + " in\n" + page);
        }
        assertFalse(
                Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}").matcher(page).find(), "a label holds an id");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT  | /api/log-level    | {"level": "LOUD"}          | 400
            PUT  | /api/log-level    | {"level": "FINE", "x": 1}  | 400
            POST | /api/profile      | {"seconds": 601}           | 400
            POST | /api/profile      | {"seconds": "1"}           | 400
            GET  | /api/traces/nope  | ''                         | 404
            """)
    void badInputIsRefused(String method, String path, String body, int status) {
        assertEquals(status, lake.send(method, path, body).statusCode());
    }

    @Test
    void anotherAccountIsRefused() throws SQLException {
        lake.execute(
                "insert into account (shard_key, name, token_hash) values (2, 'other', encode(sha256('the-token-of-somebody-else'), 'hex'))");
        for (String route : List.of(
                "GET /api/traces",
                "GET /api/traces/1",
                "GET /api/log-level",
                "PUT /api/log-level",
                "POST /api/profile")) {
            String[] words = route.split(" ", -1);
            var request = lake.request(words[1]).setHeader("Authorization", "Bearer the-token-of-somebody-else");
            assertEquals(
                    403,
                    lake.send(request.method(words[0], BodyPublishers.ofString("{}")))
                            .statusCode(),
                    route);
        }
    }

    @Test
    @Tag("slow")
    void followingShowsAChangeOfTheLevel() {
        Path out = folder.resolve("followed.txt");
        lake.program.begin(out, "logs", "--follow", "--lines", "1");
        Await.until("the last entry is printed", () -> !LakeProgram.text(out).isEmpty());
        CommandResult changed = lake.program.run("logs", "level", "fine");
        assertTrue(changed.out().contains("logs at level FINE."), changed::toString);
        Await.until("the change is printed", () -> LakeProgram.text(out).contains("event=log-level-changed to=FINE"));
    }

    @Test
    @Tag("slow")
    void aProfileIsSavedWithoutTheSettings() throws IOException {
        Path file = Path.of(lake.program.run("profile", "1", "--json").json().getString("file"));
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertTrue(bytes.startsWith("FLR\0") && bytes.contains("jdk.ExecutionSample"));
        assertFalse(bytes.contains("for-the-collector") || bytes.contains(lake.database.name()));
        assertEquals(List.of(), lake.privateDataIn(bytes));
    }
}
