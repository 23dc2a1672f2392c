package datapunk.lake.ingest.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TurnsTest {
    @Test
    void aMessageThatHasWaitedTooLongMakesWayForItsRepetition() {
        var now = new AtomicLong();
        var turns = new Turns(now::get);
        Promise<String> slow = Promise.promise();
        turns.take(slow::future);
        Future<String> late = turns.take(() -> Future.succeededFuture("late"));
        now.set(Turns.PATIENCE_NANOS + 1);
        Future<String> again = turns.take(() -> Future.succeededFuture("again"));
        assertFalse(again.isComplete());
        slow.complete("slow");
        assertTrue(late.failed());
        assertEquals("again", again.result());
    }
}
