package datapunk.lake.backup.write;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.BackupTimes;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.key.RecoveryKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes the old backups at a target, and the shared files that no backup needs any more. Backups that another key has
 * encrypted are left alone.
 *
 * @param data the lake's data folder
 * @param key the lake's recovery key
 */
public record Pruning(BackupTarget target, Path data, Optional<RecoveryKey> key) {

    /** Applies a retention, which also counts the backups {@code elsewhere}. */
    public void deleteOld(Retention retention, List<Backup> elsewhere, Instant now) throws IOException {
        try (var session = target.open(data)) {
            List<Backup> all = new ArrayList<>(Backup.openAll(target.entries(), key));
            all.addAll(elsewhere);
            all.sort(Comparator.comparing(Backup::made, BackupTimes.newestFirst()));
            for (Backup old : retention.findSurplus(all, now, ZoneId.systemDefault())) {
                if (!elsewhere.contains(old)) {
                    session.delete(old.entry().name());
                }
            }
            deleteUnneeded(session, Protection.NONE);
            if (key.isPresent()) {
                deleteUnneeded(session, Protection.of(key.get()));
            }
        }
    }

    /** A bucket has no lock, so the backups are read again before anything is deleted: one may have been finished meanwhile. */
    private void deleteUnneeded(BackupTarget.Session session, Protection protection) throws IOException {
        Optional<Set<Long>> needed = findNeeded(protection);
        if (needed.isEmpty()) {
            return;
        }
        List<String> unneeded = new ArrayList<>();
        SharedFiles.forEach(target.store(), protection, object -> {
            if (!needed.get().contains(SharedFiles.fingerprint(object.key()))) {
                unneeded.add(object.key());
            }
        });
        if (session.sweep() && !unneeded.isEmpty() && findNeeded(protection).equals(needed)) {
            for (String object : unneeded) {
                target.store().delete(object);
            }
        }
    }

    /** Empty if a backup is damaged or of a newer format, because it may need any file. */
    private Optional<Set<Long>> findNeeded(Protection protection) throws IOException {
        List<Entry> entries = target.entries();
        if (entries.size() != target.names().size()) {
            return Optional.empty();
        }
        Set<Long> needed = new HashSet<>();
        for (Entry entry : entries) {
            if (entry.cover().keyId().equals(protection.keyId())) {
                try (FileList files = Backup.open(entry, key::orElseThrow).listFiles()) {
                    files.forEach(file -> needed.add(SharedFiles.fingerprint(protection.locate(file.key()))));
                } catch (UnreadableException _) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(needed);
    }
}
