package datapunk.lake.backup.night;

import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.Retention;
import java.time.Duration;
import java.time.Instant;

/**
 * When the lake makes and verifies backups by itself, and where.
 *
 * @param verifyDays between two verifications; 0 for none
 * @param created when the lake was created; the first backup is made in the night after
 * @param quiet how long a lake that has just started is left alone
 * @param interval between two looks whether something is to be done
 */
public record BackupConfig(
        BackupPlaces places, Retention retention, int verifyDays, Instant created, Duration quiet, Duration interval) {
    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The configuration of a lake. */
    public static BackupConfig of(BackupPlaces places, Retention retention, int verifyDays, Instant created) {
        return new BackupConfig(places, retention, verifyDays, created, QUIET, INTERVAL);
    }

    boolean isNightly() {
        return retention.days() > 0;
    }
}
