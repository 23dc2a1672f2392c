package datapunk.lake.ingest.job;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells an automatic re-read when nobody is using the lake. Nobody waits for such a re-read, so it may rest much longer
 * than an import. Under constant use, it still gets a short turn every few seconds. Thread-safe.
 */
public final class Lull {
    /** A page sends its requests in waves, and the next page often follows soon. */
    static final Duration QUIET = Duration.ofSeconds(2);

    static final Duration LONGEST_REST = Duration.ofSeconds(5);
    static final Duration TURN = Duration.ofMillis(250);

    private final LongSupplier nanos;
    private long quietFrom;
    private long turnFrom;

    /** A lull by this clock, such as {@link System#nanoTime}. */
    public Lull(LongSupplier nanos) {
        this.nanos = nanos;
        this.quietFrom = nanos.getAsLong();
    }

    /** Somebody has sent a request. */
    public synchronized void noteUse() {
        long now = nanos.getAsLong();
        if (now - quietFrom >= 0) {
            turnFrom = now + LONGEST_REST.toNanos();
        }
        quietFrom = now + QUIET.toNanos();
    }

    /** How long the re-read has to rest before it asks again; zero if it may go on. */
    synchronized Duration findRest() {
        long now = nanos.getAsLong();
        if (now - quietFrom >= 0) {
            return Duration.ZERO;
        }
        if (now - turnFrom >= TURN.toNanos()) {
            turnFrom = now + LONGEST_REST.toNanos();
        }
        return Duration.ofNanos(Math.max(0, Math.min(quietFrom - now, turnFrom - now)));
    }

    /** Returns when the re-read may go on. */
    void await(Cancellation cancellation) {
        for (Duration rest = findRest(); !rest.isZero(); rest = findRest()) {
            cancellation.pause(rest.plusMillis(1));
        }
    }
}
