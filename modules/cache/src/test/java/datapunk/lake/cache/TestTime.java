package datapunk.lake.cache;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** The clock of the processes in a test. Only the test advances it, however busy the machine is. */
final class TestTime implements LongSupplier {
    /** A test fails after waiting this long. */
    private static final long GUARD_SECONDS = TimeLimits.scale(120);

    private static final long STEP_NANOS = 5_000_000;
    private static final long STEP_MILLIS = 25;

    private final AtomicLong now = new AtomicLong(1_000_000);

    /** A condition to wait for. */
    interface Condition {
        boolean isTrue() throws Exception;
    }

    @Override
    public long getAsLong() {
        return now.get();
    }

    void advance(long millis) {
        now.addAndGet(millis);
    }

    /** The timeouts of a real lake. */
    Timing defaultTiming() {
        return Timing.by(this);
    }

    /** Timeouts longer than any test, so that nothing times out because the machine is busy. */
    Timing longTimeouts() {
        long longer = TimeUnit.SECONDS.toMillis(10 * GUARD_SECONDS);
        return new Timing(this, longer, longer, longer);
    }

    /** Waits for a condition without advancing the clock. */
    static void awaitUntil(Condition condition) throws Exception {
        long startNanos = System.nanoTime();
        while (!condition.isTrue()) {
            assertTrue(
                    System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(GUARD_SECONDS),
                    "the condition never became true");
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    /** Advances the clock until a condition is true. */
    void advanceUntil(Condition condition) throws Exception {
        awaitUntil(() -> {
            boolean done = condition.isTrue();
            if (!done) {
                advance(STEP_MILLIS);
            }
            return done;
        });
    }

    static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(GUARD_SECONDS, TimeUnit.SECONDS);
    }
}
