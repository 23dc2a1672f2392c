package datapunk.lake.testkit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for something that happens without the test. */
public final class Await {
    /** Longest wait of a test; reaching it means that something hangs. */
    public static final Duration GUARD = TimeLimits.ofSeconds(90);

    /** Longest wait for a step in a browser. */
    public static final Duration BROWSER_GUARD = TimeLimits.ofSeconds(45);

    /** Longest wait for work that takes long by design, such as a failover or a large import. */
    public static final Duration LONG_GUARD = TimeLimits.ofSeconds(300);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(15);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(150);

    private Await() {}

    /** Waits until there is a value. @param what for the message, such as "the import has ended" */
    public static <T> T value(String what, Supplier<Optional<T>> look) {
        return value(what, GUARD, look);
    }

    /** The same with another limit. */
    public static <T> T value(String what, Duration limit, Supplier<Optional<T>> look) {
        return poll(what, limit, POLL_INTERVAL, look);
    }

    /** Waits for a value that lasts, and looks less and less often, because each look takes CPU time from the work. */
    public static <T> T valueWithBackoff(String what, Supplier<Optional<T>> look) {
        return poll(what, GUARD, MAX_POLL_INTERVAL, look);
    }

    private static <T> T poll(String what, Duration limit, Duration maxPause, Supplier<Optional<T>> look) {
        long begun = System.nanoTime();
        for (Optional<T> seen = look.get(); ; seen = look.get()) {
            if (seen.isPresent()) {
                return seen.get();
            }
            if (System.nanoTime() - begun > limit.toNanos()) {
                throw new AssertionError("Waited " + limit.toSeconds() + " s in vain until " + what
                        + ". On a slow machine, set LAKE_TEST_TIMEOUT_FACTOR.");
            }
            LockSupport.parkNanos(
                    Math.clamp((System.nanoTime() - begun) / 2, POLL_INTERVAL.toNanos(), maxPause.toNanos()));
        }
    }

    /** Waits until a condition is true. */
    public static void until(String what, BooleanSupplier so) {
        until(what, GUARD, so);
    }

    /** The same with another limit. */
    public static void until(String what, Duration limit, BooleanSupplier so) {
        value(what, limit, () -> so.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }
}
