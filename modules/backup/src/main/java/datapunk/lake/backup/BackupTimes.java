package datapunk.lake.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/**
 * Judges the recorded times of backups and verifications. One from a clock that was ahead must not count as the latest,
 * or nothing would be due until that date.
 */
public final class BackupTimes {
    /** The clocks of two machines may differ, even by a time zone. */
    private static final Duration MAX_LEAD = Duration.ofDays(1);

    private BackupTimes() {}

    /** Whether a time can have passed already. */
    public static boolean isPlausible(Instant time) {
        return time.isBefore(latestPlausible());
    }

    /** Orders from new to old. Times that cannot have passed yet come last. */
    public static Comparator<Instant> newestFirst() {
        Instant limit = latestPlausible();
        return Comparator.comparing((Instant time) -> time.isBefore(limit))
                .thenComparing(Comparator.naturalOrder())
                .reversed();
    }

    private static Instant latestPlausible() {
        return Instant.now().plus(MAX_LEAD);
    }
}
