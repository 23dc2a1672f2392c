package datapunk.lake.store.geofence;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.geofence.GeofenceApi.ChangeGeofence;
import datapunk.lake.bus.store.geofence.GeofenceApi.Geofences;
import datapunk.lake.bus.store.geofence.GeofenceApi.GeofencesChanged;
import datapunk.lake.bus.store.geofence.GeofenceApi.ListGeofences;
import datapunk.lake.bus.store.geofence.GeofenceApi.RemoveGeofence;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Answers the calls of {@link GeofenceApi}. */
public final class GeofenceVerticle extends VerticleBase {
    private static final long COMPACTION_SECONDS = 5;

    private final Bus bus;
    private final GeofenceRows rows;
    private final WriteConnections connections;
    private final SqlThreads threads;

    /** Reads geofences from this pool, and writes through these connections. */
    public GeofenceVerticle(Bus bus, Pool pool, WriteConnections connections, SqlThreads threads) {
        this.bus = bus;
        this.rows = new GeofenceRows(pool);
        this.connections = connections;
        this.threads = threads;
    }

    private interface Edit<T> {
        T apply(GeofenceWriter writer) throws SQLException;
    }

    @Override
    public Future<?> start() {
        bus.answer(GeofenceApi.LIST, this::list);
        bus.answer(GeofenceApi.LIST_PRESENCE, rows::listPresence);
        bus.answer(
                GeofenceApi.ADD,
                asked -> edit(asked.owner(), writer -> writer.add(asked.drafts()))
                        .compose(ids -> rows.list(asked.owner(), Optional.of(ids))));
        bus.answer(GeofenceApi.CHANGE, this::change);
        bus.answer(GeofenceApi.REMOVE, this::remove);
        return Future.succeededFuture();
    }

    private Future<Geofences> list(ListGeofences asked) {
        return awaitCompaction(asked.owner())
                .compose(staleSince -> asked.id()
                        .map(id -> rows.read(asked.owner(), id))
                        .orElseGet(() -> rows.list(asked.owner(), Optional.empty()))
                        .map(found -> new Geofences(found.geofences(), staleSince)));
    }

    private Future<Geofences> change(ChangeGeofence asked) {
        return edit(asked.owner(), writer -> {
                    writer.change(asked.id(), asked.draft(), asked.seen());
                    return Done.DONE;
                })
                .compose(_ -> rows.read(asked.owner(), asked.id()));
    }

    private Future<Geofences> remove(RemoveGeofence asked) {
        return rows.read(asked.owner(), asked.id())
                .compose(removed -> edit(asked.owner(), writer -> {
                    writer.remove(asked.id());
                    return removed;
                }));
    }

    /** Points that were acknowledged before the edit are compacted first, so they meet the geofences of their time. */
    private <T> Future<T> edit(Owner owner, Edit<T> edit) {
        return awaitCompaction(owner)
                .compose(_ -> threads.write(
                        () -> connections.transaction(connection -> edit.apply(new GeofenceWriter(connection, owner)))))
                .onSuccess(_ -> bus.publish(GeofenceApi.CHANGED, new GeofencesChanged(owner)));
    }

    /** Geofences remain available while compaction is slow or the database accepts no changes. It then returns when it began to wait. */
    private Future<Optional<Instant>> awaitCompaction(Owner owner) {
        Instant begun = Instant.now();
        return bus.ask(TailApi.FOLD, new TailApi.FoldTail(owner))
                .timeout(COMPACTION_SECONDS, TimeUnit.SECONDS)
                .map(Optional.<Instant>empty())
                .otherwise(Optional.of(begun));
    }
}
