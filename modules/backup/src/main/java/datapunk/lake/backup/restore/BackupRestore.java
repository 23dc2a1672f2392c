package datapunk.lake.backup.restore;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.NoSpaceException;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Restores a backup into the data folder of a lake that is not running.
 *
 * @param stores where the lake keeps and finds files
 */
public record BackupRestore(LakeRestore lake, FileStores stores, Backup backup) {

    /**
     * What became of the files.
     *
     * @param adopted files from folders that are gone, which are now in the lake's store
     * @param stayed files that are still in their folders, and are read there
     * @param missing the names of those that the restored lake lacks
     */
    public record FileCounts(long adopted, long stayed, List<String> missing) {
        public FileCounts {
            missing = List.copyOf(missing);
        }
    }

    /**
     * What was restored.
     *
     * @param aside where the previous database is now; empty if there was none
     * @param settings the text of the settings in the backup, which the caller may apply
     */
    public record Restored(Optional<Path> aside, FileCounts files, Optional<String> settings) {}

    /** Work on the database of {@link #withTemporaryDatabase}. */
    @FunctionalInterface
    public interface DatabaseWork<T> {
        /** Does the work and returns its result. */
        T run(Database database) throws IOException;
    }

    private Scratch createScratch() throws IOException {
        return Scratch.create(stores.temporary(), 0, "a backup");
    }

    /**
     * Makes a new private PostgreSQL beside the old one, checks that it holds what the backup says, and lets it take the
     * old one's place. A kill at any moment leaves either of them.
     *
     * @param withFolders whether files from folders that are gone are copied into the lake
     */
    public Restored intoOwnServer(boolean withFolders) {
        try (Scratch scratch = createScratch()) {
            Optional<String> settings = backup.readExtra(Inventory.SETTINGS);
            Optional<String> key = backup.readExtra(Inventory.CONNECTIONS_KEY);
            var keyFile = new ConnectionsKeyFile(lake.data());
            LakeRestore.Replaced<FileCounts> replaced = lake.replaceOwnServer(fresh -> {
                CheckedDump dump = fetchDump(scratch);
                FileRestore files =
                        copyFiles(scratch, withFolders, backup.manifest().databaseBytes());
                lake.requireSpace(fresh, backup.manifest().databaseBytes());
                lake.progress().at("starting a database", 0);
                try (var server = PrivatePostgres.startIn(fresh, ServerSettings.forLake())) {
                    FileCounts counts = fill(dump, files, DatabaseAddress.parse(server.url()), CheckedDump.JOBS);
                    keyFile.installIfAbsent(key);
                    return counts;
                }
            });
            keyFile.install(key, replaced.aside());
            return new Restored(replaced.aside(), replaced.result(), settings);
        } catch (IOException e) {
            throw explain(e);
        }
    }

    /** Restores into an empty database on a server that is not the lake's own. */
    public Restored intoDatabase(DatabaseAddress address, boolean withFolders) {
        var database = new Database(address);
        try (Connection connection = database.openChecked();
                Scratch scratch = createScratch()) {
            if (!LakeContents.read(connection).tables().isEmpty()) {
                throw new BackupException("The database " + address
                        + " is not empty, and a restore never overwrites an external database. Create a new one with"
                        + " PostGIS, set it in lake.database.url, and try again.");
            }
            connection.rollback();
            Optional<String> settings = backup.readExtra(Inventory.SETTINGS);
            Optional<String> key = backup.readExtra(Inventory.CONNECTIONS_KEY);
            CheckedDump dump = fetchDump(scratch);
            FileCounts counts = fill(dump, copyFiles(scratch, withFolders, 0), address, 1);
            new ConnectionsKeyFile(lake.data()).install(key, Optional.empty());
            return new Restored(Optional.empty(), counts, settings);
        } catch (IOException e) {
            throw explain(e);
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    /** Restores and migrates the database on a temporary PostgreSQL, which is deleted afterwards. */
    public <T> T withTemporaryDatabase(DatabaseWork<T> work) {
        return lake.withTemporaryFolder(folder -> {
            try (Scratch scratch = createScratch()) {
                return fetchDump(scratch).withServerIn(folder, work);
            } finally {
                Thread.interrupted(); // after Ctrl-C, the server's folder must still be deleted
            }
        });
    }

    private CheckedDump fetchDump(Scratch scratch) {
        try {
            return CheckedDump.fetch(backup, lake, scratch.path());
        } catch (IOException e) {
            throw explain(e);
        }
    }

    /** The files come before the database, because an external one cannot be restored into twice. */
    private FileRestore copyFiles(Scratch scratch, boolean withFolders, long databaseBytes) {
        try {
            var files = new FileRestore(backup, stores, scratch.path());
            lake.requireSpace(scratch.path(), files.plan(withFolders) + databaseBytes);
            files.copy(lake.progress());
            return files;
        } catch (NoSpaceException e) {
            throw withFolders && backup.inventory().inPlace().files() > 0
                    ? new BackupException(
                            e.getMessage() + " To leave out the files of folders that are gone, add --without-folders.",
                            e)
                    : e;
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private FileCounts fill(CheckedDump dump, FileRestore files, DatabaseAddress address, int jobs) throws IOException {
        dump.fill(address, jobs);
        var database = new Database(address);
        try (Connection connection = database.openChecked()) {
            FileCounts counts = files.settle(connection);
            lake.removals().applyTo(connection, backup.origin());
            return counts;
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    private BackupException explain(IOException failure) {
        return failure instanceof UnreadableException
                ? new BackupException(
                        "This backup is damaged: " + failure.getMessage() + ". Choose another backup from: "
                                + CommandName.with("backup --list"),
                        failure)
                : LakeRestore.failed(lake.data(), failure);
    }
}
