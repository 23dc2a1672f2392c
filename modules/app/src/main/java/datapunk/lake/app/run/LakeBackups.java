package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.ObjectsConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.account.AccountChoice;
import datapunk.lake.backup.account.AccountRestore;
import datapunk.lake.backup.files.DeletedData;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.backup.log.LogCopy;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.backup.place.BackupFinder;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.restore.BackupRestore;
import datapunk.lake.backup.restore.BackupVerifier;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.backup.BackupStatus;
import datapunk.lake.cluster.setup.Secrets;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.store.audit.BackupEntries;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Backups and restorations that a person asks for. */
public final class LakeBackups {
    private final LakeConfig config;
    private final Progress progress;
    private final LaterRemovals removals;

    /** Those of the lake with this configuration. */
    public LakeBackups(LakeConfig config, Progress progress) {
        this(config, progress, LaterRemovals.keeping(config.data()));
    }

    /** The same, with somebody who decides about the deletions since a backup. */
    public LakeBackups(LakeConfig config, Progress progress, LaterRemovals removals) {
        this.removals = removals;
        this.config = config;
        this.progress = progress;
    }

    /** Where its backups are kept. */
    public BackupPlaces places() {
        return config.backupPlaces();
    }

    /** Writes a backup, whether the lake is running or not, and counts the files in it that have deleted data. */
    public Backup write(BackupOrder order, LongConsumer uncleaned) throws IOException {
        Function<BackedUpLake, Backup> work = lake -> {
            Backup backup = new BackupWriter(lake, order, progress).write();
            uncleaned.accept(DeletedData.read(lake.database()).stuck());
            BackupEntries.add(lake.database());
            copyRemovalLog(lake, backup);
            return backup;
        };
        Optional<Backup> direct = withDatabase(
                lake -> DeletedData.needsStart(lake.database()) ? Optional.empty() : Optional.of(work.apply(lake)));
        Backup written = direct.orElseGet(() -> withRunningLake(work));
        places().records().addBackup(written);
        return written;
    }

