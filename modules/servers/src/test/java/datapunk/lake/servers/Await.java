package datapunk.lake.servers;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for something that a server does by itself. */
final class Await {
    /** Longest wait of a test; reaching it means that something hangs. */
    private static final long GUARD_NANOS = TimeUnit.MINUTES.toNanos(2) * Integer.getInteger("lake.timeoutFactor", 1);

    private static final long STEP_NANOS = 20_000_000;

    private Await() {}

    /** Something that may fail at first. */
    interface Attempt<T> {
        T make() throws Exception;
    }

    /** Tries again until an attempt succeeds. @return its result */
    static <T> T success(Attempt<T> attempt) throws Exception {
        long begun = System.nanoTime();
        while (true) {
            try {
                return attempt.make();
            } catch (Exception e) {
                if (System.nanoTime() - begun > GUARD_NANOS) {
                    throw e;
                }
                LockSupport.parkNanos(STEP_NANOS);
            }
        }
    }

    /** Waits until a condition is true. @param what for the message, such as "it runs again" */
    static void until(String what, Attempt<Boolean> so) throws Exception {
        success(() -> {
            if (!so.make()) {
                throw new IllegalStateException("waited in vain until " + what);
            }
            return true;
        });
    }
}
