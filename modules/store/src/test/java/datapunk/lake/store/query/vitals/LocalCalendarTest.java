package datapunk.lake.store.query.vitals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Fix;
import datapunk.lake.timeline.entry.DayZones;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LocalCalendarTest {
    private static long at(String instant) {
        return Instant.parse(instant).toEpochMilli();
    }

    private static int day(String date) {
        return (int) LocalDate.parse(date).toEpochDay();
    }

    @Test
    void daysFollowTheUserAndOtherwiseTheGivenZone() {
        var tokyo =
                new DayZones.Presence(at("2024-05-02T01:00:00Z"), at("2024-05-03T10:00:00Z"), ZoneId.of("Asia/Tokyo"));
        var calendar = new LocalCalendar(new DayZones(List.of(tokyo)), ZoneId.of("America/New_York"));
        assertEquals(day("2024-05-03"), calendar.dayOf(at("2024-05-02T15:00:00Z")));
        assertEquals(day("2024-05-04"), calendar.dayOf(at("2024-05-03T15:00:00Z")));
        assertEquals(day("2024-05-09"), calendar.dayOf(at("2024-05-10T03:59:59Z")));
    }

    @Test
    void theDayOnWhichClocksGoBackHas25Hours() {
        var calendar = new LocalCalendar(new DayZones(List.of()), ZoneId.of("Europe/Berlin"));
        assertEquals(25 * 3_600_000L, calendar.start(day("2024-10-28")) - calendar.start(day("2024-10-27")));
    }

    @Test
    void thePresencesFarFromTravelChangeNoDay() {
        var random = new Random(1);
        ZoneId home = ZoneId.of("Pacific/Kiritimati");
        List<ZoneId> abroad = List.of(ZoneId.of("Pacific/Pago_Pago"), ZoneId.of("Europe/Berlin"));
        List<DayZones.Presence> all = new ArrayList<>();
        long start = 10_000 * Fix.DAY;
        while (start < 20_000 * Fix.DAY) {
            long end = start + random.nextLong(2 * Fix.DAY);
            all.add(new DayZones.Presence(start, end, random.nextInt(20) == 0 ? abroad.get(random.nextInt(2)) : home));
            start = end + random.nextLong(2 * Fix.DAY);
        }
        List<DayZones.Presence> kept = LocalCalendar.keepNearTravel(all, home, 10_000);
        assertTrue(kept.size() < all.size() / 2);
        var plain = new LocalCalendar(new DayZones(all), home);
        var reduced = new LocalCalendar(new DayZones(kept), home);
        for (int day = 10_000; day < 20_000; day++) {
            assertEquals(plain.zone(day), reduced.zone(day), "day " + day);
        }
    }
}
