package datapunk.lake.timeline.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.timeline.entry.DayZones.Presence;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DayZonesTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final ZoneId PORTLAND = ZoneId.of("America/Los_Angeles");
    /** Leaves Berlin at 10:00 local time, and is in Portland from 13:00 to 22:00 local time on the same day. */
    private static final DayZones FLIGHT = new DayZones(List.of(
            new Presence(millis("21T12:00"), millis("23T09:00"), BERLIN),
            new Presence(millis("23T21:00"), millis("24T06:00"), PORTLAND)));

    private static long millis(String time) {
        return Instant.parse("2023-11-" + time + ":00Z").toEpochMilli();
    }

    @Test
    void aWallClockTimeGetsTheZoneItFitsBest() {
        assertEquals(Optional.of(BERLIN), FLIGHT.ofWallClock(millis("22T23:59")));
        assertEquals(Optional.of(BERLIN), FLIGHT.ofWallClock(millis("23T07:10")));
        assertEquals(Optional.of(PORTLAND), FLIGHT.ofWallClock(millis("23T23:30")));
    }

    @Test
    void anInstantGetsTheNearestZoneOfItsLocalDay() {
        assertEquals(Optional.of(BERLIN), FLIGHT.at(millis("23T10:00")));
        assertEquals(Optional.of(PORTLAND), FLIGHT.at(millis("24T07:59")));
    }

    @Test
    void otherDaysAreUnknown() {
        assertEquals(Optional.empty(), FLIGHT.ofWallClock(millis("24T00:10")));
        assertEquals(Optional.empty(), FLIGHT.at(millis("24T08:01")));
    }
}
