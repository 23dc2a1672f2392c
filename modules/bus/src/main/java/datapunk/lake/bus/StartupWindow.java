package datapunk.lake.bus;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * The time that the modules have to start. It replaces the short limits that are meant for requests, which a healthy
 * start can exceed on a busy machine. Thread-safe.
 */
public final class StartupWindow {
    /** A start that takes longer is assumed to hang. */
    public static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Logger LOG = Logger.getLogger(StartupWindow.class.getName());
    private static final Set<String> TEMPORARY_FAULTS = Set.of("database-away", "database-busy", "timeout", "too-much");
    private static final long PAUSE_MILLIS = 250;

    private final Vertx vertx;
    private volatile long endNanos = System.nanoTime();

    StartupWindow(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Opens the window for at most {@link #LIMIT}. */
    public void open() {
        endNanos = System.nanoTime() + LIMIT.toNanos();
    }

    /** Restores the usual limits for later calls. */
    public void close() {
        endNanos = System.nanoTime();
    }

    long remainingMillis() {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
    }

    /** Runs a step, and repeats it after each temporary fault while the window is open. */
    public <T> Future<T> retry(Supplier<Future<T>> step) {
        return step.get().recover(error -> {
            if (remainingMillis() > 0 && error instanceof FaultException failure && isTemporary(failure)) {
                LOG.info(() ->
                        "event=startup-step-retried code=" + failure.fault().code());
                return vertx.timer(PAUSE_MILLIS).compose(_ -> retry(step));
            }
            return Future.failedFuture(error);
        });
    }

    /** Whether a slow machine or database can cause this fault. */
    public static boolean isTemporary(FaultException failure) {
        return TEMPORARY_FAULTS.contains(failure.fault().code());
    }
}
