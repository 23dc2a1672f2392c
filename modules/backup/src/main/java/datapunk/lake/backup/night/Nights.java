package datapunk.lake.backup.night;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** Decides when a nightly backup is due. A machine that was off at night makes up for it when it is on again. */
public final class Nights {
    /** When nobody uses the lake, and after the hour that a change of the clocks may skip or repeat. */
    private static final LocalTime TIME = LocalTime.of(3, 30);

    private Nights() {}

    /**
     * Whether a night has passed since the last backup.
     *
     * @param last when that was, or when the lake was created
     */
    public static boolean isDue(Instant last, Instant now, ZoneId zone) {
        return !now.isBefore(next(last, zone));
    }

    /** For how long a backup has been due; zero if it is not. */
    public static Duration overdue(Instant last, Instant now, ZoneId zone) {
        return isDue(last, now, zone) ? Duration.between(next(last, zone), now) : Duration.ZERO;
    }

    private static Instant next(Instant last, ZoneId zone) {
        ZonedDateTime night = last.atZone(zone).with(TIME);
        return (night.toInstant().isAfter(last) ? night : night.plusDays(1).with(TIME)).toInstant();
    }
}
