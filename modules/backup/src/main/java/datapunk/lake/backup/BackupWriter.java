package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.backup.dump.DumpScope;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.program.BuildCommit;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Writes backups of a lake, which may be running. The database is written as one moment saw it; imports go on meanwhile.
 */
public final class BackupWriter {
    private static final Logger LOG = Logger.getLogger(BackupWriter.class.getName());
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");
    /** A backup has 45 % of the size of the database, measured with three million fixes. */
    private static final double SHARE = 0.6;

    private final BackedUpLake lake;
    private final BackupFolder folder;
    private final Progress progress;
    private final Optional<ObjectStore> remoteOriginals;

    /** Writes into this folder. */
    public BackupWriter(BackedUpLake lake, BackupFolder folder, Progress progress) {
        this(lake, folder, progress, Optional.empty());
    }

    /** The same. @param remoteOriginals where the originals go; they only pass through the folder, one at a time */
    BackupWriter(BackedUpLake lake, BackupFolder folder, Progress progress, Optional<ObjectStore> remoteOriginals) {
        this.remoteOriginals = remoteOriginals;
        this.lake = lake;
        this.folder = folder;
        this.progress = progress;
    }

    /**
     * Writes a backup.
     *
     * @throws NoSpaceException when the disk has no room for it; then nothing is left of it
     * @throws BackupException when the folder cannot be written
     */
    public Backup write(Reason reason) {
        createInData();
        try (var lock = folder.lock()) {
            Instant now = Instant.now();
            String name =
                    folder.unusedName(TIME.withZone(ZoneId.systemDefault()).format(now));
            Path unfinished = folder.path().resolve(name + BackupFolder.UNFINISHED);
            boolean finished = false;
            try {
                Files.createDirectory(unfinished);
                Manifest manifest = fill(unfinished, now, reason);
                DurableFiles.write(unfinished.resolve(Manifest.NAME), manifest.json());
                DurableFiles.forceNames(unfinished);
                Path complete = folder.path().resolve(name);
                DurableFiles.move(unfinished, complete);
                finished = true;
                LOG.info(() -> "event=backup-written reason=" + reason + " bytes=" + manifest.bytes());
                return new Backup(complete, manifest);
            } finally {
                if (!finished) {
                    DurableFiles.delete(unfinished);
                }
            }
        } catch (StoreException e) {
            throw new BackupException(e.getMessage(), e);
        } catch (IOException e) {
            throw failed(e);
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    private void createInData() {
        if (folder.path().startsWith(lake.data())) {
            try {
                Files.createDirectories(folder.path());
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    private BackupException failed(IOException e) {
        return new BackupException(
                "Cannot write the backup to " + folder.path() + ": " + e.getMessage()
                        + ". Check whether the disk is full or read-only, or use another folder.",
                e);
    }

    private Manifest fill(Path target, Instant now, Reason reason) throws IOException, SQLException {
        try (Connection connection = new Database(lake.database()).openChecked()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(true);
            LakeContents contents = LakeContents.read(connection);
            long databaseBytes = Long.parseLong(value(connection, "select pg_database_size(current_database())"));
            Map<String, Long> originals = lake.originals().list();
            BackupFolder.originals(folder.path()).linkLegacy(originals);
            FreeSpace space = FreeSpace.of(folder.path(), lake.data());
            space.require((long) (databaseBytes * SHARE) + copiedBytes(originals), "a backup");
            int postgres = connection.getMetaData().getDatabaseMajorVersion();
            DumpScope scope = DumpScope.find(connection)
                    .orElseThrow(() -> new BackupException("There is no lake in " + lake.database()
                            + " yet. Start it once with: " + CommandName.with("up")));
            PostgresClient.of(connection, lake.database(), 0)
                    .dump(
                            target.resolve(Backup.DATABASE),
                            scope,
                            value(connection, "select pg_export_snapshot()"),
                            () -> {
                                space.look();
                                progress.at("dumping the database", DurableFiles.size(target.resolve(Backup.DATABASE)));
                            });
            takeOriginals(originals, space);
            return new Manifest(
                    now,
                    reason,
                    lake.version(),
                    BuildCommit.read(),
                    postgres,
                    lake.folderId(),
                    contents,
                    databaseBytes,
                    files(target),
                    originals);
        }
    }

    private static String value(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    private long copiedBytes(Map<String, Long> originals) throws IOException {
        Originals kept = BackupFolder.originals(folder.path());
        if (kept.isBesideOf(lake.originals())) {
            return 0;
        }
        return remoteOriginals.isEmpty()
                ? kept.missingBytes(originals)
                : originals.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Removes those from the map that were deleted meanwhile or are damaged. */
    private void takeOriginals(Map<String, Long> originals, FreeSpace space) throws IOException {
        Originals kept = BackupFolder.originals(folder.path());
        var from = lake.originals();
        long[] copied = {0};
        LongConsumer counter = bytes -> {
            copied[0] += bytes;
            space.look();
            progress.at("copying uploaded files", copied[0]);
        };
        Map<String, Long> remote = new HashMap<>();
        if (remoteOriginals.isPresent()) {
            remoteOriginals.get().list("").forEach(object -> remote.put(object.key(), object.bytes()));
        }
        for (var original : Map.copyOf(originals).entrySet()) {
            String key = original.getKey();
            if (original.getValue().equals(remote.get(key))) {
                continue;
            }
            boolean there = kept.has(key, original.getValue())
                    || kept.take(from, key, remoteOriginals.isEmpty() ? counter : _ -> space.look());
            if (there && remoteOriginals.isPresent()) {
                remoteOriginals.get().move(kept.folder().resolve(key), key, counter);
            }
            if (!there) {
                originals.remove(original.getKey());
                LOG.warning(() -> "event=original-not-backed-up file=" + original.getKey());
            }
        }
    }

    private static Map<String, BackupFile> files(Path target) throws IOException {
        var files = new TreeMap<String, BackupFile>();
        try (Stream<Path> inside = Files.walk(target)) {
            for (Path file : inside.filter(Files::isRegularFile).toList()) {
                files.put(
                        target.relativize(file).toString(),
                        new BackupFile(Files.size(file), new Sha256().add(file).hex()));
            }
        }
        return files;
    }
}
