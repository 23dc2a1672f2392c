package datapunk.lake.bus.store.idle;

import datapunk.lake.bus.Bus;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Tells one poller which polls to skip. In an idle database, only the passing of time can make work due. Thread-safe. */
public final class IdleBackoff {
    /** Well below the time after which a part that has not reported counts as down. */
    static final Duration IDLE_INTERVAL = Duration.ofSeconds(15);

    private final LongSupplier nanos;
    private boolean idle;
    private long lastPoll;

    IdleBackoff(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastPoll = nanos.getAsLong();
    }

    /** Follows the store on this bus. Without a store that reports idleness, every poll is due. */
    public static IdleBackoff on(Bus bus) {
        var backoff = new IdleBackoff(System::nanoTime);
        bus.subscribe(IdleApi.CHANGED, changed -> backoff.setIdle(changed.idle()));
        return backoff;
    }

    synchronized void setIdle(boolean idle) {
        this.idle = idle;
    }

    /** Whether the database is idle. */
    public synchronized boolean isIdle() {
        return idle;
    }

    /** Whether the caller should poll now. */
    public synchronized boolean isDue() {
        long now = nanos.getAsLong();
        if (idle && now - lastPoll < IDLE_INTERVAL.toNanos()) {
            return false;
        }
        lastPoll = now;
        return true;
    }
}
