package datapunk.lake.bench.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The checker finds each kind of fault in histories that have it, and none in those that do not. */
class HistoryTest {
    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    private static Attempt write(String host, long point, int begun, int ended, Attempt.Outcome outcome) {
        return new Attempt(host, Attempt.Kind.HTTP, point, at(begun), at(ended), outcome, "");
    }

    private static Attempt acknowledged(long point, int begun, int ended) {
        return write("a", point, begun, ended, Attempt.Outcome.OK);
    }

    private static Attempt refused(long point, int begun, int ended) {
        return write("a", point, begun, ended, Attempt.Outcome.REFUSED);
    }

    private static History history(Attempt... attempts) {
        return new History(List.of(attempts));
    }

    @Test
    void onlyAnAcknowledgedPointCanBeLostButAnyCanBeDuplicated() {
        var read = new Attempt("a", Attempt.Kind.READ, 0, at(1), at(2), Attempt.Outcome.OK, "");
        History history =
                history(acknowledged(1, 1, 2), refused(2, 3, 4), acknowledged(2, 5, 6), refused(3, 7, 8), read);

        assertEquals(0, history.lost(Map.of(1L, 1L, 2L, 1L)));
        assertEquals(1, history.lost(Map.of(1L, 1L, 3L, 1L)));
        assertEquals(0, history.duplicated(Map.of(1L, 1L, 3L, 1L)));
        assertEquals(3, history.duplicated(Map.of(2L, 2L, 3L, 3L)));
    }

    @Test
    void anAcknowledgementCountsAsWithoutQuorumOnlyIfItsWholeRequestWas() {
        History history =
                history(acknowledged(1, 9, 11), acknowledged(2, 12, 13), refused(3, 14, 15), acknowledged(3, 19, 21));

        assertEquals(1, history.acknowledgedBetween(at(10), at(20)));
    }

    @Test
    void anOutageEndsWhenTheSlowestHostAcknowledgesAgain() {
        Attempt slower = write("b", 9, 39, 40, Attempt.Outcome.OK);
        History history =
                history(acknowledged(1, 10, 11), refused(2, 12, 20), acknowledged(2, 34, 35), acknowledged(3, 35, 36));

        assertEquals(25, history.secondsUntilWritable(at(10)));
        assertEquals(30, history(acknowledged(2, 34, 35), slower).secondsUntilWritable(at(10)));
        assertThrows(
                IllegalStateException.class, () -> history(refused(1, 11, 12)).secondsUntilWritable(at(10)));
    }

    @Test
    void aRecoveryIsExactWithEverythingBeforeItsTargetAndNothingAfter() {
        History history =
                history(acknowledged(1, 1, 2), refused(2, 3, 4), acknowledged(2, 6, 7), acknowledged(3, 8, 9));

        assertTrue(history.isExactAt(at(5), Map.of(1L, 1L)));
        assertTrue(history.isExactAt(at(5), Map.of(1L, 1L, 2L, 1L)), "a refused attempt may have been committed");
        assertFalse(history.isExactAt(at(5), Map.of(2L, 1L)));
        assertFalse(history.isExactAt(at(5), Map.of(1L, 1L, 3L, 1L)));
        assertFalse(history.isExactAt(at(5), Map.of(1L, 2L)));
        assertFalse(history.isExactAt(at(10), Map.of(1L, 1L, 2L, 1L, 3L, 1L)), "nothing had to be discarded");
    }

    @Test
    void theReportMissesItsGoalsWithALossOrAControlThatLostNothing() {
        var report = new Report();
        report.add(Drill.KILL, JsonObject.of("lost", 0, "writable_s", 30.0, "import_complete", true));
        report.add(Drill.STANDBYS, JsonObject.of("lost", 0, "writable_s", 60.0));
        report.add(Drill.CONTROL, JsonObject.of("lost", 7));
        assertEquals(List.of(), report.missed());

        report.add(Drill.FREEZE, JsonObject.of("lost", 0, "writable_s", 46.0, "import_complete", false));
        report.addRecheck(JsonObject.of("lost", 1, "duplicated", 0));
        report.add(Drill.CONTROL, JsonObject.of("lost", 0));
        assertEquals(List.of("lost", "host_loss_s", "import_complete", "control_lost"), report.missed());
    }
}
