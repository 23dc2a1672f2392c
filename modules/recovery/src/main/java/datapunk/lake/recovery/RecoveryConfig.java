package datapunk.lake.recovery;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of point-in-time recovery for the managed PostgreSQL.
 *
 * @param archive the archive's folder; empty if archiving is off
 * @param days how far back recovery must be possible
 */
public record RecoveryConfig(Optional<Path> archive, int days) {}