    /** The older backups at that destination need the log, and its disk may be unplugged at once. */
    private static void copyRemovalLog(BackedUpLake lake, Backup backup) {
        var database = new Database(lake.database());
        try (Connection connection = database.open()) {
            Optional<LogCopy> copy =
                    Schema.isCurrent(connection) ? LogCopy.save(connection, lake.data()) : Optional.empty();
            if (copy.isPresent()) {
                copy.get().copyTo(backup.entry().target().store(), backup.protection(), lake.data());
            }
        } catch (IOException e) {
            throw new BackupException(
                    "The backup is in " + backup.location() + ", but the log of revocations and deletions could not be"
                            + " written beside it: " + e.getMessage() + ". Check whether the disk is full.",
                    e);
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    /** A backup waits for deleted data to leave the kept files, which needs a running lake. */
    private Backup withRunningLake(Function<BackedUpLake, Backup> work) {
        progress.at(BackupStatus.Step.WAITING, "starting the lake to take deleted data out of its files", 0, 0);
        return orderly(() -> {
            var silent = new StepPrinter(_ -> {});
            try (var lake = RunningLake.start(config.onPort(0), StartMode.TEMPORARY, Version.text(), silent)) {
                return work.apply(lake.describeForBackup());
            }
        });
    }

    /** Lists the folders that the lake reads in place. */
    public List<BackupApi.Folder> listFolders(List<String> excluded) {
        return withDatabase(lake -> {
            try {
                return ServedFiles.listFolders(lake.database(), excluded);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Verifies a backup, whether the lake is running or not. The result is recorded if the backup is this lake's. */
    public BackupVerifier.Result verify(Backup backup) {
        LakeRestore restore = restore();
        return orderly(() -> {
            BackupVerifier.Result result = new BackupVerifier(restore, backup).verify();
            boolean isOwn = backup.manifest().folderId().equals(restore.folderId())
                    || backup.entry()
                            .target()
                            .location()
                            .equals(places().preferred().location());
            if (isOwn && !Thread.interrupted()) {
                places().records().addVerification(backup, result);
            }
            return result;
        });
    }

    /** Restores one member while no lake is running. */
    public AccountRestore.Result restoreAccount(Backup backup, AccountChoice choice) {
        return withDatabase(lake -> new AccountRestore(
                        new LakeRestore(config.data(), lake.folderId(), progress, removals), lake, places())
                .restore(backup, choice));
    }

    /** Fails unless the data folder has a lake. */
    public void requireLake() {
        LakeRestore.settle(config.data());
        if (!Files.exists(config.data())
                || (config.databaseUrl().isEmpty()
                        && !Files.exists(PrivatePostgres.folderOf(config.data().resolve("postgres"))))) {
            throw new BackupException(
                    "No lake found in " + config.data() + ". If it is elsewhere, set LAKE_DATA to its folder.");
        }
    }

    /** Works on the lake's database, which is started for that time if it is managed and not running. */
    private <T> T withDatabase(Function<BackedUpLake, T> work) {
        requireLake();
        openLog();

        if (config.databaseUrl().isPresent()) {
            return orderly(() -> work.apply(lake(config, config.databaseUrl().get(), Version.text())));
        }
        return orderly(() -> {
            var server = new ManagedPostgres(config).share();
            try {
                return work.apply(lake(config, server.url(), Version.text()));
            } finally {
                Thread.interrupted(); // a server that is stopped in a hurry has to recover at its next start
                server.close();
            }
        });
    }

    /** Does work that is broken off in order when the process is ended, for instance by Ctrl-C. */
    public static <T> T orderly(Supplier<T> work) {
        Thread worker = Thread.currentThread();
        var ended = new CountDownLatch(1);
        try (var hook = new ShutdownHook(() -> {
            worker.interrupt();
            try {
                ended.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        })) {
            return work.get();
        } finally {
            ended.countDown();
        }
    }

    /** What is backed up of the lake with this configuration. */
    static BackedUpLake lake(LakeConfig config, String databaseUrl, String version) {
        return new BackedUpLake(
                DatabaseAddress.parse(databaseUrl),
                config.data(),
                DataFolderId.of(config.data()),
                version,
                stores(config),
                connectionsKey(config),
                config.backup().settings().text());
    }

    /** Where the lake with this configuration keeps and finds files. */
    static FileStores stores(LakeConfig config) {
        ObjectsConfig objects = config.storage().objects();
        return new FileStores(
                new OriginalStore(config.data().resolve("uploads"), objects.originals()),
                objects.buckets(),
                config.data().resolve("tmp"));
    }

    /** The file with the key for its connections and second factors. */
    static Path connectionsKey(LakeConfig config) {
        return config.storage()
                .cluster()
                .map(folder -> Secrets.in(folder).findSharedSecret())
                .orElse(config.data().resolve(Inventory.CONNECTIONS_KEY));
    }

    /**
     * Opens the backup with this name, path or URL.
     *
     * @param takesNewest whether a destination with several backups means its newest
     * @param typed asked only if the backup needs a key that the data folder does not have
     */
    public Backup open(String from, boolean takesNewest, Supplier<RecoveryKey> typed) throws IOException {
        BackupTarget.Entry entry = new BackupFinder(places()).find(from, takesNewest);
        try {
            return Backup.open(
                    entry,
                    () -> places().keys()
                            .find()
                            .filter(own -> entry.opensWith(Optional.of(own)))
                            .orElseGet(typed));
        } catch (UnreadableException e) {
            throw new BackupException(
                    e.getMessage() + ". Choose another backup from: " + CommandName.with("backup --list"), e);
        } catch (StoreException e) {
            throw new BackupException(e.getMessage(), e);
        }
    }

    /**
     * Restores a backup while no lake is running. The lake takes over its exclusions and, if the user had to type it, its
     * recovery key. It does not take over the second place, because two lakes would delete each other's backups there.
     */
    public BackupRestore.Restored restore(Backup backup, boolean withFolders) {
        var restore = new BackupRestore(restore(), stores(config), backup);
        BackupRestore.Restored restored = orderly(() -> config.databaseUrl()
                .map(url -> restore.intoDatabase(DatabaseAddress.parse(url), withFolders))
                .orElseGet(() -> restore.intoOwnServer(withFolders)));
        KeyFile keys = places().keys();
        backup.protection()
                .key()
                .filter(key -> !keys.find().equals(Optional.of(key)))
                .ifPresent(keys::adopt);
        List<String> excluded = backup.inventory().folders().excluded();
        if (restored.aside().isEmpty() && !excluded.isEmpty()) {
            BackupChoices.update(config.data(), choices -> choices.exclude(excluded, true));
        }
        return restored;
    }

    private void openLog() {
        boolean running = RunningProcess.of(config.data()).isPresent();
        Logs.toFiles(config, running ? StartMode.JOINING : StartMode.FIRST);
    }

    /** The restorations of this data folder, which is created if it is absent. */
    public LakeRestore restore() {
        openLog();
        return new LakeRestore(config.data(), DataFolderId.of(config.data()), progress, removals);
    }
}
