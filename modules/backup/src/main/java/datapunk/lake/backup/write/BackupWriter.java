package datapunk.lake.backup.write;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.Cover;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.FreeSpace;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.dump.DumpScope;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.OrderedWork;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.files.Transfer;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.bus.backup.BackupStatus.Step;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.program.BuildCommit;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.store.schema.LakeContents;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;

/** Writes a backup of a lake, which may be running. The database is written as one moment saw it; imports go on meanwhile. */
public final class BackupWriter {
    private static final Logger LOG = Logger.getLogger(BackupWriter.class.getName());
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");

    /** A backup has 45% of the size of the database, measured with three million points. */
    private static final double SHARE = 0.6;

    /** How long a backup waits for files to be located, before it is made without them. */
    private static final Duration LOCATING = Duration.ofMinutes(30);

    private static final long POLL_MILLIS = 250;

    private final BackedUpLake lake;
    private final BackupOrder order;
    private final Progress progress;
    private final Protection protection;

    /** The database as it is dumped. */
    private record Snapshot(int postgres, LakeContents contents, long bytes, DumpScope scope) {}

    /** Writes this backup. */
    public BackupWriter(BackedUpLake lake, BackupOrder order, Progress progress) {
        this.lake = lake;
        this.order = order;
        this.progress = progress;
        this.protection = order.protection();
    }

