package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The smallest run, on the real jar. */
@Tag("slow")
class ExportBenchIT {
    @Test
    void reportsAnEqualRoundTrip() {
        System.setProperty("lake.flags", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED");
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
        var bench = new ExportBench();
        assertEquals(0, new CommandLine(bench).execute("--points=5000", "--emails=50"));
        assertTrue(bench.result.getBoolean("round_trip_equal"));
        assertTrue(bench.result.getDouble("export_ratio") > 0 && bench.result.getDouble("peak_rss_mb") > 0);
    }
}
