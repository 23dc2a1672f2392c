package datapunk.lake.ingest.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LullTest {
    private long millis;
    private final Lull lull = new Lull(() -> Duration.ofMillis(millis).toNanos());

    /** How many of the next milliseconds the re-read may use. */
    private int countWorked(int duration, boolean isInUse) {
        int worked = 0;
        for (int i = 0; i < duration; i++, millis++) {
            if (isInUse) {
                lull.noteUse();
            }
            worked += lull.findRest().isZero() ? 1 : 0;
        }
        return worked;
    }

    @Test
    void aRereadRestsUntilTheLakeIsQuietButIsNeverStarved() {
        assertEquals(1000, countWorked(1000, false));
        lull.noteUse();
        assertEquals(1000, countWorked(3000, false));
        assertEquals(10 * 250, countWorked(10 * 5250, true));
    }
}
