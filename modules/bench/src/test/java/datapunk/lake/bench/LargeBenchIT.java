package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A small form of the benchmark on a real lake. */
@Tag("slow")
class LargeBenchIT {
    /** Built by the module {@code app}; {@code ./lake test --full} makes it first. */
    private static final String JAR = "lake.jar";

    @BeforeAll
    static void measureTheBuiltLake() {
        System.setProperty("lake.flags", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED");
        if (System.getProperty(JAR) == null) {
            System.setProperty(JAR, "../app/target/lake.jar");
        }
    }

    @Test
    void everythingInAnArchiveOfPhotosIsFoundAndTheLedgerBalances() {
        assertEquals(0, new CommandLine(new LargeBench()).execute("--quick", "--contents", "ARCHIVE"));
    }
}
