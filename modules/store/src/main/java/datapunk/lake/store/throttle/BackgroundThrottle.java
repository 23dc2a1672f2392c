package datapunk.lake.store.throttle;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Lets background work rest while people ask, and shortly after. It never has to wait for long: while somebody asks all
 * the time, it still works for a quarter of the time, in turns so short that nobody notices them. Thread-safe.
 */
public final class BackgroundThrottle {
    /** Somebody who asks goes on asking, so the work rests for so long after the last answer. */
    static final long LINGER_NANOS = 300_000_000;
    /** Background work and rest alternate in turns of this length together. */
    static final long TURN_NANOS = 20_000_000;
    /** The part of a turn in which background work goes on. */
    static final long WORK_NANOS = TURN_NANOS / 4;

    private final LongSupplier nanos;
    private final AtomicInteger open = new AtomicInteger();
    private volatile long restUntil;
    private volatile long lastStep;

    /** A throttle by this clock, such as {@link System#nanoTime}. */
    public BackgroundThrottle(LongSupplier nanos) {
        this.nanos = nanos;
        this.restUntil = nanos.getAsLong();
        this.lastStep = restUntil - LINGER_NANOS;
    }

    /** Somebody asks. @return to be run when they have their answer */
    public Runnable asked() {
        open.incrementAndGet();
        return () -> {
            askedElsewhere();
            open.decrementAndGet();
        };
    }

    /** Somebody has just asked another process. */
    public void askedElsewhere() {
        restUntil = nanos.getAsLong() + LINGER_NANOS;
    }

    /** Whether there is background work in this process. */
    public boolean isNeeded() {
        return nanos.getAsLong() - lastStep < LINGER_NANOS;
    }

    /** Whether somebody is waiting for a response, or was just now. */
    public boolean isAsked() {
        return open.get() > 0 || nanos.getAsLong() - restUntil < 0;
    }

    /** How long background work has to rest now, 0 if it may go on. */
    public long restNanos() {
        long now = nanos.getAsLong();
        lastStep = now;
        if (!isAsked()) {
            return 0;
        }
        long inTurn = Math.floorMod(now, TURN_NANOS);
        return inTurn < WORK_NANOS ? 0 : TURN_NANOS - inTurn;
    }

    /** Returns when background work may go on. */
    public void rest() {
        for (long rest = restNanos(); rest > 0; rest = restNanos()) {
            LockSupport.parkNanos(rest);
        }
    }
}
