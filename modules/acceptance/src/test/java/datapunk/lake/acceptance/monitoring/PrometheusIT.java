package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.monitor.metrics.MetricCatalogue;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The metrics, rules and dashboard with a real Prometheus. */
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "LAKE_TEST_PROMETHEUS_BIN", matches = ".+")
class PrometheusIT {
    private static final Path CONFIG =
            Path.of("../../config/monitoring").toAbsolutePath().normalize();
    private static final Path RULES = CONFIG.resolve("prometheus-rules.yaml");
    private static final Pattern METRIC = Pattern.compile("\\b((?:lake|vertx|jvm)_\\w+?)(?:_bucket|_count|_max)?\\b");

    /** These need a cluster, a backup or shards. */
    private static final Pattern WITHOUT_DATA = Pattern.compile("lake_cluster_|lake_backup_|lake_shard_");

    @TempDir
    private Path folder;

    private URI api;

    private ProcessBuilder program(String name, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getenv("LAKE_TEST_PROMETHEUS_BIN"), name).toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    }

    private static void assertPasses(ProcessBuilder check) throws IOException, InterruptedException {
        Process process = check.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private Process startPrometheus(MonitoredLake lake) throws IOException {
        Files.writeString(folder.resolve("prometheus.yaml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [%s]
                scrape_configs:
                  - job_name: lake
                    authorization: {credentials: "%s"}
                    static_configs: [{targets: ["127.0.0.1:%d"]}]
                """.formatted(
                        RULES,
                        lake.lake.runningProcess().key(),
                        lake.lake.runningProcess().port()));
        api = URI.create("http://127.0.0.1:" + FreePorts.one() + "/api/v1/");
        Path log = folder.resolve("prometheus.log");
        Process server = program(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=tsdb",
                        "--web.listen-address=" + api.getAuthority())
                .redirectOutput(log.toFile())
                .start();
        Await.until("Prometheus is ready", () -> {
            assertTrue(server.isAlive(), () -> LakeProgram.text(log));
            return LakeProgram.text(log).contains("Server is ready");
        });
        return server;
    }

    private JsonObject data(String path) {
        try (var http = HttpClient.newHttpClient()) {
            String body = http.sendAsync(
                            HttpRequest.newBuilder(api.resolve(path)).build(), BodyHandlers.ofString())
                    .join()
                    .body();
            assertEquals("success", new JsonObject(body).getString("status"), () -> path + ": " + body);
            return new JsonObject(body).getJsonObject("data");
        }
    }

    private boolean hasResult(String query) {
        String filled = query.replace("$instance", ".*").replace("$__rate_interval", "5m");
        return !data("query?query=" + URLEncoder.encode(filled, StandardCharsets.UTF_8))
                .getJsonArray("result")
                .isEmpty();
    }

    private static Stream<JsonObject> objects(JsonObject parent, String field) {
        return parent.getJsonArray(field, new JsonArray()).stream().map(JsonObject.class::cast);
    }

    private List<JsonObject> rules() {
        return objects(data("rules"), "groups")
                .flatMap(group -> objects(group, "rules"))
                .toList();
    }

    @Test
    void theDashboardAndTheRulesWorkOnARealLake() throws IOException, SQLException, InterruptedException {
        var dashboard = new JsonObject(Files.readString(CONFIG.resolve("grafana-dashboard.json")));
        List<String> queries = objects(dashboard, "panels")
                .flatMap(panel -> objects(panel, "targets"))
                .map(target -> target.getString("expr"))
                .toList();
        assertFalse(queries.isEmpty());
        try (var lake = new MonitoredLake(folder, Map.of())) {
            Process prometheus = startPrometheus(lake);
            try {
                for (String query : queries) {
                    Await.until(
                            query,
                            () -> hasResult(query)
                                    || WITHOUT_DATA.matcher(query).find());
                }
                Path page = Files.writeString(folder.resolve("metrics.txt"), lake.get("/metrics"));
                assertPasses(program("promtool", "check", "metrics").redirectInput(page.toFile()));
                Await.until(
                        "all rules are evaluated",
                        () -> rules().stream()
                                .allMatch(rule -> rule.getString("health").equals("ok")));
                assertFalse(hasResult("ALERTS{alertname='LakeDown'}"));
                lake.lake.close();
                Await.until("the stopped lake is noticed", () -> hasResult("ALERTS{alertname='LakeDown'}"));
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void theRulesAreValidAndAllQueriesUseKnownMetrics() throws IOException, InterruptedException {
        assertPasses(program("promtool", "check", "rules", RULES.toString()));
        String text = Files.readString(RULES) + Files.readString(CONFIG.resolve("grafana-dashboard.json"));
        assertEquals(
                List.of(),
                METRIC.matcher(text)
                        .results()
                        .map(name -> name.group(1))
                        .filter(name -> !MetricCatalogue.ENTRIES.containsKey(name))
                        .toList());
    }
}
