package datapunk.lake.backup;

import datapunk.lake.servers.FolderLock;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lets a new database folder take the place of the one in use. Two folders cannot be exchanged at once, so a file says
 * first that the new one is good; from then on, whoever starts next completes the exchange. Without that file, a
 * restoration that broke off is forgotten.
 */
final class DatabaseSwap implements AutoCloseable {
    private static final String DECISION = "decision";

    private final Path data;
    private final FolderLock lock;

    private DatabaseSwap(Path data, FolderLock lock) {
        this.data = data;
        this.lock = lock;
    }

    /** Begins a restoration. Until it is closed, no lake can start on the data folder. */
    static DatabaseSwap begin(Path data) throws IOException {
        settle(data);
        return new DatabaseSwap(data, lock(data));
    }

    private static FolderLock lock(Path data) {
        return FolderLock.tryAcquire(work(data))
                .orElseThrow(
                        () -> new BackupException("Another process is restoring a backup or upgrading the database in "
                                + data + ". Wait for it to finish."));
    }

    /** Exists while a restoration is going on. */
    static Path work(Path data) {
        return data.resolve("restoring");
    }

    /** A folder for temporary files. */
    Path work() {
        return work(data);
    }

    /** Where the new database is made: beside the one in use, because they must be on the same disk. */
    static Path fresh(Path data) {
        return current(data).resolveSibling("restored");
    }

    /** Exists if the database in use was started read-only for an upgrade. A lake must not take that server over. */
    static Path isolation(Path data) {
        return work(data).resolve("isolated");
    }

    /** The database in use. */
    static Path current(Path data) {
        return PrivatePostgres.folderOf(BackedUpLake.servers(data));
    }

    /**
     * Lets a new database take the place of the one in use, for good. Both servers are stopped.
     *
     * @param fresh folder of the new one, beside the other
     * @param aside where the one in use goes, also beside it
     */
    void exchange(Path fresh, Path aside) throws IOException {
        DurableFiles.write(work().resolve(DECISION), fresh.getFileName() + "\n" + aside.getFileName() + "\n");
        complete(data);
    }

    /** Completes a restoration that broke off after the decision, and forgets one that broke off before. */
    static void settle(Path data) throws IOException {
        if (Files.exists(work(data))) {
            try (var held = lock(data)) {
                complete(data);
                forget(data);
            }
        }
    }

    /** Each step is skipped if it was done before. */
    private static void complete(Path data) throws IOException {
        Path decision = work(data).resolve(DECISION);
        if (!Files.exists(decision)) {
            return;
        }
        List<String> names = Files.readAllLines(decision);
        Path current = current(data);
        Path fresh = current.resolveSibling(names.get(0));
        if (Files.exists(fresh)) {
            if (Files.exists(current)) {
                DurableFiles.move(current, current.resolveSibling(names.get(1)));
            }
            DurableFiles.move(fresh, current);
        }
        Files.delete(decision);
    }

    /** Deletes everything, unless an exchange is decided and still has to be completed. */
    private static void forget(Path data) throws IOException {
        if (Files.exists(work(data).resolve(DECISION))) {
            return;
        }
        if (Files.exists(isolation(data))) {
            PrivatePostgres.stopOrphanIn(current(data));
        }
        if (Files.exists(fresh(data))) {
            PrivatePostgres.stopOrphanIn(fresh(data));
            DurableFiles.delete(fresh(data));
        }
        DurableFiles.delete(work(data));
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            forget(data);
        }
    }
}
