package datapunk.lake.bus;

import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets an account's word index catch up before the work that can wait, so that they do not share the processor. The
 * index claims priority, and the other modules of the process pause until it is released. A claim lapses after a limit,
 * or as soon as somebody needs the other work. Thread-safe.
 */
public final class IndexPriority {
    /** A very large import must not keep its emails from opening for longer. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private final Map<Owner, Long> deadlines = new HashMap<>();

    IndexPriority(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Claims priority. A claim is not renewed until it has been released. */
    public synchronized void claim(Owner owner) {
        deadlines.putIfAbsent(owner, nanos.getAsLong() + LIMIT.toNanos());
    }

    /** Ends a claim, because the index has caught up or cannot. */
    public synchronized void release(Owner owner) {
        deadlines.remove(owner);
        notifyAll();
    }

    /** Makes a claim lapse now, because somebody is waiting for the other work. */
    public synchronized void overrule(Owner owner) {
        deadlines.replace(owner, nanos.getAsLong());
        notifyAll();
    }

    /** Whether other work should pause. */
    public synchronized boolean isClaimed(Owner owner) {
        return countRemainingNanos(owner) > 0;
    }

    /** Blocks while other work should pause. An interrupt ends the wait, and stays set. */
    public synchronized void await(Owner owner) {
        try {
            while (isClaimed(owner)) {
                TimeUnit.NANOSECONDS.timedWait(this, countRemainingNanos(owner));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private long countRemainingNanos(Owner owner) {
        long now = nanos.getAsLong();
        return deadlines.getOrDefault(owner, now) - now;
    }
}
