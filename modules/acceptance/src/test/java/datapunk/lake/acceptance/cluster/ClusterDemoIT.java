package datapunk.lake.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.JavaCommand;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real failover: the demo's primary is killed while points arrive through both lake processes. */
@Tag("integrity")
class ClusterDemoIT {
    private static final Instant DAY = Instant.parse("2020-01-01T00:00:00Z");
    private static final long PAUSE_NANOS = 250_000_000;

    private final HttpClient http = HttpClient.newHttpClient();
    private List<RunningProcess> lakes = List.of();
    private int acknowledged;
    private int refused;

    @Test
    void killingThePrimarysHostLosesNoAcknowledgedPoint(@TempDir Path home) throws IOException {
        assumeTrue(Programs.missing().isEmpty(), () -> "not installed: " + Programs.missing());
        Path data = home.resolve("data");
        try (var program = LakeProgram.withOwnServers(data)) {
            // The lakes that the demo starts inherit this, and have the same class path.
            program.withVariable("JAVA_TOOL_OPTIONS", JavaCommand.ARCHIVE_OPTION);
            Path output = home.resolve("demo.txt");
            Process demo = program.begin(output, "cluster", "demo");
            Path folder;
            try {
                Path link = data.resolve("cluster-demo/folder");
                lakes = List.of(awaitLake(demo, output, link, "lake1"), awaitLake(demo, output, link, "lake2"));
                folder = Files.readSymbolicLink(link);
                failOver(program);
            } finally {
                demo.destroy();
                Await.until("the demo has stopped", () -> !demo.isAlive());
            }
            assertFalse(Files.exists(folder));
            assertEquals(
                    List.of(),
                    ProcessHandle.allProcesses()
                            .flatMap(process -> process.info().commandLine().stream())
                            .filter(line -> line.contains(folder.toString()))
                            .toList());
        }
    }

    private void failOver(LakeProgram program) {
        String first = sendUntil(cluster ->
                        acknowledged >= 4 && cluster.getString("state").equals("healthy"))
                .getString("primary");
        CommandResult killed = program.run("cluster", "demo", "kill", first, "--json");
        assertEquals(0, killed.code(), killed.err());
        assertEquals(List.of(first), killed.json().getJsonArray("killed").getList());
        int before = acknowledged;
        JsonObject after = sendUntil(cluster -> acknowledged >= before + 4 && cluster.getString("primary") != null);
        assertNotEquals(first, after.getString("primary"));
        assertTrue(refused > 0, "writes are refused while there is no primary");
        assertEquals(0, program.run("cluster", "demo", "start").code());
        sendUntil(cluster -> cluster.getString("state").equals("healthy"));
        for (RunningProcess lake : lakes) {
            // A process sees a point that the other one acknowledged only after that has compacted it.
            JsonArray rows = Await.value(
                    "every acknowledged point is visible",
                    () -> Optional.of(new JsonObject(get(lake, "/api/points?from=2020-01-01&to=2020-01-02"))
                                    .getJsonArray("rows"))
                            .filter(found -> found.size() >= acknowledged));
            assertEquals(
                    IntStream.range(0, acknowledged).mapToObj(DAY::plusSeconds).toList(),
                    rows.stream()
                            .map(row -> Instant.ofEpochMilli(((JsonArray) row).getLong(0)))
                            .toList());
        }
        Await.until(
                "the metrics show three copies",
                () -> get(lakes.getFirst(), "/metrics").contains("lake_cluster_copies 3"));
    }

    private static RunningProcess awaitLake(Process demo, Path output, Path folder, String host) {
        return Await.value(host + " listens", Await.LONG_GUARD, () -> {
            assertTrue(demo.isAlive(), () -> "the demo has ended: " + LakeProgram.text(output));
            return RunningProcess.of(folder.resolve("state").resolve(host).resolve("lake"));
        });
    }

    /** Sends each point until it is acknowledged. Returns the first status that meets the condition. */
    private JsonObject sendUntil(Predicate<JsonObject> condition) {
        return Await.value("the cluster is as expected", Await.LONG_GUARD, () -> {
            LockSupport.parkNanos(PAUSE_NANOS);
            RunningProcess lake = lakes.get((acknowledged + refused) % 2);
            String point = JsonObject.of("time", DAY.plusSeconds(acknowledged).toString(), "lat", 50, "lon", 8)
                    .encode();
            HttpResponse<String> response =
                    send(request(lake, "/api/observations").POST(HttpRequest.BodyPublishers.ofString(point)));
            if (response.statusCode() == 200) {
                acknowledged++;
                return Optional.of(new JsonObject(get(lake, "/api/cluster"))).filter(condition);
            }
            assertEquals(503, response.statusCode(), response.body());
            assertTrue(response.headers().firstValue("Retry-After").isPresent());
            refused++;
            return Optional.empty();
        });
    }

    private String get(RunningProcess lake, String path) {
        HttpResponse<String> response = send(request(lake, path));
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    private static HttpRequest.Builder request(RunningProcess lake, String path) {
        return HttpRequest.newBuilder(URI.create(lake.url() + path))
                .header("Authorization", "Bearer " + lake.key())
                .timeout(Await.GUARD);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
