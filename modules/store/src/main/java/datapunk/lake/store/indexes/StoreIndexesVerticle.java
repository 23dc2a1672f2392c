package datapunk.lake.store.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.indexes.StoreIndexesApi;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.ForAccount;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.throttle.BackgroundThrottle;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;

/** Answers the calls of {@link StoreIndexesApi}, throttled like an import. */
public final class StoreIndexesVerticle extends VerticleBase {
    /** A rebuild opens a second connection outside the pool. */
    private static final int CONNECTIONS = 1;

    private final Bus bus;
    private final WriteConnections connections;
    private final MapRebuild rebuild;
    private final BackgroundThrottle throttle;
    private final Function<Change, Future<Void>> publish;
    private Runnable close = () -> {};

    private interface Check {
        Verdict run(Connection connection, int shard) throws SQLException;
    }

    /**
     * Works on this database.
     *
     * @param hint whether changes notify other processes
     * @param publish publishes a change in this process
     */
    public StoreIndexesVerticle(
            Bus bus,
            Database database,
            boolean hint,
            BackgroundThrottle throttle,
            Function<Change, Future<Void>> publish) {
        this.bus = bus;
        this.connections = database.writers(CONNECTIONS);
        this.rebuild = new MapRebuild(connections, hint);
        this.throttle = throttle;
        this.publish = publish;
    }

    @Override
    public Future<?> start() {
        var threads = new SqlThreads(vertx, connections.database().gate(), throttle);
        close = threads::close;
        bus.answer(StoreIndexesApi.CHECK_MAP, account -> threads.read(() -> check(account, MapCheck::run)));
        bus.answer(
                StoreIndexesApi.CHECK_PROVENANCE, account -> threads.read(() -> check(account, ProvenanceCheck::run)));
        bus.answer(
                StoreIndexesApi.REBUILD_MAP,
                account -> threads.writeInBackground(() -> rebuild.reset(account.owner()))
                        .compose(change -> change.map(publish).orElseGet(Future::succeededFuture))
                        .compose(_ -> threads.writeInBackground(() -> rebuild.catchUp(account.owner()))));
        return Future.succeededFuture();
    }

    private Verdict check(ForAccount account, Check check) throws SQLException {
        return BackgroundWork.run(
                throttle::rest,
                () -> connections.read(connection -> {
                    try (var statement = connection.createStatement()) {
                        statement.execute("set transaction isolation level repeatable read");
                    }
                    return check.run(connection, account.owner().shard());
                }));
    }

    @Override
    public Future<?> stop() {
        close.run();
        return Future.succeededFuture();
    }
}
