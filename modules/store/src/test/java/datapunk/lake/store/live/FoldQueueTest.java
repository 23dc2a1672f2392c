package datapunk.lake.store.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FoldQueueTest {
    private final List<Promise<Void>> folds = new ArrayList<>();
    private long now;
    private final FoldQueue queue = new FoldQueue(
            () -> {
                folds.add(Promise.promise());
                return folds.getLast().future();
            },
            () -> now);

    @Test
    void thoseWhoAskDuringAFoldShareTheNextOne() {
        queue.ifRested();
        Future<?> both = Future.all(queue.now(), queue.now());
        folds.getFirst().complete();
        assertFalse(both.isComplete());
        folds.get(1).complete();
        assertTrue(both.succeeded());
        assertEquals(2, folds.size());
    }

    @Test
    void theTimerRestsAfterAFoldButAQuestionDoesNot() {
        queue.ifRested();
        now += 100;
        folds.getFirst().complete();
        queue.ifRested();
        assertEquals(1, folds.size());
        queue.now();
        assertEquals(2, folds.size());
    }
}
