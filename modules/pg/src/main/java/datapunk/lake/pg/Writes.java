package datapunk.lake.pg;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Runs single statements that write, without blocking. Success means that the synchronous standbys have the commit. */
public final class Writes {
    private static final long TIMEOUT_SECONDS = 10;

    private final Pool pool;
    private final WriteGate gate;
    private final Set<PgConnection> busy = ConcurrentHashMap.newKeySet();

    /** Writes through a pool that is used for nothing else, because its connections stay busy without a quorum. */
    public Writes(Pool pool, WriteGate gate) {
        this.pool = pool;
        this.gate = gate;
    }

    /** The gate that the statements pass. */
    public WriteGate gate() {
        return gate;
    }

    /** Runs a statement. If it finds its work already done, this waits for the commit that did it. */
    public Future<RowSet<Row>> run(String sql, Tuple values) {
        return confirmed(connection -> connection
                        .preparedQuery(sql)
                        .execute(values)
                        .compose(rows ->
                                connection.query(Quorum.BARRIER).execute().map(rows)))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Runs a statement that acknowledges nothing unless it changes a row, which saves a second commit. */
    public Future<RowSet<Row>> runWithoutBarrier(String sql, Tuple values) {
        return confirmed(connection -> connection.preparedQuery(sql).execute(values));
    }

    /** Cancels the statements in progress, which then fail. The driver cannot close a connection before that. */
    void cancel() {
        busy.forEach(PgConnection::cancelRequest);
    }

    private <T> Future<T> confirmed(Function<PgConnection, Future<T>> work) {
        return gate.guard(() -> pool.withConnection(borrowed -> {
            var abandoned = new AtomicBoolean();
            PgConnection connection = PgConnection.cast(borrowed).noticeHandler(notice -> {
                if (Quorum.isAbandonedWait(notice.getRoutine())) {
                    abandoned.set(true);
                }
            });
            busy.add(connection);
            return work.apply(connection)
                    .andThen(_ -> busy.remove(connection))
                    .compose(result -> abandoned.get()
                            ? Future.failedFuture(Quorum.unconfirmed())
                            : Future.succeededFuture(result));
        }));
    }
}
