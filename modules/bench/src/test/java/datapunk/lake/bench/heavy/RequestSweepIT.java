package datapunk.lake.bench.heavy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sweep of {@code bench heavy} on a small lake, so that it covers every new route and tool. */
@Tag("integrity")
@TimeLimit(seconds = 600)
class RequestSweepIT {
    private static final Path JAR = Path.of(System.getProperty("lake.jar", "../app/target/lake.jar"));
    private static final List<String> FLAGS = List.of(
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:MetaspaceSize=200m",
            "-XX:+ExitOnOutOfMemoryError",
            "--enable-native-access=ALL-UNNAMED");

    @Test
    void everyOperationRespondsAndPagingGivesEachRowOnce(@TempDir Path folder) throws Exception {
        var life = new HeavyLife(0.001);
        var report = new SweepReport(_ -> {});
        Map<String, String> settings =
                Map.of("LAKE_DATABASE_URL", TestServers.database().url(), "LAKE_RESULTS_BYTES", "2m");
        try (var lake = new HeavyLake(JAR, FLAGS, folder, settings)) {
            lake.fill(life);
            RequestSweep.run(lake, life, new RequestSweep.Scope(Pattern.compile(""), Duration.ofDays(1), true), report);
        }
        JsonObject result = report.toJson();
        for (String problems : List.of("crashed_after", "failures", "paging_problems")) {
            assertEquals(JsonArray.of(), result.getJsonArray(problems), problems);
        }
        assertFalse(result.getJsonArray("paging").isEmpty());
        assertTrue(
                result.getDouble("called_share") >= 0.9,
                () -> "Supply values in CallFixtures for more of these: "
                        + result.getJsonObject("skipped").encodePrettily());
    }
}
