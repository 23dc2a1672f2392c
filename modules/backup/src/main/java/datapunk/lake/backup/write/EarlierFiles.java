package datapunk.lake.backup.write;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.Protection;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;

/** Finds the files from folders that earlier backups at a target have, so that they need not be read again. */
final class EarlierFiles implements Closeable {
    private static final Logger LOG = Logger.getLogger(EarlierFiles.class.getName());

    private final Protection protection;
    private final Deque<Entry> unopened;
    private final List<FileList> lists = new ArrayList<>();

    /** Nightly backups without encryption use none, because they leave folders out. */
    EarlierFiles(BackupOrder order) throws IOException {
        protection = order.protection();
        unopened = new ArrayDeque<>(
                order.readsFolders() || protection.isEncrypted()
                        ? order.target().entries()
                        : List.of());
        unopened.removeIf(entry -> !entry.cover().keyId().equals(protection.keyId()));
    }

    /**
     * Finds the file of a source. Sources must be asked for in their order.
     *
     * @param isGone asked if the newest backup lacks the file; only then are older ones searched, which may have it from
     *     before its folder was excluded
     */
    Optional<ListedFile> seek(String source, BooleanSupplier isGone) throws IOException {
        for (int index = 0; index < lists.size() || openNext(); index++) {
            Optional<ListedFile> found = lists.get(index).seek(source);
            if (found.isPresent() || (index == 0 && !isGone.getAsBoolean())) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Opens the list of the next sound backup that has files from folders, and returns whether there is one. */
    private boolean openNext() throws IOException {
        while (!unopened.isEmpty()) {
            try {
                Backup backup = Backup.open(unopened.removeFirst(), protection.key()::orElseThrow);
                if (backup.inventory().inPlace().files() > 0) {
                    lists.add(backup.listFiles());
                    return true;
                }
            } catch (UnreadableException e) {
                LOG.warning(() -> "event=backup-damaged why=\"" + e.getMessage() + "\"");
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        for (FileList list : lists) {
            list.close();
        }
    }
}
