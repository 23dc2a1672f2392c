package datapunk.lake.backup.restore;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.OrderedWork;
import datapunk.lake.backup.files.PlacedFile;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.files.Transfer;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.bus.backup.BackupStatus.Step;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.LegacyOriginals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Brings the files of a backup into the lake's store. A file that is still in its folder stays there. */
final class FileRestore {
    private final Backup backup;
    private final FileStores stores;
    private final Path scratch;
    private final Path needed;
    private final AtomicLong done = new AtomicLong();
    private final Set<String> failed = new HashSet<>();
    private long newBytes;
    private long copiedBytes;
    private long stayed;

    /** Keeps its notes and unfinished files in {@code scratch}, which is on the disk of the data folder. */
    FileRestore(Backup backup, FileStores stores, Path scratch) {
        this.backup = backup;
        this.stores = stores;
        this.scratch = scratch;
        this.needed = scratch.resolve("needed");
    }

    /** Decides which files the store needs, and returns the space for them. */
    long plan(boolean withFolders) throws IOException {
        boolean isLinked = !backup.protection().isEncrypted()
                && backup.entry().target() instanceof BackupFolder folder
                && folder.isOnDiskOf(scratch);
        try (FileList files = backup.listFiles();
                Writer out = Files.newBufferedWriter(needed)) {
            files.forEach(file -> {
                if (PlacedFile.isPresent(file, stores.buckets())) {
                    stayed++;
                } else if (withFolders || !file.isInPlace()) {
                    out.write(file.json().encode() + "\n");
                    copiedBytes += file.bytes();
                    newBytes += isLinked || hasSameSize(file) ? 0 : file.bytes();
                }
            });
        }
        return newBytes;
    }

    private Path pathOf(ListedFile file) {
        return stores.originals().folder().resolve(file.key());
    }

    private boolean hasSameSize(ListedFile file) {
        return Files.isRegularFile(pathOf(file)) && pathOf(file).toFile().length() == file.bytes();
    }

    /** Copies them. One that is missing or damaged in the backup is left out. */
    void copy(Progress progress) throws IOException {
        var store = new FolderStore(Files.createDirectories(stores.originals().folder()));
        try (FileList files = FileList.read(Files.newInputStream(needed));
                var work = new OrderedWork<Optional<ListedFile>>(
                        lost -> lost.ifPresent(file -> failed.add(file.key())),
                        () -> progress.at(Step.FILES, "copying files", done.get(), copiedBytes))) {
            files.forEach(file -> work.add(() -> take(file, store) ? Optional.empty() : Optional.of(file)));
            work.finish();
        }
    }

    /** A file that the store has already is read too, because damage to it may be the reason for the restore. */
    private boolean take(ListedFile file, FolderStore store) throws IOException {
        if (hasSameSize(file) && isSound(file, pathOf(file))) {
            return true;
        }
        Path fresh = scratch.resolve(UUID.randomUUID().toString());
        try {
            if (backup.findShared(file)
                    .filter(shared -> Transfer.link(shared, fresh))
                    .isEmpty()) {
                try (OutputStream out = Files.newOutputStream(fresh)) {
                    backup.copyShared(file, out, done::addAndGet);
                }
            } else if (!isSound(file, fresh)) {
                return false;
            }
            store.move(fresh, file.key(), _ -> {});
            return true;
        } catch (UnreadableException _) {
            return false;
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private boolean isSound(ListedFile file, Path path) throws IOException {
        try {
            Transfer.copyChecked(
                    () -> Files.newInputStream(path), file.sha256(), OutputStream.nullOutputStream(), done::addAndGet);
            return true;
        } catch (UnreadableException _) {
            return false;
        }
    }

    /** Tells the restored database where the files are now, and asks it which ones it still lacks. */
    BackupRestore.FileCounts settle(Connection connection) throws IOException, SQLException {
        var kept = new KeptSources(connection);
        try (kept;
                FileList files = FileList.read(Files.newInputStream(needed))) {
            files.forEach(file -> {
                if (!failed.contains(file.key())) {
                    kept.add(file);
                }
            });
        }
        connection.commit();
        return new BackupRestore.FileCounts(kept.count(), stayed, findMissing(new ServedFiles(connection)));
    }

    /** The database is asked, because a backup cannot know of the files that it left out or that an older release did. */
    private List<String> findMissing(ServedFiles served) throws IOException, SQLException {
        List<String> sources = new ArrayList<>();
        served.forEachInPlace(file -> {
            if (new PlacedFile(file.name(), stores.buckets()).find().isEmpty()) {
                sources.add(file.source());
            }
        });
        Set<String> unmoved =
                new LegacyOriginals(stores.originals().folder()).list().keySet();
        Set<String> keys = new HashSet<>();
        served.forEachStored(file -> {
            if (failed.contains(file.key())
                    ? !isInSharedStore(file)
                    : !unmoved.contains(file.sha256()) && !Files.exists(pathOf(file)) && !isInSharedStore(file)) {
                keys.add(file.key());
            }
        });
        return served.nameLosses(sources, keys);
    }

    private boolean isInSharedStore(ListedFile file) throws IOException {
        Optional<ObjectStore> shared = stores.originals().shared();
        try {
            return shared.isPresent() && shared.get().find(file.key()).isPresent();
        } catch (StoreException _) {
            return false;
        }
    }
}
