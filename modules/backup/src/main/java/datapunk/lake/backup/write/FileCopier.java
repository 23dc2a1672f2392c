package datapunk.lake.backup.write;

import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.PlacedFile;
import datapunk.lake.backup.files.Transfer;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.logging.Logger;

/** Brings a lake's files to the target of a backup, unless they are there already. Thread-safe. */
final class FileCopier {
    private static final Logger LOG = Logger.getLogger(FileCopier.class.getName());

    /** What became of a file. */
    enum Fate {
        SAVED,
        /** The backup has it as it was, but its folder no longer does. */
        OUTLIVED,
        LEFT_OUT,
        UNREADABLE
    }

    /** A file as the backup has it, or else as the lake knows it. */
    record Outcome(ListedFile file, Fate fate) {}

    private final FileStores stores;
    private final BackupOrder order;
    private final SharedFiles shared;
    private final Path staging;
    private final LongConsumer counter;

    /** Files are written to {@code staging} first, and {@code counter} receives the size of each part that is done. */
    FileCopier(FileStores stores, BackupOrder order, SharedFiles shared, Path staging, LongConsumer counter) {
        this.stores = stores;
        this.order = order;
        this.shared = shared;
        this.staging = staging;
        this.counter = counter;
    }

    /** Whether the target has a file, and it is not known to be damaged. */
    boolean isSaved(ListedFile file) {
        return shared.has(file) && !order.damaged().contains(file.key());
    }

    /** Saves a file from the lake's store. Such a file never changes, so a hard link is as good as a copy. */
    Outcome saveStored(ListedFile file) throws IOException {
        OriginalStore originals = stores.originals();
        Path fresh = staging.resolve(UUID.randomUUID() + ".new");
        try {
            if (!order.protection().isEncrypted()
                    && !order.damaged().contains(file.key())
                    && Transfer.link(originals.folder().resolve(file.key()), fresh)) {
                return publish(fresh, file);
            }
            order.target().store().write(order.protection().locate(file.key()), file.bytes(), fresh, stored -> {
                try (OutputStream out = order.protection().wrap(stored)) {
                    Transfer.copyChecked(() -> originals.open(file.key()), file.sha256(), out, counter);
                }
            });
            return new Outcome(file, Fate.SAVED);
        } catch (UnreadableException e) {
            return fail(file, e);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /**
     * Saves a file from a folder. One that is gone stays in the backup as it was. So does the version that the lake has
     * located, if the file has changed since, because its records need that one.
     *
     * @param earlier the same file as the target has it from an earlier backup
     */
    Outcome saveInPlace(ListedFile file, Optional<ListedFile> earlier) throws IOException {
        var placed = new PlacedFile(file.name(), stores.buckets());
        Optional<StoredObject> now = placed.find();
        if (earlier.isPresent()) {
            ListedFile saved = earlier.get();
            boolean isCurrent = now.filter(found -> saved.isVersion(found.bytes(), found.modified()))
                    .isPresent();
            if (isCurrent || now.isEmpty() || saved.isVersion(file.bytes(), file.modified())) {
                counter.accept(file.bytes());
                // A file that was only copied has another time, and is no loss.
                boolean isThere =
                        now.filter(found -> found.bytes() == saved.bytes()).isPresent();
                return new Outcome(saved, isThere ? Fate.SAVED : Fate.OUTLIVED);
            }
        }
        Path fresh = staging.resolve(UUID.randomUUID() + ".new");
        try {
            long modified = now.orElseThrow(() -> new UnreadableException("it is gone or cannot be reached", null))
                    .modified();
            Transfer.Copied copied;
            try (OutputStream out = order.protection().create(fresh)) {
                copied = Transfer.copy(placed::open, out, counter);
            } catch (StoreException e) {
                throw new UnreadableException(e.getMessage(), e); // the user's bucket, not the target
            }
            var saved = new ListedFile(
                    OriginalKey.of(file.owner(), copied.sha256()),
                    copied.bytes(),
                    file.name(),
                    file.source(),
                    modified);
            return isSaved(saved) ? new Outcome(saved, Fate.SAVED) : publish(fresh, saved);
        } catch (UnreadableException e) {
            return earlier.map(kept -> new Outcome(kept, Fate.OUTLIVED)).orElseGet(() -> fail(file, e));
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private Outcome publish(Path fresh, ListedFile file) throws IOException {
        order.target().store().move(fresh, order.protection().locate(file.key()), _ -> {});
        return new Outcome(file, Fate.SAVED);
    }

    private static Outcome fail(ListedFile file, UnreadableException cause) {
        LOG.fine(() -> "event=file-not-backed-up file=" + file.key() + file.source() + " why=\"" + cause + "\"");
        return new Outcome(file, Fate.UNREADABLE);
    }
}
