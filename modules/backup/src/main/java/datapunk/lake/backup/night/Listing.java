package datapunk.lake.backup.night;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupPlaces;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backups at a target, as they were last read.
 *
 * @param version changes when they should be read again
 * @param entries newest first
 * @param readable those that need the lake's key or none
 * @param problem why no backup can be written there
 */
record Listing(
        BackupTarget target, String version, List<Entry> entries, List<Backup> readable, Optional<String> problem) {

    Listing {
        entries = List.copyOf(entries);
        readable = List.copyOf(readable);
    }

    /** Reads them, unless {@code known} is still right. A bucket that has failed is asked again in the next minute. */
    static Listing read(BackupTarget target, Optional<Listing> known, BackupPlaces places) {
        Optional<RecoveryKey> key = places.keys().find();
        Optional<String> problem = target.problem(places.data());
        String failed = target.location() + Instant.now().truncatedTo(ChronoUnit.MINUTES);
        try {
            String version = target.location() + target.revision() + key.map(RecoveryKey::id) + problem;
            if (known.isPresent() && Set.of(version, failed).contains(known.get().version)) {
                return known.get();
            }
            List<Entry> entries = target.entries();
            return new Listing(target, version, entries, Backup.openAll(entries, key), problem);
        } catch (IOException e) {
            return new Listing(
                    target,
                    failed,
                    List.of(),
                    List.of(),
                    problem.or(() -> Optional.of(String.valueOf(e.getMessage()))));
        }
    }

    Optional<Backup> newest() {
        return readable.stream().findFirst();
    }
}
