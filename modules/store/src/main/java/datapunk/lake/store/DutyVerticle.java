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
import io.vertx.sqlclient.Tuple;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Answers {@link DutyApi#TAKE} with advisory locks, on a connection that is opened for the first of them. */
final class DutyVerticle extends VerticleBase {
    /** Lets PostgreSQL free the duties of a machine that has lost its power within half a minute. */
    private static final String KEEP_ALIVE =
            "set tcp_keepalives_idle = 15; set tcp_keepalives_interval = 5; set tcp_keepalives_count = 3";

    private static final String LOCK = "select pg_try_advisory_lock($1)";
    private static final int ANSWER_SECONDS = 8;

    private final Bus bus;
    private final Database database;
    private @Nullable Future<PgConnection> session;

    DutyVerticle(Bus bus, Database database) {
        this.bus = bus;
        this.database = database;
    }

    @Override
    public Future<?> start() {
        bus.answer(DutyApi.TAKE, this::take);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        close();
        return Future.succeededFuture();
    }

    private Future<DutyApi.Duty> take(DutyApi.TakeDuty duty) {
        if (session == null) {
            session = database.session(vertx, Purpose.LOCKS)
                    .onSuccess(fresh -> fresh.query(KEEP_ALIVE).execute());
        }
        return session.compose(connection ->
                        connection.preparedQuery(LOCK).execute(Tuple.of(Hash64.of("duty " + duty.name()))))
                .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .map(rows -> new DutyApi.Duty(rows.iterator().next().getBoolean(0)))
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
        }
    }
}
