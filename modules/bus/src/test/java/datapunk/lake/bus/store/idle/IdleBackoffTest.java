package datapunk.lake.bus.store.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleBackoffTest {
    private final AtomicLong nanos = new AtomicLong();
    private final IdleBackoff backoff = new IdleBackoff(nanos::get);

    private long pollsInSeconds(int seconds) {
        return IntStream.range(0, seconds)
                .filter(_ -> nanos.addAndGet(1_000_000_000) > 0 && backoff.isDue())
                .count();
    }

    @Test
    void anIdleDatabaseIsStillPolledAndActivityEndsTheBackoffAtOnce() {
        assertEquals(60, pollsInSeconds(60));
        backoff.setIdle(true);
        assertEquals(4, pollsInSeconds(61));
        backoff.setIdle(false);
        assertTrue(backoff.isDue());
    }
}
