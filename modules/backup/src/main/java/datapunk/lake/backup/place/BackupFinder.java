package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.bucket.BucketUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Finds the backup that a person names. */
public record BackupFinder(BackupPlaces places) {

    /**
     * Finds a backup by its name, path or URL, or by a destination.
     *
     * @param takesNewest whether a destination with several backups means its newest; if not, it is refused
     * @throws BackupException when that is not one backup
     */
    public Entry find(String given, boolean takesNewest) throws IOException {
        try {
            return BucketUrl.isUrl(given) ? findUrl(BucketUrl.parse(given), takesNewest) : findPath(given, takesNewest);
        } catch (StoreException | IllegalArgumentException e) {
            throw new BackupException(String.valueOf(e.getMessage()), e);
        } catch (UnreadableException e) {
            throw new BackupException(e.getMessage() + ". Choose another backup from: " + list(), e);
        }
    }

    private static String list() {
        return CommandName.with("backup --list");
    }

    private static boolean has(BackupTarget target, String name) throws IOException {
        return target.store().find(name + "/" + Manifest.NAME).isPresent();
    }

    private Entry findUrl(BucketUrl url, boolean takesNewest) throws IOException {
        BackupTarget above = places.at(url.parent());
        return !url.trimmed().key().isEmpty() && has(above, url.name())
                ? above.entry(url.name())
                : choose(places.at(url), takesNewest);
    }

    private Entry findPath(String given, boolean takesNewest) throws IOException {
        Path path = Path.of(given).toAbsolutePath().normalize();
        if (path.toString().endsWith(BackupTarget.UNFINISHED)) {
            throw new BackupException(
                    given + " is incomplete and cannot be restored. Choose another backup from: " + list());
        }
        if (Files.exists(path.resolve(Manifest.NAME))) {
            return new BackupFolder(DurableFiles.folder(path))
                    .entry(path.getFileName().toString());
        }
        if (Files.exists(path)) {
            return choose(MountedDisks.findBackups(path), takesNewest);
        }
        for (BackupTarget target : places.all().reversed()) {
            if (target.names().contains(given)) {
                return target.entry(given);
            }
        }
        throw new BackupException("Backup " + given + " not found. Specify a folder, or list backups with: " + list());
    }

    private static Entry choose(BackupTarget target, boolean takesNewest) throws IOException {
        Set<String> names = target.names();
        List<Entry> entries = target.entries();
        if (entries.size() == 1 || (takesNewest && !entries.isEmpty())) {
            if (takesNewest && entries.size() < names.size()) {
                target.entry(Collections.max(names)); // fails if the newest is the one that was left out
            }
            return entries.getFirst();
        }
        if (entries.isEmpty() && !names.isEmpty()) {
            return target.entry(Collections.max(names)); // says why it is left out
        }
        throw new BackupException(
                entries.isEmpty()
                        ? target.location() + " is not a backup, and has no complete backup in it."
                        : target.location() + " contains " + entries.size()
                                + " backups. Specify one of them. The newest is "
                                + entries.getFirst().location());
    }
}
