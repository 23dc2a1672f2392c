package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupWriter;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Progress;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** Backups and restorations that a person asks for. */
public final class LakeBackups {
    private final LakeConfig config;
    private final Progress progress;

    /** Those of the lake with this configuration. */
    public LakeBackups(LakeConfig config, Progress progress) {
        this.config = config;
        this.progress = progress;
    }

    /** Writes a backup, whether the lake is running or not. @param to folder in which it gets a subfolder */
    public Backup write(Path to) {
        Path home = config.data().resolve("postgres");
        if (!Files.exists(config.data())
                || config.databaseUrl().isEmpty() && !Files.exists(PrivatePostgres.folderOf(home))) {
            throw new BackupException(
                    "No lake found in " + config.data() + ". If it is elsewhere, set LAKE_DATA to its folder.");
        }
        openLog();
        LakeRestore.settle(config.data());
        if (config.databaseUrl().isPresent()) {
            return orderly(() -> write(to, config.databaseUrl().get()));
        }
        return orderly(() -> {
            var server = PrivatePostgres.share(home, ServerSettings.forLake());
            try {
                return write(to, server.url());
            } finally {
                Thread.interrupted(); // a server that is stopped in a hurry has to recover at its next start
                server.close();
            }
        });
    }

    /** Does work that is broken off in order when the process is ended, for instance by Ctrl-C. */
    private static <T> T orderly(Supplier<T> work) {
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

    private Backup write(Path to, String databaseUrl) {
        var lake = new BackedUpLake(
                DatabaseAddress.parse(databaseUrl), config.data(), DataFolderId.of(config.data()), Version.text());
        return new BackupWriter(lake, new BackupFolder(to), progress).write(Manifest.Reason.REQUEST);
    }

    /** The backup with this name or location. */
    public Backup find(String from) throws IOException {
        return new BackupFolder(config.backup().folder()).find(from);
    }

    /** Restores a backup while no lake is running. */
    public LakeRestore.Restored restore(Backup backup) {
        LakeRestore restore = restore();
        return orderly(() -> config.databaseUrl()
                .map(url -> restore.intoDatabase(backup, DatabaseAddress.parse(url)))
                .orElseGet(() -> restore.intoOwnServer(backup)));
    }

    private void openLog() {
        boolean running = RunningProcess.of(config.data()).isPresent();
        Logs.toFiles(config.data(), config.logLevel(), running ? StartMode.JOINING : StartMode.FIRST);
    }

    /** The restorations of this data folder, which is created if it is absent. */
    public LakeRestore restore() {
        openLog();
        return new LakeRestore(config.data(), DataFolderId.of(config.data()), progress);
    }
}
