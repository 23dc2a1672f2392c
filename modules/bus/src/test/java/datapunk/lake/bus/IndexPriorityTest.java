package datapunk.lake.bus;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When a claim holds, and what ends it. */
class IndexPriorityTest {
    private static final Owner OWNER = new Owner(1);

    private final AtomicLong nanos = new AtomicLong();
    private final IndexPriority priority = new IndexPriority(nanos::get);

    @Test
    void aClaimHoldsForItsAccountUntilItIsReleased() {
        priority.overrule(OWNER);
        priority.claim(OWNER);
        assertTrue(priority.isClaimed(OWNER));
        assertFalse(priority.isClaimed(new Owner(2)));
        priority.release(OWNER);
        assertFalse(priority.isClaimed(OWNER));
    }

    @Test
    void aClaimThatHasLapsedIsRenewedOnlyAfterItsRelease() {
        List<Runnable> ends =
                List.of(() -> nanos.addAndGet(IndexPriority.LIMIT.toNanos()), () -> priority.overrule(OWNER));
        for (Runnable end : ends) {
            priority.claim(OWNER);
            assertTrue(priority.isClaimed(OWNER));
            end.run();
            priority.claim(OWNER);
            assertFalse(priority.isClaimed(OWNER));
            priority.release(OWNER);
        }
    }

    @Test
    void aReleaseAnOverrulingAndAnInterruptEachEndAWait() throws InterruptedException {
        List<Consumer<Thread>> ends =
                List.of(_ -> priority.release(OWNER), _ -> priority.overrule(OWNER), Thread::interrupt);
        for (Consumer<Thread> end : ends) {
            priority.claim(OWNER);
            Thread waiting = Thread.ofPlatform().daemon().start(() -> priority.await(OWNER));
            while (waiting.isAlive() && waiting.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            assertTrue(waiting.isAlive());
            end.accept(waiting);
            assertTrue(waiting.join(IndexPriority.LIMIT.dividedBy(2)));
            priority.release(OWNER);
        }
    }
}
