package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A night belongs to the town in which the person spent most of the time from midnight to six.
 *
 * @param date the day that begins with it
 * @param stay the longest one of that night in that town
 */
public record Night(LocalDate date, Stay stay) {
    private static final long SIX_HOURS = 6 * 3_600_000L;

    /** The nights that somebody spent at a place, and not on a journey. All lists are in order. */
    public static List<Night> of(List<LocalDay> days, List<Stay> allStays, List<Move> moves, Localities localities) {
        List<Stay> stays = Countries.withoutChanges(allStays, moves);
        List<Night> nights = new ArrayList<>();
        int first = 0;
        for (LocalDay day : days) {
            long end = day.start() + SIX_HOURS;
            while (first < stays.size() && stays.get(first).end() <= day.start()) {
                first++;
            }
            Map<String, Long> towns = new HashMap<>();
            for (int i = first; i < stays.size() && stays.get(i).start() < end; i++) {
                towns.merge(localities.of(stays.get(i)).town(), common(stays.get(i), day.start(), end), Long::sum);
            }
            Stay longest = null;
            for (int i = first; i < stays.size() && stays.get(i).start() < end; i++) {
                if (longest == null || isBetter(stays.get(i), longest, towns, localities, day.start(), end)) {
                    longest = stays.get(i);
                }
            }
            if (longest != null && !isMorningArrival(longest, day, localities)) {
                nights.add(new Night(day.date(), longest));
            }
        }
        return nights;
    }

    /** After a flight to the east, the first six hours of a day can reach far into the morning. */
    private static boolean isMorningArrival(Stay stay, LocalDay day, Localities localities) {
        return stay.start()
                >= day.date().atStartOfDay(localities.zone(stay)).toInstant().toEpochMilli() + SIX_HOURS;
    }

    private static boolean isBetter(
            Stay stay, Stay than, Map<String, Long> towns, Localities localities, long start, long end) {
        long town = towns.getOrDefault(localities.of(stay).town(), 0L);
        long otherTown = towns.getOrDefault(localities.of(than).town(), 0L);
        return town > otherTown || town == otherTown && common(stay, start, end) > common(than, start, end);
    }

    /** How long a stay lasts in the night with which a day begins, milliseconds; negative if not at all. */
    static long millisOf(Stay stay, LocalDay day) {
        return common(stay, day.start(), day.start() + SIX_HOURS);
    }

    private static long common(Stay stay, long start, long end) {
        return Math.min(stay.end(), end) - Math.max(stay.start(), start);
    }
}
