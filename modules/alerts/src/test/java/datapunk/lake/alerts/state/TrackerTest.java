package datapunk.lake.alerts.state;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes that share a log and see a change at different times. */
class TrackerTest {
    private static final Instant START = Instant.parse("2024-05-01T12:00:00Z");
    private static final Verdict DOWN =
            new Verdict.Found(List.of(Finding.after(Duration.ofMinutes(5), "c", AlertParameters.NONE)));

    @TempDir
    Path folder;

    private final Tracker a = new Tracker(START);
    private final Tracker b = new Tracker(START);

    private boolean changes(Tracker tracker, Verdict verdict, int minute) {
        var log = new FolderLog(folder.resolve("alerts.json"));
        return tracker.apply(Rule.REPLICA_DOWN, verdict, log, log.read(), START.plus(Duration.ofMinutes(minute)));
    }

    @Test
    void aProcessThatMissedAnAlertWaitsTheWholeDelayAfterItResolves() {
        assertFalse(changes(a, DOWN, 0));
        assertFalse(changes(b, DOWN, 0));
        assertTrue(changes(a, DOWN, 5));
        assertTrue(changes(a, Verdict.CLEAR, 6));

        assertFalse(changes(b, DOWN, 6));
        assertFalse(changes(b, DOWN, 10));
        assertTrue(changes(b, DOWN, 11));
    }

    @Test
    void anAlertFromBeforeTheClockWasSetBackDoesNotExtendTheDelay() {
        changes(a, DOWN, 60);
        assertTrue(changes(a, DOWN, 65));
        assertTrue(changes(a, Verdict.CLEAR, 66));

        assertFalse(changes(b, DOWN, 0));
        assertTrue(changes(b, DOWN, 5));
    }
}
