package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.live.DutyApi;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Answers {@link DutyApi} with advisory locks, on a connection that is opened for the first of them. */
final class DutyVerticle extends VerticleBase {
    /** Lets PostgreSQL free the duties of a machine that has lost its power within half a minute. */
    private static final String KEEP_ALIVE =
            "set tcp_keepalives_idle = 15; set tcp_keepalives_interval = 5; set tcp_keepalives_count = 3";

    private static final String LOCK = "select pg_try_advisory_lock($1)";
    private static final String UNLOCK = "select bool_and(pg_advisory_unlock($1)) from generate_series(1, $2::bigint)";
    private static final int ANSWER_SECONDS = 8;

    private final Bus bus;
    private final Database database;
    /** How often each lock was granted, because PostgreSQL needs as many releases. */
    private final Map<String, Long> grants = new HashMap<>();

    private @Nullable Future<PgConnection> session;

    DutyVerticle(Bus bus, Database database) {
        this.bus = bus;
        this.database = database;
    }

    @Override
    public Future<?> start() {
        bus.answer(DutyApi.TAKE, this::take);
        bus.answer(DutyApi.RELEASE, this::release);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        close();
        return Future.succeededFuture();
    }

    private Future<DutyApi.Duty> take(DutyApi.TakeDuty duty) {
        return execute(LOCK, Tuple.of(computeKey(duty.name()))).map(row -> {
            grants.merge(duty.name(), row.getBoolean(0) ? 1L : 0L, Long::sum);
            return new DutyApi.Duty(row.getBoolean(0));
        });
    }

    private Future<DutyApi.Duty> release(DutyApi.ReleaseDuty duty) {
        long count = Objects.requireNonNullElse(grants.remove(duty.name()), 0L);
        return execute(UNLOCK, Tuple.of(computeKey(duty.name()), count)).map(new DutyApi.Duty(false));
    }

    private static long computeKey(String name) {
        return Hash64.of("duty " + name);
    }

    private Future<Row> execute(String sql, Tuple arguments) {
        if (session == null) {
            session = database.session(vertx, Purpose.LOCKS)
                    .onSuccess(fresh -> fresh.query(KEEP_ALIVE).execute());
        }
        return session.compose(connection -> connection.preparedQuery(sql).execute(arguments))
                .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .map(rows -> rows.iterator().next())
                .recover(error -> {
                    close();
                    return Future.failedFuture(Fault.outside(SqlFaults.AWAY, "The database is unavailable.")
                            .exception());
                });
    }

    private void close() {
        if (session != null) {
            session.onSuccess(PgConnection::close);
            session = null;
            grants.clear();
        }
    }
}
