package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The smallest run, on the real jar. */
@Tag("slow")
class ShardsBenchIT {
    @Test
    void reportsEachFigureWithItsBaseline() {
        System.setProperty("lake.flags", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED");
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
        var bench = new ShardsBench();

        assertEquals(0, new CommandLine(bench).execute("--accounts=8", "--rounds=5", "--senders=8", "--points=5000"));

        assertEquals(1, bench.result.getDouble("imbalance"), 0.1);
        assertEquals(1, bench.result.getDouble("imbalance_modulo"));
        assertEquals(0.25, bench.result.getDouble("moved_share"), 0.02);
        assertEquals(0.75, bench.result.getDouble("moved_share_modulo"), 0.002);
        assertTrue(bench.result.getLong("acknowledged") > 100);
        assertEquals(0, bench.result.getLong("lost"));
        assertEquals(0, bench.result.getLong("duplicated"));
        assertTrue(bench.result.getLong("lost_without_fence") > 0);
        assertTrue(bench.result.getLong("duplicated_before_cleanup") > 0);
        assertTrue(bench.result.getDouble("move_ratio_to_copy") > 0);
        assertTrue(bench.result.getDouble("day_points") > 100);
        assertTrue(bench.result.getDouble("routing_overhead") > 0);
        assertEquals(
                bench.result.getDouble("day_p50_ms_forwarded") - bench.result.getDouble("day_p50_ms"),
                bench.result.getDouble("forward_overhead_ms"),
                0.002);
    }
}
