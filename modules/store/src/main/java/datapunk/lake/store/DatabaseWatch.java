package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.idle.IdleApi;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.WriteGate;
import datapunk.lake.store.schema.Schema;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Closes the write gate while commits cannot reach their quorum, and when the schema is no longer this version's. Also tells the other pollers when the database is idle. */
final class DatabaseWatch extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(DatabaseWatch.class.getName());
    private static final long CHECK_MILLIS = 1_000;
    private static final long ANSWER_SECONDS = 5;
    private static final int CHECKS_UNTIL_IDLE = 30;

    private final Bus bus;
    private final Queries queries;
    private final WriteGate gate;
    private boolean wasStalled;
    private @Nullable UUID lake;
    private String snapshot = "";
    private long unchangedChecks;

    private record State(String migration, boolean stalled, UUID lake, String snapshot) {}

    DatabaseWatch(Bus bus, Pool pool, WriteGate gate) {
        this.bus = bus;
        this.queries = new Queries(pool, DatabaseWatch.class);
        this.gate = gate;
    }

    @Override
    public Future<?> start() {
        check();
        return Future.succeededFuture();
    }

    /** Without an answer the gate is open: writes to a database that is down fail by themselves. */
    private void check() {
        queries.list("watch", row -> new State(row.getString(0), row.getBoolean(1), row.getUUID(2), row.getString(3)))
                .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .onComplete(rows -> apply(rows.getFirst()), _ -> noteQuorum(false))
                .onComplete(
                        rows -> noteActivity(
                                rows.getFirst().stalled() ? "" : rows.getFirst().snapshot()),
                        _ -> noteActivity(""))
                .onComplete(_ -> vertx.setTimer(CHECK_MILLIS, _ -> check()));
    }

    private void apply(State state) {
        lake = lake == null ? state.lake() : lake;
        if (!lake.equals(state.lake())) {
            bus.publish(
                    StoreApi.SCHEMA_REPLACED,
                    new StoreApi.SchemaReplaced("The database was restored. Start the lake again."));
        }
        String expected = Schema.MIGRATIONS.getLast();
        if (expected.equals(state.migration())) {
            noteQuorum(state.stalled());
            return;
        }
        String advice = state.migration().compareTo(expected) > 0
                ? "A newer version of the lake has updated the database. Update this installation and start it again."
                : "The database was restored to an older schema. Start the lake again to update it.";
        gate.close(Fault.outside(SqlFaults.AWAY, advice));
        bus.publish(StoreApi.SCHEMA_REPLACED, new StoreApi.SchemaReplaced(advice));
    }

    /** The snapshot changes whenever a transaction that has written ends. It is empty while the database has a fault. */
    private void noteActivity(String current) {
        boolean wasIdle = unchangedChecks >= CHECKS_UNTIL_IDLE;
        unchangedChecks = !current.isEmpty() && current.equals(snapshot) ? unchangedChecks + 1 : 0;
        snapshot = current;
        if (wasIdle != (unchangedChecks >= CHECKS_UNTIL_IDLE)) {
            bus.publish(IdleApi.CHANGED, new IdleApi.Idleness(!wasIdle));
        }
    }

    /** One stalled check is not enough: a standby may be reconnecting, or a long statement may have just committed. */
    private void noteQuorum(boolean stalled) {
        boolean lost = stalled && wasStalled;
        wasStalled = stalled;
        if (lost != gate.refusal().isPresent()) {
            LOG.warning(lost ? "event=quorum-lost" : "event=quorum-wait-ended");
        }
        if (lost) {
            gate.close(SqlFaults.NO_QUORUM);
        } else {
            gate.open();
        }
    }
}
