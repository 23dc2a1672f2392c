package datapunk.lake.formats.crash;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Lets a suspect be read while no other reader of this process runs, so that a crash can only be its own. */
final class Trials {
    /** A reader that hangs on a dead drive must not hold up the others for ever. */
    private static final long LONGEST_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();
    private static final Set<Trail> TRAILS = ConcurrentHashMap.newKeySet();
    private static final AtomicReference<@Nullable Trial> CURRENT = new AtomicReference<>();

    private record Trial(Trail trail, long begun) {
        boolean isOverdue(long limit) {
            return System.nanoTime() - begun > limit || Thread.currentThread().isInterrupted();
        }
    }

    static {
        // A reader that is still running when the lake is stopped has not crashed it.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> TRAILS.forEach(Trail::delete), "crash-trails"));
    }

    private Trials() {}

    static void add(Trail trail) {
        TRAILS.add(trail);
    }

    static void remove(Trail trail) {
        TRAILS.remove(trail);
    }

    /** Waits until no suspect is being read. */
    static void awaitNone() {
        for (Trial trial = CURRENT.get(); trial != null && !trial.isOverdue(2 * LONGEST_NANOS); trial = CURRENT.get()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Stops the other readers at their next step, and waits until they are there. */
    static void begin(Trail trail) {
        Trial own;
        Trial other;
        do {
            awaitNone();
            other = CURRENT.get();
            own = new Trial(trail, System.nanoTime());
        } while ((other != null && !other.isOverdue(2 * LONGEST_NANOS)) || !CURRENT.compareAndSet(other, own));
        while (TRAILS.stream().anyMatch(Trail::isReading) && !own.isOverdue(LONGEST_NANOS)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    static void end(Trail trail) {
        CURRENT.updateAndGet(trial -> trial != null && trial.trail().equals(trail) ? null : trial);
    }
}
