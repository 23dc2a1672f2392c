package datapunk.lake.timeline.track;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FillingTest {
    private static final long HOUR = 3_600_000;

    /** A device that records its position every hour, both ends included. */
    private static Track hourly(int device, int from, int to) {
        Track track = new Track(10, device);
        for (int hour = from; hour <= to; hour++) {
            track.add(hour * HOUR, 0, 0, 10, false, Double.NaN, Motion.UNKNOWN);
        }
        return track;
    }

    @Test
    void whatAnotherDeviceToldIsKnownAndEndsAtMidnight() {
        Track own = hourly(0, 0, 20);
        own.add(hourly(0, 30, 40), 0, 11);
        Track whole = TrackMerger.merge(own, Map.of(new PersonalDevice.Source(3, Role.BACKUP), hourly(3, 10, 29)));
        assertEquals(
                List.of(new Filling(21 * HOUR, 23 * HOUR, 3), new Filling(24 * HOUR, 29 * HOUR, 3)), Filling.of(whole));
        assertEquals(List.of(), Filling.of(own));
    }
}
