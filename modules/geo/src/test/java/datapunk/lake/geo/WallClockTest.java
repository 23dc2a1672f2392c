package datapunk.lake.geo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class WallClockTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static long millis(String time) {
        return Instant.parse(time + ":00Z").toEpochMilli();
    }

    @Test
    void findsTheZoneOfAPosition() {
        assertEquals(ZoneId.of("Asia/Tokyo"), WallClock.zoneAt(139.55, 35.32));
        assertEquals(ZoneId.of("America/Los_Angeles"), WallClock.zoneAt(-122.68, 45.52));
        assertEquals(ZoneId.of("Etc/GMT+2"), WallClock.zoneAt(-35, 20));
    }

    @Test
    void everyPositionHasAZoneThatJavaKnows() {
        for (int latitude = -90; latitude <= 90; latitude++) {
            for (int longitude = -180; longitude <= 180; longitude++) {
                long offset = WallClock.toInstant(0, WallClock.zoneAt(longitude, latitude));
                assertEquals(0, offset / (15 * 3_600_000L), longitude + " " + latitude);
            }
        }
    }

    @Test
    void aRepeatedTimeFollowsThePreviousOne() {
        long repeated = millis("2021-10-31T02:10");
        assertEquals(millis("2021-10-31T00:10"), WallClock.toInstant(repeated, BERLIN));
        assertEquals(millis("2021-10-31T00:10"), WallClock.toInstant(repeated, BERLIN, millis("2021-10-31T00:09")));
        assertEquals(millis("2021-10-31T01:10"), WallClock.toInstant(repeated, BERLIN, millis("2021-10-31T00:59")));
    }

    @Test
    void aSkippedTimeUsesTheOffsetBeforeTheChange() {
        assertEquals(millis("2021-03-28T01:30"), WallClock.toInstant(millis("2021-03-28T02:30"), BERLIN));
    }
}
