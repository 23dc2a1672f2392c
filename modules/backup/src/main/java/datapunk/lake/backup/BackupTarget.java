package datapunk.lake.backup;

import datapunk.lake.backup.files.Transfer;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.objects.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.logging.Logger;

/** Where backups are kept: a folder, or a prefix in a bucket. Both have the same layout. */
public sealed interface BackupTarget permits BackupFolder, BackupBucket {
    /** How the name of a backup starts. */
    String PREFIX = "lake-";

    /** How the name of something that is being written or deleted ends. */
    String UNFINISHED = ".unfinished";

    /** A finished backup, as far as it can be known without its key. */
    record Entry(BackupTarget target, String name, Cover cover) {
        /** Its path or URL. */
        public String location() {
            return target.location() + "/" + name;
        }

        /** Whether this key opens it, or it needs none. */
        public boolean opensWith(Optional<RecoveryKey> key) {
            return cover.keyId().isEmpty() || cover.keyId().equals(key.map(RecoveryKey::id));
        }
    }

    /** The right to write and delete backups. */
    interface Session extends Closeable {
        /** Creates the empty folder in which a backup is put together. It is deleted with the session. */
        Path stage(String name) throws IOException;

        /** Turns that folder into a backup, which appears whole or not at all. */
        void publish(Path staged, String name, LongConsumer counter) throws IOException;

        /** Deletes a backup, which disappears at once. */
        void delete(String name) throws IOException;

        /**
         * Deletes what failed backups have left, unless another process is writing one.
         *
         * @return whether none is, so that shared files may be deleted too
         */
        boolean sweep() throws IOException;
    }

    /** Its objects. */
    ObjectStore store();

    /** The names of the finished backups. */
    Set<String> names() throws IOException;

    /** A cheap value that changes when {@link #entries} should be read again. */
    long revision() throws IOException;

    /** Why no backup can be written for the lake in this data folder, if that is known without trying. */
    Optional<String> problem(Path data);

    /** Whether it is in this data folder, and on its disk. */
    boolean isInside(Path data);

    /**
     * Begins to write, for the lake in this data folder.
     *
     * @throws BackupException when it is unavailable or in use
     */
    Session open(Path data) throws IOException;

    /** The path or URL. */
    default String location() {
        return store().location();
    }

    /**
     * The backup with this name.
     *
     * @throws UnreadableException when it has no sound manifest
     * @throws BackupException when its format is newer than this version
     */
    default Entry entry(String name) throws IOException {
        String file = name + "/" + Manifest.NAME;
        var text = new ByteArrayOutputStream();
        Transfer.copy(() -> store().open(file), text, _ -> {});
        return new Entry(
                this, name, Manifest.parse(text.toString(StandardCharsets.UTF_8), location() + "/" + file, Cover::of));
    }

    /** All finished backups, newest first. One whose manifest is damaged or of a newer format is left out. */
    default List<Entry> entries() throws IOException {
        List<Entry> found = new ArrayList<>();
        for (String name : names()) {
            try {
                found.add(entry(name));
            } catch (UnreadableException | BackupException e) {
                Logger.getLogger(BackupTarget.class.getName())
                        .warning(() -> "event=backup-damaged why=\"" + e.getMessage() + "\"");
            }
        }
        found.sort(Comparator.comparing(entry -> entry.cover().made(), BackupTimes.newestFirst()));
        return found;
    }
}
