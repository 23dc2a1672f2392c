package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupException;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.monitor.MonitorApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Makes and verifies backups while the lake runs, reports on them, and answers the Settings page. */
public final class BackupModule implements LakeModule {
    /** How long a stop waits for the last copies of the removal log. */
    private static final Duration LAST_COPY = Duration.ofSeconds(15);

    private final Vertx vertx;
    private final Bus bus;
    private final BackupCalls calls;
    private final Thread thread;
    private final LogKeeper keeper;
    private final Thread keeperThread;

    /** The backups of this lake, which may also have an archive for point-in-time recovery. */
    public BackupModule(Vertx vertx, Bus bus, BackedUpLake lake, BackupConfig config, Optional<Path> archive) {
        this.keeper = new LogKeeper(lake, config, archive);
        this.keeperThread = Thread.ofVirtual().name("lake-removal-log").unstarted(keeper);
        this.vertx = vertx;
        this.bus = bus;
        var nightly = new NightlyBackups(lake, config, report -> {
            var _ = bus.ask(MonitorApi.REPORT, report);
        });
        this.calls = new BackupCalls(lake, config.places(), nightly);
        // A verification starts a server, which needs a platform thread.
        this.thread = Thread.ofPlatform().daemon().name("lake-backup").unstarted(nightly);
    }

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public Future<?> start() {
        bus.answer(BackupApi.READ_STATUS, _ -> run(calls.nightly()::status));
        bus.answer(BackupApi.LIST_DISKS, _ -> run(calls::listDisks));
        bus.answer(BackupApi.LIST_FOLDERS, _ -> run(calls::listFolders));
        bus.answer(BackupApi.CHOOSE_DISK, disk -> run(() -> calls.chooseDisk(disk)));
        bus.answer(BackupApi.CHOOSE_BUCKET, bucket -> run(() -> calls.chooseBucket(bucket)));
        bus.answer(BackupApi.DECLINE, asked -> run(() -> calls.decline(asked.seen())));
        bus.answer(BackupApi.SHOW_KEY, _ -> run(calls::showKey));
        bus.answer(BackupApi.CONFIRM_KEY, key -> run(() -> calls.confirmKey(key)));
        bus.answer(BackupApi.EXCLUDE, exclusion -> run(() -> calls.exclude(exclusion)));
        bus.answer(BackupApi.START, start -> run(() -> calls.start(start)));
        thread.start();
        keeperThread.start();
        return Future.succeededFuture();
    }

    private <T> Future<T> run(Callable<T> work) {
        return vertx.executeBlocking(work, false)
                .recover(failure -> Future.failedFuture(
                        failure instanceof BackupException || failure instanceof UncheckedIOException
                                ? Fault.outside("backup-unavailable", String.valueOf(failure.getMessage()))
                                        .exception()
                                : failure))
                .map(Objects::requireNonNull);
    }

    /** Breaks off a backup that is being written. The next one uses the files that it has copied. */
    @Override
    public Future<?> stop() {
        thread.interrupt();
        keeper.stop();
        return run(() -> {
            if (!keeperThread.join(LAST_COPY)) {
                keeperThread.interrupt();
            }
            thread.join();
            return thread;
        });
    }
}
