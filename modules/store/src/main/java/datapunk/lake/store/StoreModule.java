package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.change.ChangeLog;
import datapunk.lake.store.change.ChangeLogVerticle;
import datapunk.lake.store.change.PgHintSubscriber;
import datapunk.lake.store.consumer.IndexVerticle;
import datapunk.lake.store.event.EventVerticle;
import datapunk.lake.store.export.ExportVerticle;
import datapunk.lake.store.family.FamilyVerticle;
import datapunk.lake.store.feed.DocumentTextVerticle;
import datapunk.lake.store.feed.FeedVerticle;
import datapunk.lake.store.geofence.GeofenceVerticle;
import datapunk.lake.store.indexes.StoreIndexesVerticle;
import datapunk.lake.store.live.DeviceRows;
import datapunk.lake.store.live.DeviceVerticle;
import datapunk.lake.store.live.JournalRows;
import datapunk.lake.store.live.JournalWriter;
import datapunk.lake.store.live.Tail;
import datapunk.lake.store.live.TailVerticle;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.place.PlaceNameVerticle;
import datapunk.lake.store.purge.PurgeVerticle;
import datapunk.lake.store.removal.RemovalVerticle;
import datapunk.lake.store.removal.rewrite.RewriteVerticle;
import datapunk.lake.store.removal.selection.SelectionVerticle;
import datapunk.lake.store.restore.DeletionReplay;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.throttle.BackgroundThrottle;
import datapunk.lake.store.throttle.SqlThreads;
import datapunk.lake.store.transfer.TransferVerticle;
import datapunk.lake.store.write.StoreWriteVerticle;
import datapunk.lake.store.write.StoreWriter;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The store: everything the lake keeps in PostgreSQL. */
public final class StoreModule implements LakeModule {
    /** Connections for writing. */
    private static final int WRITERS = 4;
    /** Connections for prefetching. */
    private static final int PREFETCH_CONNECTIONS = 2;

    /** Connections for what a device waits for: this many to read its key, and as many to append to the tail. */
    private static final int TAIL_CONNECTIONS = 2;
    /** Connections for changes to accounts, keys, devices and webhooks. */
    private static final int SMALL_WRITERS = 2;

    /** Connections for the change feed: one for indexing, the others for loading search results. */
    private static final int FEED_CONNECTIONS = 3;

    private final Vertx vertx;
    private final Bus bus;
    private final StoreConfig config;
    /** For what must work with any schema. */
    private final Database unchecked;

    private final Database database;
    private final WriteConnections connections;
    private final Places places;
    private final StoreWriter writer;
    private final BackgroundThrottle throttle = new BackgroundThrottle(System::nanoTime);
    private final SqlThreads threads;
    private final List<String> deployments = new ArrayList<>();

    /** A store on this bus. */
    public StoreModule(Vertx vertx, Bus bus, StoreConfig config) {
        this.vertx = vertx;
        this.bus = bus;
        this.config = config;
        this.unchecked = Database.at(config.databaseUrl());
        this.database = Schema.detectingRewinds(unchecked);
        this.threads = new SqlThreads(vertx, database.gate(), throttle);
        this.connections = database.writers(WRITERS);
        this.places = new Places(config.files().dataFolderId(), config.files().sharedOriginals());
        this.writer = new StoreWriter(connections, config.hints(), places);
    }

    @Override
    public String name() {
        return "store";
    }

