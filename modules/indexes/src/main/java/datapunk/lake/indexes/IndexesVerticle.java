package datapunk.lake.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.indexes.job.Jobs;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Answers the calls of {@link IndexesApi}, and reports the health of the indexes. */
final class IndexesVerticle extends VerticleBase {
    private static final long CHECK_MILLIS = 15_000;

    private final Bus bus;
    private final Database database;
    private final Jobs jobs;
    private final HealthReporter health;

    /** Not worker threads, because these calls wait for other modules. */
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private interface Task<T> {
        T run() throws SQLException;
    }

    IndexesVerticle(Bus bus, Database database, InstantSource clock) {
        this.bus = bus;
        this.database = database;
        this.health = new HealthReporter(bus, "indexes");
        this.jobs = new Jobs(bus, database.writers(1), clock, health);
    }

    @Override
    public Future<?> start() {
        bus.answer(IndexesApi.LIST, _ -> submit(jobs::overview));
        bus.answer(IndexesApi.START, request -> submit(() -> jobs.start(request)));
        bus.answer(IndexesApi.READ_JOB, job -> submit(() -> jobs.read(job.id())));
        bus.answer(IndexesApi.CANCEL, job -> submit(() -> jobs.cancel(job.id())));
        vertx.setPeriodic(1, CHECK_MILLIS, _ -> {
            if (!threads.isShutdown()) {
                threads.execute(jobs::checkHealth);
            }
        });
        return health.start(vertx);
    }

    private <T> Future<T> submit(Task<T> task) {
        return Future.fromCompletionStage(
                        CompletableFuture.supplyAsync(() -> attempt(task), TraceSpan.propagating(threads)), context)
                .compose(result -> result);
    }

    private static <T> Future<T> attempt(Task<T> task) {
        try {
            return Future.succeededFuture(task.run());
        } catch (SQLException | FaultException e) {
            return Future.failedFuture(SqlFaults.of(e));
        }
    }

    @Override
    public Future<?> stop() {
        return submit(jobs::cancelAll).otherwiseEmpty().compose(_ -> {
            threads.shutdown();
            return database.close();
        });
    }
}
