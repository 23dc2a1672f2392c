package datapunk.lake.app.config;

import datapunk.lake.recovery.RecoveryConfig;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings for storage beyond one machine.
 *
 * @param cluster the folder with this host's cluster configuration; empty for a single machine
 */
public record StorageConfig(Optional<Path> cluster, RecoveryConfig recovery, ObjectsConfig objects) {
    /** A single machine without an archive. */
    public static final StorageConfig LOCAL =
            new StorageConfig(Optional.empty(), new RecoveryConfig(Optional.empty(), 14), ObjectsConfig.LOCAL);

    static StorageConfig of(Settings s, Path data) {
        return new StorageConfig(
                s.path(Setting.CLUSTER_FOLDER, data),
                new RecoveryConfig(
                        s.path(Setting.RECOVERY_ARCHIVE, data), (int) s.number(Setting.RECOVERY_DAYS, 1, 3650)),
                ObjectsConfig.of(s, data));
    }
}
