package datapunk.lake.backup;

import datapunk.lake.backup.dump.DumpContents;
import datapunk.lake.backup.dump.DumpScope;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.LakeContents;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Restores a backup into the data folder of a lake that is not running. */
public final class LakeRestore {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");
    /** A database that nobody uses yet can be filled by several connections. */
    private static final int JOBS = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);

    private static final Logger LOG = Logger.getLogger(LakeRestore.class.getName());

    /** What the official PostGIS image adds to its database. */
    private static final String IMAGE_EXTENSIONS = "postgis_topology|postgis_tiger_geocoder|fuzzystrmatch";

    /** How the name of a database that was set aside starts. */
    public static final String ASIDE = "before-restore-";

    private final Path data;
    private final String folderId;
    private final Progress progress;

    /** Restores into this data folder. @param folderId its id */
    public LakeRestore(Path data, String folderId, Progress progress) {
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

    /** The name for a database that is set aside now. */
    public static String asideName() {
        return ASIDE + TIME.format(LocalDateTime.now());
    }

    /**
     * What was restored.
     *
     * @param aside where the database of before lies now; empty if there was none
     * @param missing originals that are not beside the backup or damaged, by their path
     */
    public record Restored(Backup backup, Optional<Path> aside, List<String> missing) {
        public Restored {
            missing = List.copyOf(missing);
        }
    }

    /** Completes or forgets a restoration that was killed; to be called before anything uses the data folder. */
    public static void settle(Path data) {
        try {
            DatabaseSwap.settle(data);
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    private static BackupException failed(Path data, IOException e) {
        return new BackupException(
                "Cannot restore into " + data + ": " + e.getMessage()
                        + ". Check whether the disk is full or read-only, then try again.",
                e);
    }

    /**
     * Makes a new private PostgreSQL beside the old one, checks that it holds what the backup says, and lets it take the
     * old one's place. A kill at any moment leaves either of them.
     */
    public Restored intoOwnServer(Backup backup) {
        Replaced<List<String>> replaced = replaceOwnServer(fresh -> {
            check(backup);
            long copied = backup.originals().isBesideOf(originals())
                    ? 0
                    : originals().missingBytes(backup.manifest().originals());
            requireSpace(fresh, backup.manifest().databaseBytes() + copied);
            progress.at("starting a database", 0);
            try (var server = PrivatePostgres.startIn(fresh, ServerSettings.forLake())) {
                fill(backup, DatabaseAddress.parse(server.url()), JOBS);
            }
            return takeOriginals(backup);
        });
        return new Restored(backup, replaced.aside(), replaced.result());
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

    /** Work on the temporary database of {@link #withTemporaryDatabase}. */
    @FunctionalInterface
    public interface DatabaseWork<T> {
        /** Does the work and returns its result. */
        T run(Database database) throws IOException;
    }

    /**
     * Restores and migrates a backup on a temporary PostgreSQL, which is deleted afterwards, or by {@link #settle} after
     * a kill. Meanwhile, no lake can start on the data folder.
     */
    public <T> T withTemporaryDatabase(Backup backup, DatabaseWork<T> work) {
        try (var swap = DatabaseSwap.begin(data)) {
            check(backup);
            Path fresh = Files.createDirectories(DatabaseSwap.fresh(data));
            requireSpace(fresh, backup.manifest().databaseBytes());
            progress.at("starting a database", 0);
            try (var server = PrivatePostgres.startIn(fresh, ServerSettings.forScratch())) {
                try {
                    var address = DatabaseAddress.parse(server.url());
                    fill(backup, address, JOBS);
                    return work.run(new Database(address));
                } finally {
                    Thread.interrupted(); // after Ctrl-C, the server must still be stopped and deleted
                }
            }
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
            if (PostgresUpgrade.isAside(aside)) {
                renew(aside);
            }
            return exchange(swap, aside);
        } catch (IOException e) {
            throw failed(data, e);
        }
    }

    /** The database from before an upgrade has the identity of its successor, by which caches would confuse them. */
    private void renew(Path folder) {
        try (var server = PrivatePostgres.startIn(folder, ServerSettings.forLake())) {
            var database = Database.at(server.url());
            Schema.prepare(database);
            try (Connection connection = database.openChecked()) {
                RestoredSchema.keepShards(connection, RestoredSchema.readShards(data));
                RestoredSchema.adopt(connection, folderId, folderId);
            } catch (SQLException e) {
                throw database.explain(e);
            }
        }
    }

    /** Restores into an empty database on a server that is not the lake's own. */
    public Restored intoDatabase(Backup backup, DatabaseAddress database) {
        try (Connection connection = new Database(database).openChecked()) {
            if (!LakeContents.read(connection).tables().isEmpty()) {
                throw new BackupException("The database " + database
                        + " is not empty, and a restore never overwrites an external database. Create a new one with"
                        + " PostGIS, set it in lake.database.url, and try again.");
            }
            connection.rollback();
            check(backup);
            fill(backup, database, 1);
            return new Restored(backup, Optional.empty(), takeOriginals(backup));
        } catch (IOException e) {
            throw failed(data, e);
        } catch (SQLException e) {
            throw new Database(database).explain(e);
        }
    }

    private void check(Backup backup) throws IOException {
        progress.at("verifying the backup", 0);
        List<String> unknown = new ArrayList<>(backup.manifest().contents().migrations());
        unknown.removeAll(Schema.MIGRATIONS);
        if (!unknown.isEmpty()) {
            throw new BackupException("This backup was made by a newer version of the lake ("
                    + backup.manifest().describeProgram()
                    + "). Nothing was changed. Update the lake, then restore it.");
        }
        Optional<Path> damage = backup.damage();
        if (damage.isPresent()) {
            throw new BackupException("This backup is damaged: " + damage.get()
                    + " failed verification. Choose another backup from: " + CommandName.with("backup --list"));
        }
    }

    private void fill(Backup backup, DatabaseAddress address, int jobs) throws IOException {
        Manifest manifest = backup.manifest();
        var database = new Database(address);
        try (Connection connection = database.openChecked()) {
            var shards = RestoredSchema.readShards(data); // first, so that a fault leaves the database empty
            connection.setAutoCommit(true);
            int oldest = Math.max(manifest.postgres(), DumpContents.oldestClient(backup.database()));
            PostgresClient client = PostgresClient.of(connection, address, oldest);
            DumpContents dump = client.contents(backup.database());
            prepare(connection, dump);
            client.restore(
                    backup.database(),
                    dump.entries(),
                    jobs,
                    () -> progress.at("restoring the database", size(connection)));
            if (!LakeContents.read(connection).equals(expected(manifest.contents(), dump))) {
                throw new BackupException(
                        "The restored database does not match the backup's manifest and was not used. Choose another"
                                + " backup from: " + CommandName.with("backup --list"));
            }
            progress.at("preparing the database", 0);
            Schema.prepare(database);
            RestoredSchema.keepShards(connection, shards);
            RestoredSchema.adopt(connection, manifest.folderId(), folderId);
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

    private Originals originals() {
        return new Originals(data.resolve("uploads"));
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

    /** @return those that are missing */
    private List<String> takeOriginals(Backup backup) throws IOException {
        var missing = new ArrayList<String>();
        long[] copied = {0};
        for (var original : backup.manifest().originals().entrySet()) {
            if (!originals().has(original.getKey(), original.getValue())
                    && !originals().take(backup.originals(), original.getKey(), bytes -> {
                        copied[0] += bytes;
                        progress.at("copying uploaded files", copied[0]);
                    })) {
                missing.add(original.getKey());
            }
        }
        return missing;
    }
}
