package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A small run on the real jar. It fails unless the lake detects the crossings that the benchmark expects. */
@Tag("slow")
@Tag("integrity")
class GeofenceBenchIT {
    @Test
    void detectsTheExpectedCrossings() {
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
        var bench = new LiveBench();
        assertEquals(0, new CommandLine(bench).execute("--geofences=100", "--connections=2", "--rounds=2"));
        assertTrue(bench.result.getLong("crossings") > 1000, bench.result::encode);
        assertTrue(bench.result.getDouble("geofence_overhead") < 1, bench.result::encode);
    }
}
