package datapunk.lake.store.query.vitals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.entry.DayZones;
import datapunk.lake.timeline.life.Position;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Divides time into the user's local days, without gaps or overlaps. Days are numbered from the epoch. */
final class LocalCalendar {
    private static final int CONTEXT_DAYS = 5;

    private final DayZones zones;
    private final ZoneId fallback;
    private final Map<Integer, Long> starts = new HashMap<>();

    LocalCalendar(DayZones zones, ZoneId fallback) {
        this.zones = zones;
        this.fallback = fallback;
    }

    /** The calendar around some days, by the user's stays. {@code zone} applies on days without one. */
    static LocalCalendar of(LakeSnapshot snapshot, int fromDay, int toDay, String zone) {
        Period period = Period.days(fromDay - CONTEXT_DAYS, toDay + CONTEXT_DAYS);
        Map<Position, ZoneId> byPlace = new HashMap<>();
        List<DayZones.Presence> presences = LifeScan.stays(snapshot, period).stream()
                .map(stay -> new DayZones.Presence(
                        Math.max(stay.start(), period.from()),
                        Math.min(stay.end(), period.to()),
                        byPlace.computeIfAbsent(
                                new Position(stay.lon(), stay.lat()),
                                _ -> WallClock.zoneAt(stay.lon() / 1e7, stay.lat() / 1e7))))
                .toList();
        return new LocalCalendar(
                new DayZones(keepNearTravel(presences, ZoneId.of(zone), period.firstDay())), ZoneId.of(zone));
    }

    /** Leaves out the presences that cannot change the zone of a day, because it has the fallback zone without them too. */
    static List<DayZones.Presence> keepNearTravel(List<DayZones.Presence> presences, ZoneId fallback, int firstDay) {
        var near = new BitSet();
        for (DayZones.Presence presence : presences) {
            if (!presence.zone().equals(fallback)) {
                near.set(
                        Math.max(0, utcDay(presence.start()) - firstDay - CONTEXT_DAYS),
                        utcDay(presence.end()) - firstDay + CONTEXT_DAYS);
            }
        }
        return presences.stream()
                .filter(presence ->
                        near.previousSetBit(utcDay(presence.end()) - firstDay) >= utcDay(presence.start()) - firstDay)
                .toList();
    }

    /** The UTC day of an instant in milliseconds. */
    static int utcDay(long instant) {
        return (int) Math.floorDiv(instant, Fix.DAY);
    }

    /** The first instant of a day, in milliseconds. */
    long start(int day) {
        return starts.computeIfAbsent(
                day,
                _ -> LocalDate.ofEpochDay(day)
                        .atStartOfDay(zone(day))
                        .toInstant()
                        .toEpochMilli());
    }

    /** The time zone in which a day begins. */
    ZoneId zone(int day) {
        return zones.ofWallClock(day * Fix.DAY)
                .or(() -> zones.ofWallClock((day * Fix.DAY) - 1))
                .orElse(fallback);
    }

    /** The day of an instant in milliseconds. */
    int dayOf(long instant) {
        int day = utcDay(instant);
        return instant >= start(day + 1) ? day + 1 : instant >= start(day) ? day : day - 1;
    }
}
