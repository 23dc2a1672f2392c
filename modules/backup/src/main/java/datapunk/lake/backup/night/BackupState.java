package datapunk.lake.backup.night;

import datapunk.lake.backup.BackupTarget;
import java.time.Duration;
import java.util.Optional;

/**
 * What the nightly backups last found.
 *
 * @param problem why the last backup failed, or the next one will
 * @param isElsewhere whether another process makes them; empty until one was due
 * @param overdue for how long one has been due
 */
record BackupState(
        Optional<Listing> second,
        Optional<Listing> local,
        Optional<String> problem,
        Optional<Boolean> isElsewhere,
        Duration overdue) {
    static final BackupState UNKNOWN =
            new BackupState(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO);

    /** The listing of the second place, if it is still of this target. */
    Optional<Listing> findSecond(Optional<BackupTarget> target) {
        return second.filter(listing -> target.map(BackupTarget::location)
                .equals(Optional.of(listing.target().location())));
    }
}
