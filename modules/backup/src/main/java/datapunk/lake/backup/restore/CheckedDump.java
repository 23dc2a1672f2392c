package datapunk.lake.backup.restore;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.dump.DumpContents;
import datapunk.lake.backup.dump.DumpScope;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.bus.backup.BackupStatus.Step;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.LakeContents;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;

/**
 * The dump of a backup, decrypted and with the checksums of its manifest.
 *
 * @param lake the data folder for which it is loaded
 * @param folder as {@code pg_dump} wrote it
 */
record CheckedDump(Backup backup, LakeRestore lake, Path folder) {
    /** A database that nobody uses yet can be filled by several connections. */
    static final int JOBS = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);

    private static final Logger LOG = Logger.getLogger(CheckedDump.class.getName());

    /** What the official PostGIS image adds to its database. */
    private static final String IMAGE_EXTENSIONS = "postgis_topology|postgis_tiger_geocoder|fuzzystrmatch";

    /**
     * Checks the dump of a backup. It is copied to {@code scratch} unless it can be read in place.
     *
     * @throws UnreadableException when it is damaged
     */
    static CheckedDump fetch(Backup backup, LakeRestore lake, Path scratch) throws IOException {
        Manifest manifest = backup.manifest();
        if (!Schema.MIGRATIONS.containsAll(manifest.contents().migrations())) {
            throw new BackupException("This backup was made by a newer version of the lake ("
                    + manifest.cover().describeProgram() + "). Nothing was changed. Update the lake, then restore it.");
        }
        lake.requireSpace(scratch, manifest.bytes());
        var done = new AtomicLong();
        return new CheckedDump(
                backup,
                lake,
                backup.fetchDump(
                        scratch,
                        bytes -> lake.progress()
                                .at(Step.DATABASE, "verifying the backup", done.addAndGet(bytes), manifest.bytes())));
    }

    /** Loads it into a temporary server in an empty folder, and stops that after the work. */
    <T> T withServerIn(Path serverFolder, BackupRestore.DatabaseWork<T> work) throws IOException {
        lake.requireSpace(serverFolder, backup.manifest().databaseBytes());
        lake.progress().at(Step.DATABASE, "starting a database", 0, 0);
        boolean wasInterrupted = false;
        try (var server = PrivatePostgres.startIn(serverFolder, ServerSettings.forScratch())) {
            try {
                var address = DatabaseAddress.parse(server.url());
                fill(address, JOBS);
                return work.run(new Database(address));
            } finally {
                wasInterrupted = Thread.interrupted(); // after Ctrl-C, the server must still be stopped
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Loads it into an empty database, compares the row counts with the manifest, and migrates it. */
    void fill(DatabaseAddress address, int jobs) throws IOException {
        Manifest manifest = backup.manifest();
        var database = new Database(address);
        try (Connection connection = database.openChecked()) {
            var shards = RestoredSchema.readShards(lake.data()); // first, so that a fault leaves the database empty
            connection.setAutoCommit(true);
            int oldest = Math.max(manifest.postgres(), DumpContents.oldestClient(folder));
            PostgresClient client = PostgresClient.of(connection, address, oldest);
            DumpContents dump = client.contents(folder);
            prepare(connection, dump);
            client.restore(
                    folder,
                    dump.entries(),
                    jobs,
                    () -> lake.progress().at(Step.DATABASE, "restoring the database", size(connection), 0));
            if (!LakeContents.read(connection).equals(expected(manifest.contents(), dump))) {
                throw new BackupException(
                        "The restored database does not match the backup's manifest and was not used. Choose another"
                                + " backup from: " + CommandName.with("backup --list"));
            }
            lake.progress().at(Step.DATABASE, "preparing the database", 0, 0);
            Schema.prepare(database);
            RestoredSchema.keepShards(connection, shards);
            RestoredSchema.adopt(connection, manifest.folderId(), lake.folderId());
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    /** Creates what the lake's schema needs, and what tables that the user has added to it may need. */
    private static void prepare(Connection connection, DumpContents dump) throws SQLException {
        Schema.requirePostgis(connection);
        try (var statement = connection.createStatement();
                var schemas = connection.prepareStatement("select from pg_namespace where nspname = ?")) {
            schemas.setString(1, dump.schema());
            try (var found = schemas.executeQuery()) {
                if (!found.next()) { // "if not exists" would need the privilege in any case
                    statement.execute("create schema " + DumpScope.quoted(dump.schema()));
                }
            }
            for (String extension : dump.extensions()) {
                try {
                    if (!extension.matches(IMAGE_EXTENSIONS)) {
                        statement.execute("create extension if not exists " + DumpScope.quoted(extension));
                    }
                } catch (SQLException e) {
                    LOG.info(() -> "event=extension-skipped name=" + extension + " why=\"" + e.getMessage() + "\"");
                }
            }
        }
    }

    /** What the manifest says, without the tables of other schemas that a backup of the first format counts. */
    private static LakeContents expected(LakeContents all, DumpContents dump) {
        Map<String, Long> tables = new TreeMap<>(all.tables());
        tables.keySet()
                .removeIf(name -> name.contains(".")
                        || (!name.startsWith("\"") && !dump.tables().contains(name)));
        return new LakeContents(all.migrations(), all.generations(), all.fixes(), tables);
    }

    /** For the display of progress only. */
    private static long size(Connection connection) {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("select pg_database_size(current_database())")) {
            return rows.next() ? rows.getLong(1) : 0;
        } catch (SQLException e) {
            return 0;
        }
    }
}
