package datapunk.lake.bench.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bench.coherence.Disturbance.Hints;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three real lakes with a real Redis and PostgreSQL: no answer is older than {@code docs/operating/cache.md} promises.
 *
 * <p>How soon a change is visible depends on how busy the machine is. So the limits grow in proportion when the same
 * lakes answer more slowly than on a quiet one.
 */
@Tag("slow")
@Tag("integrity")
class CoherenceIT {
    private static final long SEED = 4;
    private static final double MAX_AGE_MILLIS = 6_000;
    private static final double MAX_LAG_MILLIS = 250;
    private static final double MAX_LAG_WITHOUT_REDIS_MILLIS = 2_000;
    /** On a quiet machine 99 % of the answers take up to 30 ms. */
    private static final double QUIET_ANSWER_MILLIS = 30;

    /** Built by the module {@code app}. If it is missing, the test fails, because nothing would be tested. */
    private static Path jar() {
        Path jar = Path.of(System.getProperty("lake.jar", "../app/target/lake.jar"));
        assertTrue(Files.exists(jar), () -> jar.toAbsolutePath() + " is missing; run ./lake build first");
        return jar.toAbsolutePath().normalize();
    }

    @Test
    void noAnswerIsOlderThanPromisedAndAColdKeyIsLoadedOnce() throws Exception {
        CoherenceReport report = measure(SEED);
        if (!isPrompt(report)) {
            report = measure(SEED + 1); // 99 % of a few dozen writes is one pause of a shared machine
        }
        assertTrue(isPrompt(report), report.table());
    }

    private static boolean isPrompt(CoherenceReport report) {
        double slowdown = Math.max(1, report.answerP99Millis() / QUIET_ANSWER_MILLIS);
        return report.lagP99Millis(Hints.ALL) <= MAX_LAG_MILLIS * slowdown
                && report.lagP99Millis(Hints.NONE) <= MAX_LAG_WITHOUT_REDIS_MILLIS * slowdown;
    }

    /** One measurement. It must keep every promise that does not depend on how busy the machine is. */
    private static CoherenceReport measure(long seed) throws Exception {
        var settings = new CoherenceSettings(
                jar(),
                List.of(
                        "-XX:+UseSerialGC",
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED"),
                seed,
                List.of(
                        Disturbance.CALM,
                        Disturbance.PAUSE,
                        Disturbance.REDIS_FLUSHED,
                        Disturbance.REDIS_AWAY,
                        Disturbance.KILL,
                        Disturbance.REDIS_FROZEN,
                        Disturbance.REDIS_KILLED),
                1);
        CoherenceReport report = CoherenceRun.measure(settings, System.out::println);
        String table = report.table();
        System.out.println(table);
        assertTrue(report.writes() > 20, table);
        assertEquals(List.of(), report.wrong());
        assertEquals(List.of(), report.failed());
        assertTrue(report.ownWritesAsked() > 0, table);
        assertEquals(0, report.ownWritesMissed(), table);
        report.rows().forEach(row -> assertTrue(row.maxMillis() <= MAX_AGE_MILLIS, table));
        assertTrue(report.coldKeyLoads().loads() <= 1, table);
        assertTrue(report.coldKeyLoads().loadsWithoutRedis() <= Cluster.LAKES, table);
        assertTrue(report.coldKeyLoads().loadsHolderHung() <= 2, table);
        assertEquals(0, report.coldKeyLoads().failed(), table);
        return report;
    }
}
