package datapunk.lake.backup;

import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import datapunk.lake.pg.Database;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the managed database of a lake that is not running, and sets the previous one aside. */
public final class LakeRestore {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");
    /** How the name of a database that was set aside starts. */
    public static final String ASIDE = "before-restore-";

    private final Path data;
    private final String folderId;
    private final Progress progress;
    private final LaterRemovals removals;

    /** Restores into this data folder. @param folderId its id */
    public LakeRestore(Path data, String folderId, Progress progress) {
        this(data, folderId, progress, LaterRemovals.keeping(data));
    }

    /** The same, with somebody who decides about later deletions. */
    public LakeRestore(Path data, String folderId, Progress progress, LaterRemovals removals) {
        this.removals = removals;
        this.data = data;
        this.folderId = folderId;
        this.progress = progress;
    }

    /** The data folder. */
    public Path data() {
        return data;
    }

    /** The id of the data folder. */
    public String folderId() {
        return folderId;
    }

    /** Where progress is reported. */
    public Progress progress() {
        return progress;
    }

    /** What was revoked and deleted after the time that is restored. */
    public LaterRemovals removals() {
        return removals;
    }

    /** The name for a database that is set aside now. */
    public static String asideName() {
        return ASIDE + TIME.format(LocalDateTime.now());
    }

    /** Completes or forgets a restoration that was killed; to be called before anything uses the data folder. */
    public static void settle(Path data) {
        try {
            DatabaseSwap.settle(data);
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /** Explains a failure to read or write during a restore. */
    public static BackupException failed(Path data, IOException e) {
        if (e instanceof StoreException) {
            return new BackupException(e.getMessage() + " Nothing was restored.", e);
        }
        return new BackupException(
                "Cannot restore into " + data + ": " + e.getMessage()
                        + ". Check whether the disk is full or read-only, then try again.",
                e);
    }

    /** Creates a verified and stopped private PostgreSQL in an empty folder. */
    @FunctionalInterface
    public interface ServerBuilder<T> {
        /** Returns what the caller wants to know about it. */
        T build(Path folder) throws IOException;
    }

    /** What the builder returned, and where the previous database is now. */
    public record Replaced<T>(T result, Optional<Path> aside) {}

    /** Builds a private PostgreSQL next to the one in use and swaps it in. A kill at any moment leaves one of them. */
    public <T> Replaced<T> replaceOwnServer(ServerBuilder<T> builder) {
        requireUnused();
        try (var swap = DatabaseSwap.begin(data)) {
            PrivatePostgres.stopOrphanIn(DatabaseSwap.current(data));
            Path fresh = Files.createDirectories(DatabaseSwap.fresh(data));
            T result = builder.build(fresh);
            return new Replaced<>(result, exchange(swap, fresh));
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /**
     * Lends the folder of a new server, which is deleted afterwards, or by {@link #settle} after a kill. Meanwhile, no lake
     * can start on the data folder.
     */
    public <T> T withTemporaryFolder(ServerBuilder<T> work) {
        try (var swap = DatabaseSwap.begin(data)) {
            return work.build(Files.createDirectories(DatabaseSwap.fresh(data)));
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /** Fails unless a restored database of this size fits into an existing folder. */
    public void requireSpace(Path folder, long bytes) throws IOException {
        FreeSpace.of(folder, data).require(bytes, "the restored lake");
    }

    void requireUnused() {
        if (PrivatePostgres.isUsed(DatabaseSwap.current(data))) {
            throw new BackupException("The database in " + data + " is in use. Stop the lake ("
                    + CommandName.with("stop") + "), wait for any running backup to finish, and try again.");
        }
    }

    private Optional<Path> exchange(DatabaseSwap swap, Path fresh) throws IOException {
        return exchange(swap, fresh, ASIDE);
    }

    /** Returns where the previous database is now, under a name with this prefix. */
    Optional<Path> exchange(DatabaseSwap swap, Path fresh, String prefix) throws IOException {
        requireUnused();
        Path current = DatabaseSwap.current(data);
        Path aside = current.resolveSibling(prefix + TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
        while (Files.exists(aside)) { // another restoration of this second
            aside = aside.resolveSibling(aside.getFileName() + "-2");
        }
        boolean before = Files.exists(current);
        if (before) {
            PrivatePostgres.stopOrphanIn(current);
            if (!Files.getFileStore(current).equals(Files.getFileStore(fresh))) {
                throw new BackupException(current
                        + " is a mount point and cannot be moved aside. Set LAKE_DATA to restore into another data"
                        + " folder.");
            }
        }
        swap.exchange(fresh, aside);
        return before ? Optional.of(aside) : Optional.empty();
    }

    /** Whether a folder is the database that an earlier restore or upgrade in this data folder has put aside. */
    public boolean isAside(Path folder) {
        return DurableFiles.folder(DatabaseSwap.current(data)).equals(folder.getParent())
                && (folder.getFileName().toString().startsWith(ASIDE) || PostgresUpgrade.isAside(folder));
    }

    /** The folders that earlier restores have set aside. */
    public List<Path> asides() throws IOException {
        Path home = DurableFiles.folder(DatabaseSwap.current(data));
        if (!Files.isDirectory(home)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(home)) {
            return folders.filter(this::isAside).sorted().toList();
        }
    }

    /** Takes an earlier restoration back. @param aside where it put the old database @return where the present one goes */
    public Optional<Path> takeBack(Path aside) {
        var server = new PostgresFolder(aside);
        if (!Files.isDirectory(server.data())) {
            throw new BackupException("There is no database in " + aside + ". Check the path.");
        }
        requireUnused();
        try (var swap = DatabaseSwap.begin(data)) {
            server.programs(); // fails if they are no longer installed
            // Its period in the archive has ended. The next start begins a new one.
            server.setParameters(List.of());
            prepare(aside);
            return exchange(swap, aside);
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /** The database from before an upgrade has the identity of its successor, by which caches would confuse them. */
    private void prepare(Path aside) {
        try (var server = PrivatePostgres.startIn(aside, ServerSettings.forLake())) {
            var database = Database.at(server.url());
            try (Connection connection = database.openChecked()) {
                if (PostgresUpgrade.isAside(aside)) {
                    connection.rollback();
                    Schema.prepare(database);
                    RestoredSchema.keepShards(connection, RestoredSchema.readShards(data));
                    RestoredSchema.adopt(connection, folderId, folderId);
                }
                removals.applyToAside(connection);
            } catch (SQLException e) {
                throw database.explain(e);
            }
        }
    }
}
