package datapunk.lake.recovery;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of point-in-time recovery for the managed PostgreSQL.
 *
 * @param archive the archive's folder; empty if archiving is off
 * @param days how far back recovery must be possible
 */
public record RecoveryConfig(Optional<Path> archive, int days) {
    /** Why the settings have no effect with another database. */
    public static final String MANAGED_ONLY = "lake.recovery.archive applies only to the managed PostgreSQL. A cluster"
            + " has its archive in the cluster file, and an external server needs its own tools.";
}
