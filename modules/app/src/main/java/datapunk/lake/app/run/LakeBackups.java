package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.ObjectsConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupBucket;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.account.AccountChoice;
import datapunk.lake.backup.account.AccountRestore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.store.audit.BackupEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;

/** Backups and restorations that a person asks for. */
public final class LakeBackups {
    private final LakeConfig config;
    private final Progress progress;
    private Optional<BackupBucket.Download> download = Optional.empty();

    /** Those of the lake with this configuration. */
    public LakeBackups(LakeConfig config, Progress progress) {
        this.config = config;
        this.progress = progress;
    }

    /** Writes a backup, whether the lake is running or not. */
    public BackupTarget.Entry write(BackupTarget to) {
        return withDatabase(lake -> {
            BackupTarget.Entry written = to.write(lake, Manifest.Reason.REQUEST, progress);
            BackupEntries.add(lake.database());
            return written;
        });
    }

    /** Restores one member while no lake is running. */
    public AccountRestore.Result restoreAccount(String from, AccountChoice choice) throws IOException {
        Backup backup = find(from);
        try (var copy = download.orElse(null)) {
            return withDatabase(lake -> new AccountRestore(
                            new LakeRestore(config.data(), lake.folderId(), progress), lake, config.backupTarget())
                    .restore(backup, choice));
        }
    }

    /** Works on the lake's database, which is started for that time if it is managed and not running. */
    private <T> T withDatabase(Function<BackedUpLake, T> work) {
        LakeRestore.settle(config.data());
        Path home = config.data().resolve("postgres");
        if (!Files.exists(config.data())
                || config.databaseUrl().isEmpty() && !Files.exists(PrivatePostgres.folderOf(home))) {
            throw new BackupException(
                    "No lake found in " + config.data() + ". If it is elsewhere, set LAKE_DATA to its folder.");
        }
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
                config.storage().objects().originals());
    }

    /** The backup with this name, path or URL. One in a bucket is downloaded, and the copy is deleted by the restore. */
    public Backup find(String from) throws IOException {
        ObjectsConfig objects = config.storage().objects();
        try {
            if (BucketUrl.isUrl(from)) {
                BucketUrl url = url(from);
                BackupBucket above = objects.backupsAt(url.parent());
                BackupBucket below = objects.backupsAt(url);
                return !url.trimmed().key().isEmpty() && above.has(url.name())
                        ? download(above, url.name())
                        : download(below, below.only());
            }
            if (config.backupTarget() instanceof BackupBucket bucket
                    && !Files.exists(Path.of(from))
                    && bucket.has(from)) {
                return download(bucket, from);
            }
        } catch (StoreException e) {
            throw new BackupException(e.getMessage(), e);
        }
        return new BackupFolder(config.backup().folder()).find(from);
    }

    /** Reads a bucket URL. @throws BackupException when it is invalid */
    private static BucketUrl url(String text) {
        try {
            return BucketUrl.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BackupException(String.valueOf(e.getMessage()), e);
        }
    }

    private Backup download(BackupBucket bucket, String name) throws IOException {
        download = Optional.of(bucket.download(name, config.data().resolve("tmp"), progress));
        return download.get().backup();
    }

    /** Restores a backup while no lake is running. */
    public LakeRestore.Restored restore(Backup backup) {
        LakeRestore restore = restore();
        return orderly(() -> {
            try (var copy = download.orElse(null)) {
                return config.databaseUrl()
                        .map(url -> restore.intoDatabase(backup, DatabaseAddress.parse(url)))
                        .orElseGet(() -> restore.intoOwnServer(backup));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void openLog() {
        boolean running = RunningProcess.of(config.data()).isPresent();
        Logs.toFiles(config, running ? StartMode.JOINING : StartMode.FIRST);
    }

    /** The restorations of this data folder, which is created if it is absent. */
    public LakeRestore restore() {
        openLog();
        return new LakeRestore(config.data(), DataFolderId.of(config.data()), progress);
    }
}