    /**
     * Writes the backup. After a failure, none appears, and the next attempt uses the files that were already copied.
     *
     * @throws NoSpaceException when a disk has no room for it
     * @throws BackupException when the target cannot be written
     */
    public Backup write() {
        BackupTarget target = order.target();
        requireApart(target);
        try (var session = target.open(lake.data());
                var scratch = Scratch.create(lake.data().resolve("tmp"), 0, "a backup");
                var clean = new CleanSnapshot(lake.database())) {
            awaitLocatedFiles();
            var cover =
                    new Cover(Instant.now(), order.reason(), lake.version(), BuildCommit.read(), protection.keyId());
            String name = findUnusedName(target.names(), cover.made());
            Path staged = session.stage(name);
            Manifest manifest = fill(staged, scratch.path(), cover, clean);
            var sent = new AtomicLong();
            session.publish(
                    staged,
                    name,
                    bytes -> progress.at(Step.DATABASE, "uploading the database", sent.addAndGet(bytes), 0));
            LOG.info(() -> "event=backup-written reason=" + order.reason() + " bytes=" + manifest.bytes() + " missing="
                    + manifest.inventory().gaps().files());
            return new Backup(new Entry(target, name, cover), manifest, protection);
        } catch (IOException e) {
            throw explain(e);
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    /** The files of a folder are located after its import has ended, and a backup that follows at once must have them. */
    private void awaitLocatedFiles() throws IOException, SQLException {
        if (!order.readsFolders()) {
            return;
        }
        try (Connection connection = new Database(lake.database()).openChecked()) {
            connection.setAutoCommit(true);
            var files = new ServedFiles(connection);
            Instant limit = Instant.now().plus(LOCATING);
            while (files.countUnlocated(order.excluded()) > 0
                    && files.isLakeRunning()
                    && Instant.now().isBefore(limit)) {
                progress.at(Step.WAITING, "waiting for the files of an import to be located", 0, 0);
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private BackupException explain(IOException failure) {
        String cause = failure instanceof StoreException
                ? failure.getMessage()
                : order.target()
                        .problem(lake.data())
                        .orElse(failure.getMessage() + ". Check whether the disk is full, read-only or unplugged.");
        return new BackupException(
                "Cannot write the backup to " + order.target().location() + ": " + cause
                        + " Earlier backups are unchanged.",
                failure);
    }

    /** Refuses a target that would hold the lake's own originals, because old backups take theirs with them. */
    private void requireApart(BackupTarget target) {
        Optional<String> own = lake.stores().originals().shared().map(ObjectStore::location);
        if (own.equals(Optional.of(target.location() + "/originals"))) {
            throw new BackupException("Cannot back up to " + target.location() + ": its folder \"originals\" is"
                    + " lake.originals.url. Use another location, such as " + target.location() + "/backups.");
        }
    }

    /** Two backups can have the same time: within a second, or when the clocks go back. */
    static String findUnusedName(Set<String> names, Instant made) {
        String first =
                BackupTarget.PREFIX + TIME.withZone(ZoneId.systemDefault()).format(made);
        String name = first;
        for (int number = 2; names.contains(name); number++) {
            name = first + "-" + number;
        }
        return name;
    }

    private Manifest fill(Path staged, Path scratch, Cover cover, CleanSnapshot clean)
            throws IOException, SQLException {
        var files = new FileSection(lake, order, scratch);
        var shared = new SharedFiles(order.target().store(), protection);
        Path dump = (protection.isEncrypted() ? scratch : staged).resolve(Backup.DATABASE);
        Path list = scratch.resolve(Inventory.LIST);
        Map<String, BackupFile> dumpFiles = new TreeMap<>();
        Snapshot snapshot;
        // The dump uses one core, so the files are saved beside it.
        try (Connection connection = new Database(lake.database()).openChecked();
                var dumping = new OrderedWork<Map<String, BackupFile>>(
                        dumpFiles::putAll,
                        () -> progress.at(Step.DATABASE, "dumping the database", DurableFiles.size(dump), 0))) {
            clean.begin(connection, progress);
            snapshot = takeSnapshot(connection);
            files.note(new ServedFiles(connection));
            long dumpBytes = (long) (snapshot.bytes() * SHARE);
            long newBytes = order.target() instanceof BackupFolder ? files.countNewBytes(shared) : 0;
            findSpace(staged).require(dumpBytes + newBytes, "a backup");
            findSpace(DurableFiles.folder(dump)).require(dumpBytes, "a backup");
            dumping.add(() -> {
                dump(connection, snapshot.scope(), dump);
                return storeDump(dump, staged);
            });
            saveFiles(files, shared, staged, list, dumping::collect);
            dumping.finish();
        }

        Map<String, BackupFile> extras = new TreeMap<>();
        extras.put(Inventory.LIST, store(() -> Files.newInputStream(list), staged, Inventory.LIST));
        for (var extra : order.readExtras(lake).entrySet()) {
            extras.put(extra.getKey(), storeText(extra.getValue(), staged, extra.getKey()));
        }

        Inventory inventory;
        try (Connection connection = new Database(lake.database()).openChecked()) {
            inventory = files.summarise(new ServedFiles(connection), extras);
        }
        var manifest = new Manifest(
                cover,
                snapshot.postgres(),
                lake.folderId(),
                snapshot.contents(),
                snapshot.bytes(),
                dumpFiles,
                inventory);
        JsonObject json = manifest.json();
        if (protection.isEncrypted()) {
            Files.writeString(staged.resolve(Manifest.NAME), cover.json().encodePrettily());
        } else if (Manifest.predatesFormat3(snapshot.contents())) {
            addFormat2(json, list);
        }
        storeText(json.encodePrettily(), staged, Manifest.NAME);
        return manifest;
    }

    /** Lets the release that the lake is upgraded from restore the backup, if the user has to go back. */
    private static void addFormat2(JsonObject manifest, Path list) throws IOException {
        var originals = new JsonObject();
        try (var files = FileList.read(Files.newInputStream(list))) {
            files.forEach(file -> {
                if (!file.isInPlace()) {
                    originals.put(file.key(), file.bytes());
                }
            });
        }
        manifest.put("format", 2).put(Manifest.ORIGINALS, originals);
    }

    private FreeSpace findSpace(Path temporaryFolder) throws IOException {
        return FreeSpace.of(DurableFiles.folder(temporaryFolder), lake.data());
    }

    private Snapshot takeSnapshot(Connection connection) throws SQLException {
        return new Snapshot(
                connection.getMetaData().getDatabaseMajorVersion(),
                LakeContents.read(connection),
                Long.parseLong(value(connection, "select pg_database_size(current_database())")),
                DumpScope.find(connection)
                        .orElseThrow(() -> new BackupException("There is no lake in " + lake.database()
                                + " yet. Start it once with: " + CommandName.with("up"))));
    }

    /** Dumps the snapshot of a connection, and then ends it, because the files may take hours longer. */
    private void dump(Connection connection, DumpScope scope, Path folder) throws IOException {
        try (connection) {
            FreeSpace space = findSpace(DurableFiles.folder(folder));
            PostgresClient.of(connection, lake.database(), 0)
                    .dump(folder, scope, value(connection, "select pg_export_snapshot()"), space::look);
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    private static String value(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    /** Encrypts the dump into the backup, or only hashes it if it is there already. */
    private Map<String, BackupFile> storeDump(Path dump, Path staged) throws IOException {
        Files.createDirectories(staged.resolve(Backup.DATABASE));
        Map<String, BackupFile> stored = new TreeMap<>();
        try (var parts = Files.newDirectoryStream(dump)) {
            for (Path part : parts) {
                String name = Backup.DATABASE + "/" + part.getFileName();
                if (protection.isEncrypted()) {
                    stored.put(name, store(() -> Files.newInputStream(part), staged, name));
                    Files.delete(part);
                } else {
                    stored.put(
                            name,
                            new BackupFile(
                                    Files.size(part), new Sha256().add(part).hex()));
                }
            }
        }
        return stored;
    }

    private void saveFiles(FileSection files, SharedFiles shared, Path staged, Path list, OrderedWork.Watch watch)
            throws IOException {
        FreeSpace space = findSpace(staged);
        progress.at(Step.FILES, "copying files", 0, files.totalBytes());
        try (var earlier = new EarlierFiles(order);
                Writer out = Files.newBufferedWriter(list)) {
            files.save(shared, earlier, staged, out, () -> {
                watch.run();
                space.look();
                progress.at(Step.FILES, "copying files", files.doneBytes(), files.totalBytes());
            });
        }
    }

    private BackupFile storeText(String text, Path staged, String name) throws IOException {
        return store(() -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), staged, name);
    }

    private BackupFile store(Transfer.Source source, Path staged, String name) throws IOException {
        try (OutputStream out = protection.create(staged.resolve(protection.name(name)))) {
            Transfer.Copied copied = Transfer.copy(source, out, _ -> {});
            return new BackupFile(copied.bytes(), copied.sha256());
        }
    }
}
