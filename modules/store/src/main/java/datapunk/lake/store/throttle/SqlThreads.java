package datapunk.lake.store.throttle;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.WriteGate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs blocking SQL for a verticle and returns the result, or a fault, to its event loop. */
public final class SqlThreads implements AutoCloseable {
    private final Vertx vertx;
    private final WriteGate gate;
    private final BackgroundThrottle throttle;
    private final ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();

    /** Platform threads are pre-empted, so queries on virtual threads do not wait for long computations. */
    private final ExecutorService platform = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("background-", 0).factory());

    /** Threads whose writes pass this gate. */
    public SqlThreads(Vertx vertx, WriteGate gate, BackgroundThrottle throttle) {
        this.vertx = vertx;
        this.gate = gate;
        this.throttle = throttle;
    }

    /** Blocking work. */
    public interface Task<A> {
        /** Does the work. */
        A run() throws SQLException;
    }

    /** Runs work that only reads, which continues while writes are refused. */
    public <A> Future<A> read(Task<A> task) {
        return on(virtual, task);
    }

    /** Runs a write that somebody waits for. */
    public <A> Future<A> write(Task<A> task) {
        return gate.guard(() -> on(virtual, task));
    }

    /** Runs a write that yields to interactive queries. */
    public <A> Future<A> writeInBackground(Task<A> task) {
        return gate.guard(() -> on(platform, () -> BackgroundWork.run(throttle::rest, task::run)));
    }

    @Override
    public void close() {
        virtual.shutdown();
        platform.shutdown();
    }

    private <A> Future<A> on(ExecutorService executor, Task<A> task) {
        var context = vertx.getOrCreateContext();
        Promise<A> promise = Promise.promise();
        TraceSpan.propagating(executor).execute(() -> {
            Future<A> result = resultOf(task);
            context.runOnContext(_ -> result.onComplete(promise));
        });
        return promise.future();
    }

    private static <A> Future<A> resultOf(Task<A> task) {
        try {
            return Future.succeededFuture(task.run());
        } catch (SQLException | RuntimeException e) {
            return Future.failedFuture(SqlFaults.of(e));
        } catch (Error e) {
            return Future.failedFuture(e);
        }
    }
}
