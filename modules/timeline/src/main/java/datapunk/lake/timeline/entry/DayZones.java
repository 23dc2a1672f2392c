package datapunk.lake.timeline.entry;

import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** The time zones that the user was in, by local day. On a day with several, the one nearest in time counts. */
public final class DayZones {
    /** The user was in this zone from one instant to another, UTC milliseconds, both included. */
    public record Presence(long start, long end, ZoneId zone) {
        private long distance(long instant) {
            return Math.max(0, Math.max(start - instant, instant - end));
        }

        private long day(long instant) {
            long offset =
                    zone.getRules().getOffset(Instant.ofEpochMilli(instant)).getTotalSeconds();
            return Math.floorDiv(instant + offset * 1000, Fix.DAY);
        }
    }

    private final Map<Long, List<Presence>> byDay = new HashMap<>();

    /** The zones of these presences, which are in the order of time. */
    public DayZones(List<Presence> presences) {
        for (Presence presence : presences) {
            long lastDay = presence.day(presence.end());
            for (long day = presence.day(presence.start()); day <= lastDay; day++) {
                List<Presence> known = byDay.computeIfAbsent(day, _ -> new ArrayList<>(1));
                if (!known.isEmpty() && known.getLast().zone().equals(presence.zone())) {
                    Presence last = known.removeLast();
                    known.add(new Presence(last.start(), Math.max(last.end(), presence.end()), last.zone()));
                } else {
                    known.add(presence);
                }
            }
        }
    }

    /** The zone of a wall-clock time, given as if it were UTC; empty if nothing is known about that day. */
    public Optional<ZoneId> ofWallClock(long time) {
        List<Presence> known = byDay.getOrDefault(Math.floorDiv(time, Fix.DAY), List.of());
        if (known.size() == 1) {
            return Optional.of(known.getFirst().zone());
        }
        return known.stream()
                .min(Comparator.comparingLong(
                        presence -> presence.distance(WallClock.toInstant(time, presence.zone()))))
                .map(Presence::zone);
    }

    /** The zone at an instant in UTC milliseconds; empty if nothing is known about that day. */
    public Optional<ZoneId> at(long instant) {
        long utcDay = Math.floorDiv(instant, Fix.DAY);
        return LongStream.rangeClosed(utcDay - 1, utcDay + 1)
                .boxed()
                .flatMap(day ->
                        byDay.getOrDefault(day, List.of()).stream().filter(presence -> presence.day(instant) == day))
                .min(Comparator.comparingLong(presence -> presence.distance(instant)))
                .map(Presence::zone);
    }
}
