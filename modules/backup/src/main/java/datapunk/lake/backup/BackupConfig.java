package datapunk.lake.backup;

import java.time.Duration;
import java.time.Instant;

/**
 * When the lake makes backups by itself, and where.
 *
 * @param target where backups are kept ({@code lake.backup.folder})
 * @param keep number of nightly ones that are kept; 0 when none are made ({@code lake.backup.keep})
 * @param created when the lake was created; the first backup is made in the night after
 * @param quiet how long a lake that has just started is left alone
 * @param interval between two looks whether something is to be done
 */
public record BackupConfig(BackupTarget target, int keep, Instant created, Duration quiet, Duration interval) {
    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    public BackupConfig {
        if (keep < 0) {
            throw new IllegalArgumentException("lake.backup.keep must not be negative");
        }
    }

    /** The configuration of a lake. */
    public static BackupConfig of(BackupTarget target, int keep, Instant created) {
        return new BackupConfig(target, keep, created, QUIET, INTERVAL);
    }
}
