package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The smallest run, on the real jar. */
@Tag("slow")
class AccountsBenchIT {
    @Test
    void reportsEveryFigureForBothLakes() {
        System.setProperty("lake.flags", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED");
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
        var bench = new AccountsBench();

        int exit = new CommandLine(bench)
                .execute("--accounts=3", "--days=4", "--emails=20", "--runs=1", "--idle-seconds=1");

        assertEquals(0, exit);
        assertTrue(bench.result.getDouble("records") > 2 * bench.result.getDouble("records_alone"));
        for (String field : List.of("day_ratio", "day_p95_ms_alone", "peak_rss_mb", "peak_rss_mb_alone")) {
            assertTrue(bench.result.getDouble(field) > 0, field);
        }
        assertTrue(bench.result.containsKey("idle_cpu") && bench.result.containsKey("idle_cpu_postgres_alone"));
    }
}
