package datapunk.lake.backup;

import datapunk.lake.backup.dump.ServerCopy;
import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.FolderLock;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerException;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.servers.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Moves the managed database of a stopped lake to another PostgreSQL. A kill at any moment leaves one whole database. */
public final class PostgresUpgrade {
    private static final String ASIDE = "before-upgrade-";

    /** The new database and the dump, as a multiple of the old database. */
    private static final double SPACE_FACTOR = 1.6;

    /** The limit of the write-ahead log during the load, which would otherwise grow to several gigabytes. */
    private static final long WAL_MEGABYTES = 256;

    private final LakeRestore restore;
    private final Path data;
    private final PostgresFolder current;
    private final PostgresFolder fresh;

    /** Where the old database is now, and how many rows were compared. */
    public record Result(Path aside, long rows) {}

    /** A condition on the new server, which is checked while it is stopped and empty. */
    @FunctionalInterface
    public interface Requirement {
        /** Throws unless it is met. */
        void check(PostgresFolder server) throws IOException;
    }

    /** Upgrades the database of the same data folder. */
    public PostgresUpgrade(LakeRestore restore) {
        this.restore = restore;
        this.data = restore.data();
        this.current = new PostgresFolder(DatabaseSwap.current(data));
        this.fresh = new PostgresFolder(DatabaseSwap.fresh(data));
    }

    /** Whether a folder has the name of a database that an upgrade has set aside. */
    public static boolean isAside(Path folder) {
        return String.valueOf(folder.getFileName()).startsWith(ASIDE);
    }

    /** Copies the database, compares the copy with it, and switches to the copy. */
    public Result run(ServerSearch.Postgres target, Requirement requirement) throws IOException {
        restore.requireUnused();
        try (var swap = DatabaseSwap.begin(data);
                var _ = FolderLock.acquire(current.path())) {
            long rows;
            try {
                prepare(target);
                requirement.check(fresh);
                rows = copy(target);
                inheritPort();
                inheritOwner();
                DurableFiles.forceNames(fresh.path());
            } catch (IOException | SQLException | FaultException | BackupException | ServerException e) {
                throw new BackupException("The database was not upgraded, and is unchanged. " + e.getMessage(), e);
            } finally {
                Thread.interrupted(); // after Ctrl-C, the copy must still be deleted
            }
            return new Result(restore.exchange(swap, fresh.path(), ASIDE).orElseThrow(), rows);
        }
    }

    private void prepare(ServerSearch.Postgres target) throws IOException {
        Files.createDirectories(fresh.path());
        if (!Files.getFileStore(current.path()).equals(Files.getFileStore(fresh.path()))) {
            throw new BackupException(current.path()
                    + " is on a disk of its own and cannot be moved aside. Mount or link that disk one level higher.");
        }
        long needed = (long) (measure(current.data().resolve("base")) * SPACE_FACTOR) + (WAL_MEGABYTES << 20);
        FreeSpace.of(fresh.path(), data).require(needed, "the upgrade");
        restore.progress().at("creating the new database", 0);
        DurableFiles.write(fresh.path().resolve("secret"), current.secret() + "\n");
        Files.setPosixFilePermissions(fresh.path().resolve("secret"), PosixFilePermissions.fromString("rw-------"));
        inheritOwner();
        fresh.create(target, current);
    }

    /** The two servers run one after the other, so that a small machine has enough memory. */
    private long copy(ServerSearch.Postgres target) throws IOException, SQLException {
        Path dump = Files.createDirectory(fresh.path().resolve("dump"));
        var copy = new ServerCopy(target.bin(), dump);
        try (var server = PrivatePostgres.startIsolated(current.path(), DatabaseSwap.isolation(data))) {
            try {
                copy.dump(DatabaseAddress.parse(server.url()), watch("backing up the database", () -> measure(dump)));
            } finally {
                Thread.interrupted(); // a server that is stopped in a hurry has to recover at its next start
            }
        }
        fresh.setParameters(List.of("max_wal_size=" + WAL_MEGABYTES + "MB"));
        long rows;
        try (var server = PrivatePostgres.startIn(fresh.path(), ServerSettings.forLake())) {
            var address = DatabaseAddress.parse(server.url());
            copy.load(
                    address,
                    watch("restoring the database", () -> measure(fresh.data().resolve("base"))));
            rows = copy.verify(address, watch("comparing the contents", () -> 0));
        }
        fresh.setParameters(List.of());
        DurableFiles.delete(dump);
        return rows;
    }

    /** SQL clients may know the port. */
    private void inheritPort() throws IOException {
        Path port = current.path().resolve("port");
        if (Files.exists(port)) {
            DurableFiles.write(fresh.path().resolve("port"), Files.readString(port));
        }
    }

    /** For root, when it upgrades the lake of another user. */
    private void inheritOwner() throws IOException {
        if (!Files.getOwner(current.data()).equals(Files.getOwner(DatabaseSwap.work(data)))) {
            Shell.Result result = Shell.run(
                    "chown",
                    "-R",
                    Files.getAttribute(current.data(), "unix:uid") + ":"
                            + Files.getAttribute(current.data(), "unix:gid"),
                    fresh.path().toString());
            if (!result.ok()) {
                throw new IOException(result.output());
            }
        }
    }

    private Runnable watch(String step, LongSupplier bytes) throws IOException {
        FreeSpace space = FreeSpace.of(fresh.path(), data);
        return () -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new BackupException("The command was interrupted.");
            }
            space.look();
            restore.progress().at(step, bytes.getAsLong());
        };
    }

    /** The size of the files in the subfolders, one for each database, which may be changing. */
    private static long measure(Path folder) {
        File[] databases = folder.toFile().listFiles();
        return databases == null
                ? 0
                : Stream.of(databases)
                        .map(File::toPath)
                        .mapToLong(DurableFiles::size)
                        .sum();
    }
}
