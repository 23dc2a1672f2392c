package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/**
 * Selects the appointments that the days of a period show, for an export.
 *
 * <p>A period has no zone, but all-day and floating appointments need its dates. If it consists of whole days in some
 * zone, its ends are midnights: 04:00 UTC on 1 June is the start of 1 June in New York, and so is 22:00 UTC on 31 May in
 * Berlin. Any other period, such as a trip, is read on the clock of where the user was.
 */
public final class PeriodAppointments {
    private static final long QUARTER_HOUR = 900_000;
    private static final long HOUR = 3_600_000;

    /** UTC+13:45. Midnight in UTC+14 is also midnight in Hawaii, where more people live. */
    private static final long LARGEST_OFFSET = 14 * HOUR - QUARTER_HOUR;

    private PeriodAppointments() {}

    /** The IDs of the appointments with an occurrence in a period. A series includes its changed occurrences. */
    public static List<UUID> select(LakeSnapshot snapshot, Period period) {
        Period local = toWallClock(snapshot, period);
        UUID[] shown = Calendar.of(snapshot).stream()
                .filter(one -> occursIn(one, one.isWholeDay() || one.isWallClock() ? local : period))
                .map(Calendar.Appointment::id)
                .toArray(UUID[]::new);
        return snapshot.rows("entry_whole_series", (Object) shown).stream()
                .map(row -> row.getUUID(0))
                .toList();
    }

    private static boolean occursIn(Calendar.Appointment appointment, Period period) {
        long from = Math.max(period.from(), -ItemId.LAST_TIME);
        long to = Math.min(period.to(), ItemId.LAST_TIME);
        return appointment.occurrences().between(from, to).anyMatch(span -> {
            long start = span.start().orElseThrow();
            return Things.overlaps(start, span.end().orElse(start), period);
        });
    }

    private static Period toWallClock(LakeSnapshot snapshot, Period period) {
        boolean hasStart = period.from() > Period.ALWAYS.from();
        boolean hasEnd = period.to() < Period.ALWAYS.to();
        // A change of the clocks adds or takes an hour.
        long length = period.to() - period.from() + HOUR;
        boolean lastsWholeDays = !hasStart || !hasEnd || (length >= Fix.DAY && length % Fix.DAY <= 2 * HOUR);
        boolean isOnQuarters =
                (!hasStart || period.from() % QUARTER_HOUR == 0) && (!hasEnd || period.to() % QUARTER_HOUR == 0);
        LongUnaryOperator convert = lastsWholeDays && isOnQuarters
                ? time -> findMidnight(snapshot, time)
                : time -> readUsersClock(snapshot, time);
        long from = hasStart ? convert.applyAsLong(period.from()) : period.from();
        long to = hasEnd ? convert.applyAsLong(period.to()) : period.to();
        return new Period(from, Math.max(to, from + 1));
    }

    /** Across the date line, one instant is midnight of two dates. Where the user was decides between them. */
    private static long findMidnight(LakeSnapshot snapshot, long time) {
        long local = readUsersClock(snapshot, time);
        return local % Fix.DAY == 0 ? local : Math.floorDiv(time + LARGEST_OFFSET, Fix.DAY) * Fix.DAY;
    }

    private static long readUsersClock(LakeSnapshot snapshot, long time) {
        ZoneId zone = new Whereabouts(snapshot, new Period(time, time + 1), ZoneOffset.UTC)
                .at(time)
                .orElse(ZoneOffset.UTC);
        return time
                + 1000L * zone.getRules().getOffset(Instant.ofEpochMilli(time)).getTotalSeconds();
    }
}
