package datapunk.lake.geo;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * Converts wall-clock times to instants. A wall-clock time is passed as the milliseconds it would have if it were UTC.
 */
public final class WallClock {
    private WallClock() {}

    /** The time zone of a position in degrees. */
    public static ZoneId zoneAt(double longitude, double latitude) {
        long cell = ZOrder.parent(ZOrder.code(ZOrder.x(longitude), ZOrder.y(latitude)), Gazetteer.LEVEL);
        return ZoneId.of(Gazetteer.load().timeZoneOfCell(cell));
    }

    /**
     * The instant in UTC milliseconds. A time that occurs twice when clocks go back is the earlier one; a time that is
     * skipped when they go forward uses the offset before the change.
     */
    public static long toInstant(long wallClock, ZoneId zone) {
        return in(wallClock, zone).toInstant().toEpochMilli();
    }

    /**
     * The instant of a time in a series. A time that occurs twice is the one closer to the previous time.
     *
     * @param previous the previous instant of the series, UTC milliseconds
     */
    public static long toInstant(long wallClock, ZoneId zone, long previous) {
        ZonedDateTime time = in(wallClock, zone);
        long earlier = time.toInstant().toEpochMilli();
        long later = time.withLaterOffsetAtOverlap().toInstant().toEpochMilli();
        return previous > earlier + (later - earlier) / 2 ? later : earlier;
    }

    /** Finds the next local midnight or change of the clock after a time, whichever comes first, in UTC milliseconds. */
    public static long findNextDateOrOffset(long time, ZoneId zone) {
        ZonedDateTime local = Instant.ofEpochMilli(time).atZone(zone);
        long midnight = local.toLocalDate().plusDays(1).atStartOfDay().toEpochSecond(local.getOffset());
        var change = zone.getRules().nextTransition(local.toInstant());
        return 1000 * (change == null ? midnight : Math.min(midnight, change.toEpochSecond()));
    }

    private static ZonedDateTime in(long wallClock, ZoneId zone) {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(wallClock), ZoneOffset.UTC)
                .atZone(zone);
    }
}