    @Override
    public Future<?> start() {
        Pool pool = database.pool(vertx, Purpose.REQUESTS, config.pool());
        Pool queryPool = database.pool(vertx, Purpose.REQUESTS, Math.max(1, config.pool() / 2));
        Pool prefetchPool = database.pool(vertx, Purpose.PREFETCH, PREFETCH_CONNECTIONS);
        Pool changeLogPool = database.pool(vertx, Purpose.CHANGE_LOG, 1);
        Pool eventPool = database.pool(vertx, Purpose.EVENTS, 1);
        Pool tailPool = database.pool(vertx, Purpose.LIVE, TAIL_CONNECTIONS);
        Writes writes = database.writes(vertx, Purpose.WRITES, SMALL_WRITERS);
        var tail = new Tail(tailPool, database.writes(vertx, Purpose.LIVE, TAIL_CONNECTIONS));
        var watch = new DatabaseWatch(bus, unchecked.pool(vertx, Purpose.WATCH, 1), database.gate());
        Optional<PgHintSubscriber> subscriber =
                config.hints() ? Optional.of(new PgHintSubscriber(database.subscriber(vertx))) : Optional.empty();
        var changes = new ChangeLogVerticle(bus, new ChangeLog(changeLogPool), subscriber);
        var journals =
                new JournalWriter(vertx, database.writers(JournalWriter.THREADS), config.hints(), changes::publish);
        var writing = new RemovalVerticle.Writing(connections, threads, config.hints(), changes::publish);
        return bus.startup()
                .retry(this::prepareSchema)
                .compose(done -> vertx.deployVerticle(new StoreVerticle(
                        bus, throttle, new StoreVerticle.Pools(pool, config.pool(), queryPool, prefetchPool, writes))))
                .onSuccess(deployments::add)
                .compose(id -> deploy(watch))
                .compose(id -> deploy(new DutyVerticle(bus, database)))
                .compose(id -> deploy(changes))
                .compose(id -> vertx.deployVerticle(
                        new FeedVerticle(bus, database.pool(vertx, Purpose.SEARCH, FEED_CONNECTIONS), throttle)))
                .onSuccess(deployments::add)
                .compose(id -> deploy(new PhotoFilesVerticle(bus, queryPool)))
                .compose(id -> deploy(new ExportVerticle(bus, queryPool, connections, threads)))
                .compose(id -> deploy(new EventVerticle(bus, eventPool, writes)))
                .compose(id ->
                        vertx.deployVerticle(new IndexVerticle(bus, threads, writer::updateIndex, changes::publish)))
                .onSuccess(deployments::add)
                .compose(id ->
                        vertx.deployVerticle(new StoreWriteVerticle(bus, writer, threads, throttle, changes::publish)))
                .onSuccess(deployments::add)
                .compose(id -> deploy(new RemovalVerticle(bus, queryPool, writing)))
                .compose(id -> deploy(new SelectionVerticle(bus, queryPool, writing)))
                .compose(id -> deploy(new RewriteVerticle(bus, connections, threads, places)))
                .compose(id -> deploy(new DocumentTextVerticle(bus, writing)))
                .compose(id -> deploy(new PlaceNameVerticle(bus, queryPool, writing)))
                .compose(id -> vertx.deployVerticle(
                        new StoreIndexesVerticle(bus, database, config.hints(), throttle, changes::publish)))
                .onSuccess(deployments::add)
                .compose(id -> deploy(new PurgeVerticle(bus, pool, connections, threads, writer::releaseImports)))
                .compose(id -> deploy(new TransferVerticle(bus, connections, threads, places)))
                .compose(id -> deploy(new TailVerticle(bus, tail, journals)))
                .compose(id -> deploy(new GeofenceVerticle(bus, pool, connections, threads)))
                .compose(id -> deploy(new FamilyVerticle(bus, pool, writes)))
                .compose(id -> vertx.deployVerticle(new DeviceVerticle(
                        bus, new DeviceRows(pool, tailPool, writes), new JournalRows(pool), journals)))
                .onSuccess(deployments::add)
                .compose(id -> deploy(new DeletionReplay(bus, database)));
    }

    private Future<Integer> prepareSchema() {
        return vertx.executeBlocking(() -> Schema.prepare(unchecked), false)
                .map(Objects::requireNonNull)
                .recover(error -> Future.failedFuture(database.explain(error)));
    }

    private Future<String> deploy(VerticleBase verticle) {
        return vertx.deployVerticle(verticle).onSuccess(deployments::add);
    }

    @Override
    public Future<?> stop() {
        return Future.join(deployments.reversed().stream().map(vertx::undeploy).toList())
                .onComplete(done -> {
                    threads.close();
                    writer.close();
                })
                .eventually(database::close)
                .eventually(unchecked::close);
    }
}
