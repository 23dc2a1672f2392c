package datapunk.lake.bench.cluster;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Waits for states that are not announced. */
final class Poll {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private Poll() {}

    /** A condition. An exception counts as "not yet", because servers are expected to be down. */
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /**
     * Waits until a condition holds.
     *
     * @param what completes "Waited for ..."
     */
    static void until(String what, Condition condition) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(LIMIT);
        String last = "";
        while (Instant.now().isBefore(deadline)) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (IOException e) {
                last = " Last error: " + e;
            }
            pause(PAUSE);
        }
        throw new IOException("Waited " + LIMIT.toMinutes() + " minutes for " + what + "." + last);
    }

    static void pause(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** The seconds between two times, to the millisecond. */
    static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / 1000.0;
    }
}
