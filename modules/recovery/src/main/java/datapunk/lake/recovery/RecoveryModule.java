package datapunk.lake.recovery;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.pg.Database;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Makes base backups and reports the archive's health. Each job has its own thread, so that reports continue while a
 * backup runs or the archive's disk hangs.
 */
public final class RecoveryModule implements LakeModule {
    private static final Logger LOG = Logger.getLogger(RecoveryModule.class.getName());
    private static final int INTERVAL_MILLIS = 2_000;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Vertx vertx;
    private final Bus bus;
    private final Database database;
    private final ArchivedServer.Follower follower;
    private final Thread reporter;
    private final Thread worker;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Semaphore observed = new Semaphore(0);
    private volatile BaseBackups backups;
    private volatile @Nullable ArchiverState archiver;

    /** Looks after the archive of this server. */
    public RecoveryModule(Vertx vertx, Bus bus, ArchivedServer server, ArchivedServer.Follower follower) {
        this.vertx = vertx;
        this.bus = bus;
        this.database = new Database(server.database());
        this.follower = follower;
        this.backups = new BaseBackups(server);
        this.reporter = Thread.ofPlatform().daemon().name("lake-archive").unstarted(this::observe);
        this.worker = Thread.ofPlatform().daemon().name("lake-base-backup").unstarted(this::work);
    }

    @Override
    public String name() {
        return "recovery";
    }

    @Override
    public Future<?> start() {
        reporter.start();
        worker.start();
        return Future.succeededFuture();
    }

    /** Cancels a running backup; the next one resumes it. */
    @Override
    public Future<?> stop() {
        stopping.countDown();
        worker.interrupt();
        return vertx.executeBlocking(() -> {
            reporter.join(TIMEOUT_MILLIS);
            worker.join(TIMEOUT_MILLIS);
            return worker;
        });
    }

    private void observe() {
        try {
            do {
                observeWhileConnected();
            } while (!stopping.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void observeWhileConnected() throws InterruptedException {
        try (Connection connection = database.open()) {
            connection.setAutoCommit(true);
            connection.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
            do {
                ArchiverState state = ArchiverState.read(connection);
                archiver = state;
                observed.release();
                BaseBackups current = backups;
                report(ArchiveReport.of(
                        state, current.status(), current.server().protection(), Instant.now(), ZoneId.systemDefault()));
            } while (!stopping.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
            ArchiverState.markTime(connection);
        } catch (SQLException | FaultException e) {
            LOG.fine(() -> "event=archiver-unknown detail=\"" + e.getMessage() + "\"");
            String detail = "The state of archiving is unknown. "
                    + database.explain(e).fault().detail();
            report(new Report(ArchiveReport.PART, MonitorApi.Status.DEGRADED, detail, List.of()));
        }
    }

    private void report(Report report) {
        bus.ask(MonitorApi.REPORT, report);
    }

    private void maintain(ArchiverState state) {
        try {
            ArchivedServer server = follower.follow(backups.server());
            if (!server.equals(backups.server())) {
                backups = new BaseBackups(server);
            }
        } catch (IOException | UncheckedIOException e) {
            backups.fail("Cannot check the archive's encryption: " + e.getMessage());
            return;
        }
        backups.maintain(state);
    }

    private void work() {
        try {
            while (stopping.getCount() > 0) {
                observed.acquire();
                observed.drainPermits();
                ArchiverState state = archiver;
                if (state != null) {
                    maintain(state);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
