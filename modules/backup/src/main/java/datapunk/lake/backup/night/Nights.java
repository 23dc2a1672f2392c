package datapunk.lake.backup.night;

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
        ZonedDateTime tonight = now.atZone(zone).with(TIME);
        ZonedDateTime night = tonight.toInstant().isAfter(now) ? tonight.minusDays(1) : tonight;
        return last.isBefore(night.toInstant());
    }
}
