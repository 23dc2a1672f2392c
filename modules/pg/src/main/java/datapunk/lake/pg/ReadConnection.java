package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/**
 * A borrowed connection for one query. Each row counts against the query's reservation as it arrives, and statements
 * that are still running when the query ends are cancelled. It blocks, and is for one virtual thread.
 */
public final class ReadConnection implements AutoCloseable {
    private static final Duration CONNECTION_LIMIT = Duration.ofSeconds(20);
    private static final Duration STATEMENT_LIMIT = Duration.ofSeconds(25);

    /** Cancelling costs the server a process, so a statement first gets this long to end by itself. */
    private static final long GRACE_MILLIS = 200;

    private static final int MAX_CANCELLATIONS = 8;

    /** The server does not confirm a cancellation, and one that arrives late would hit the connection's next user. */
    private static final long LATE_CANCELLATION_MILLIS = 1_000;

    private final SqlConnection connection;
    private final Reservation reservation;
    private final List<Rows> unread = new ArrayList<>();
    private final Map<String, Long> bytesByStatement = new HashMap<>();
    private Future<?> last = Future.succeededFuture();
    private Future<?> begun = Future.succeededFuture();
    private boolean isInTransaction;

    private ReadConnection(SqlConnection connection, Reservation reservation) {
        this.connection = connection;
        this.reservation = reservation;
    }

    /** Takes a connection from a pool; fault {@code database-busy}. */
    public static ReadConnection borrow(Pool pool, Reservation reservation) {
        Future<SqlConnection> coming = pool.getConnection();
        SqlConnection connection = null;
        try {
            connection = reservation.scope().await(coming, CONNECTION_LIMIT);
            return new ReadConnection(connection, reservation);
        } catch (TimeoutException e) {
            throw new Fault(Fault.Category.CAPACITY, "database-busy", "Too many concurrent queries. Try again.")
                    .exception();
        } finally {
            if (connection == null) {
                coming.onSuccess(SqlConnection::close);
            }
        }
    }

    /** Sends the statements that begin a transaction, which lasts until {@link #close}. */
    public void begin(String sql) {
        isInTransaction = true;
        send(sql);
        begun = last;
    }

    /** Sends a statement without rows, and does not wait for it. */
    public void send(String sql) {
        last = connection.query(sql).execute();
    }

    /**
     * Starts a statement. Its rows count until the same statement is started again, as it is for the next page of a scan.
     *
     * @param enoughBytes the size after which further rows are dropped; see {@link Rows#isTruncated}
     */
    public Rows start(String sql, Tuple values, long enoughBytes) {
        reservation.remove(Objects.requireNonNullElse(bytesByStatement.remove(sql), 0L));
        var rows = new Rows(sql, enoughBytes);
        return execute(rows, values, rows::keep);
    }

    /** Runs a statement without keeping its rows. The visitor runs on an event loop, and reserves what it keeps. */
    public void visit(String sql, Tuple values, Consumer<Row> visitor) {
        var _ = execute(new Rows(sql, Long.MAX_VALUE), values, visitor).get();
    }

    private Rows execute(Rows rows, Tuple values, Consumer<Row> visitor) {
        unread.add(rows);
        last = connection
                .preparedQuery(rows.sql)
                .collecting(Collector.<Row, Rows>of(
                        () -> rows, (all, row) -> all.receive(row, visitor), (first, _) -> first))
                .execute(values)
                .andThen((_, error) -> rows.end(error))
                .mapEmpty();
        return rows;
    }

    /** The rows of one statement, which arrive on an event loop. */
    public final class Rows implements Supplier<List<Row>> {
        private final String sql;
        private final long enoughBytes;
        private final List<Row> rows = new ArrayList<>();
        private final Promise<Boolean> ended = Promise.promise();
        private long bytes;
        private boolean isTruncated;

        private Rows(String sql, long enoughBytes) {
            this.sql = sql;
            this.enoughBytes = enoughBytes;
        }

        private synchronized void keep(Row row) {
            long size = RowSize.estimate(row);
            reservation.add(size);
            bytes += size;
            rows.add(row);
        }

        private synchronized void receive(Row row, Consumer<Row> visitor) {
            isTruncated |= bytes > enoughBytes;
            if (!isTruncated) {
                try {
                    visitor.accept(row);
                } catch (FaultException e) {
                    end(e);
                }
            }
        }

        private synchronized void end(@Nullable Throwable error) {
            if (error == null) {
                ended.tryComplete(true);
            } else {
                isTruncated = true;
                rows.clear();
                ended.tryFail(error);
            }
        }

        /** Waits for the rows; fault {@code too-much} if that takes too long. */
        @Override
        public List<Row> get() {
            try {
                reservation.scope().await(begun, STATEMENT_LIMIT);
                reservation.scope().await(ended.future(), STATEMENT_LIMIT);
            } catch (TimeoutException e) {
                throw SqlFaults.TIMED_OUT.exception();
            }
            if (unread.remove(this)) {
                bytesByStatement.merge(sql, bytes(), Long::sum);
            }
            return rows;
        }

        /** Whether the statement had more rows than were kept. */
        public synchronized boolean isTruncated() {
            return isTruncated;
        }

        /** The memory of the rows that were kept. */
        public synchronized long bytes() {
            return bytes;
        }
    }

    /** Returns the connection to its pool, without waiting for that. */
    @Override
    public void close() {
        if (unread.isEmpty()) {
            giveBack();
        } else {
            unread.forEach(rows -> rows.end(RequestScope.CANCELLED.exception()));
            cancelUntilIdle(0).onComplete(_ -> giveBack());
        }
    }

    /** The server ignores a cancellation that arrives between two statements, so it is repeated. */
    private Future<?> cancelUntilIdle(int sent) {
        return last.timeout(GRACE_MILLIS << sent, TimeUnit.MILLISECONDS).transform(_ -> {
            if (!last.isComplete() && sent < MAX_CANCELLATIONS) {
                PgConnection.cast(connection).cancelRequest();
                return cancelUntilIdle(sent + 1).mapEmpty();
            }
            boolean mayBeLate = sent > (last.failed() ? 1 : 0);
            return mayBeLate
                    ? Promise.promise().future().timeout(LATE_CANCELLATION_MILLIS, TimeUnit.MILLISECONDS)
                    : Future.succeededFuture();
        });
    }

    private void giveBack() {
        if (isInTransaction) {
            send("commit");
        }
        last.eventually(connection::close);
    }
}
