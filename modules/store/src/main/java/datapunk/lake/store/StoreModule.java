package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.ChangeLog;
import datapunk.lake.store.change.ChangeLogVerticle;
import datapunk.lake.store.change.PgHintSubscriber;
import datapunk.lake.store.event.EventVerticle;
import datapunk.lake.store.live.DeviceRows;
import datapunk.lake.store.live.DeviceVerticle;
import datapunk.lake.store.live.JournalRows;
import datapunk.lake.store.live.JournalWriter;
import datapunk.lake.store.live.Tail;
import datapunk.lake.store.live.TailVerticle;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.throttle.BackgroundThrottle;
import datapunk.lake.store.write.StoreWriteVerticle;
import datapunk.lake.store.write.StoreWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The store: everything the lake keeps in PostgreSQL. */
public final class StoreModule implements LakeModule {
    /** Connections for writing. */
    private static final int WRITERS = 4;
    /** Connections for prefetching. */
    private static final int PREFETCH_CONNECTIONS = 2;

    /** Connections for what a device waits for: its key and the tail. */
    private static final int TAIL_CONNECTIONS = 3;

    private final Vertx vertx;
    private final Bus bus;
    private final StoreConfig config;
    private final DatabaseAddress databaseAddress;
    private final WriteConnections writeConnections;
    private final StoreWriter writer;
    private final Pool pool;
    private final Pool queryPool;
    private final Pool prefetchPool;
    private final Pool changeLogPool;
    private final Pool tailPool;
    private final Pool eventPool;
    private final WriteConnections journalConnections;
    private final BackgroundThrottle throttle = new BackgroundThrottle(System::nanoTime);
    private final List<String> deployments = new ArrayList<>();

    /** A store on this bus. */
    public StoreModule(Vertx vertx, Bus bus, StoreConfig config) {
        this.vertx = vertx;
        this.bus = bus;
        this.config = config;
        this.databaseAddress = DatabaseAddress.parse(config.databaseUrl());
        this.writeConnections = new WriteConnections(databaseAddress, WRITERS);
        this.writer =
                new StoreWriter(writeConnections, config.hints(), config.files().dataFolderId());
        this.pool = pool("lake", config.pool(), 1000, "25s");
        this.queryPool = pool("lake", Math.max(1, config.pool() / 2), 1000, "25s");
        this.prefetchPool = pool("lake-prefetch", PREFETCH_CONNECTIONS, 16, "2s");
        this.changeLogPool = pool("lake", 1, 256, "2s");
        this.eventPool = pool("lake-events", 1, 1000, "5s");
        this.tailPool = pool("lake-tail", TAIL_CONNECTIONS, 1000, "10s");
        this.journalConnections = new WriteConnections(databaseAddress, JournalWriter.THREADS);
    }

    private Pool pool(String name, int size, int waiting, String timeout) {
        return PgBuilder.pool()
                .with(new PoolOptions().setMaxSize(size).setConnectionTimeout(0).setMaxWaitQueueSize(waiting))
                .connectingTo(options(name, timeout))
                .using(vertx)
                .build();
    }

    private PgConnectOptions options(String name, String timeout) {
        var options = new PgConnectOptions()
                .setHost(databaseAddress.host())
                .setPort(databaseAddress.port())
                .setDatabase(databaseAddress.database())
                .setUser(databaseAddress.user())
                .setPassword(databaseAddress.password())
                .setCachePreparedStatements(true)
                .setPreparedStatementCacheSqlFilter(anyLength -> true)
                .addProperty("application_name", name)
                .addProperty("statement_timeout", timeout);
        options.setReconnectAttempts(2).setReconnectInterval(200);
        return options;
    }

    @Override
    public String name() {
        return "store";
    }

    @Override
    public Future<?> start() {
        Optional<PgHintSubscriber> subscriber =
                config.hints() ? Optional.of(new PgHintSubscriber(vertx, options("lake", "25s"))) : Optional.empty();
        var changes = new ChangeLogVerticle(bus, new ChangeLog(changeLogPool), subscriber);
        var journals = new JournalWriter(vertx, journalConnections, config.hints(), changes::publish);
        return vertx.executeBlocking(
                        () -> {
                            Schema.prepare(writeConnections);
                            return writer.locateOriginals(config.files().originals());
                        },
                        false)
                .recover(this::explainAbsence)
                .compose(done -> vertx.deployVerticle(new StoreVerticle(
                        bus, throttle, new StoreVerticle.Pools(pool, config.pool(), queryPool, prefetchPool))))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(new DutyVerticle(bus, options("lake-duty", "2s"))))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(changes))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(new EventVerticle(bus, eventPool)))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(new StoreWriteVerticle(bus, writer, throttle, changes::publish)))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(new TailVerticle(bus, new Tail(tailPool), journals)))
                .onSuccess(deployments::add)
                .compose(id -> vertx.deployVerticle(
                        new DeviceVerticle(bus, new DeviceRows(pool, tailPool), new JournalRows(pool), journals)))
                .onSuccess(deployments::add);
    }

    /** Explains why the database cannot be used. A start does not wait for it: perhaps its address is wrong. */
    private <T> Future<T> explainAbsence(Throwable error) {
        return Future.failedFuture(
                SqlFaults.of(error).fault().code().equals(SqlFaults.AWAY)
                        ? Fault.outside(
                                        SqlFaults.AWAY,
                                        "No PostgreSQL answers at " + databaseAddress.host() + ":"
                                                + databaseAddress.port() + ". Start it, or correct lake.database.url.")
                                .exception()
                        : error);
    }

    @Override
    public Future<?> stop() {
        return Future.join(deployments.reversed().stream().map(vertx::undeploy).toList())
                .eventually(pool::close)
                .eventually(queryPool::close)
                .eventually(prefetchPool::close)
                .eventually(changeLogPool::close)
                .eventually(tailPool::close)
                .eventually(eventPool::close)
                .onComplete(done -> {
                    writer.close();
                    writeConnections.close();
                    journalConnections.close();
                });
    }
}
