package datapunk.lake.mqtt.flow;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the devices of an account: soon after a change, and every few seconds for those of other processes. */
public final class Roster {
    private static final long TICK_MILLIS = 500;
    private static final int QUIET_TICKS = 8;

    /** The time between two lists while nothing changes in this process. */
    public static final long POLL_MILLIS = QUIET_TICKS * TICK_MILLIS;

    private final Bus bus;
    private final Owner owner;
    private final Consumer<List<DeviceStatus>> listener;
    private final Supplier<Future<?>> before;
    private final List<Runnable> ends;
    private Future<?> running = Future.succeededFuture(Done.DONE);
    private @Nullable Promise<Done> next;
    private int ticksLeft;

    /**
     * Begins on the caller's event loop.
     *
     * @param listener gets each list, never an older one after a newer
     * @param before a step that is completed before each list is read
     */
    public Roster(
            Vertx vertx, Bus bus, Owner owner, Consumer<List<DeviceStatus>> listener, Supplier<Future<?>> before) {
        this.before = before;
        this.bus = bus;
        this.owner = owner;
        this.listener = listener;
        long timer = vertx.setPeriodic(1, TICK_MILLIS, _ -> tick());
        this.ends = List.of(
                () -> vertx.cancelTimer(timer),
                bus.subscribe(StoreApi.CHANGED, change -> changed(change.owner())),
                bus.subscribe(DeviceApi.CHANGED, change -> changed(change.owner())),
                bus.subscribe(GeofenceApi.CHANGED, change -> changed(change.owner())));
    }

    private void changed(Owner whose) {
        if (whose.equals(owner)) {
            expedite();
        }
    }

    /** Reads the next list within half a second. */
    public void expedite() {
        ticksLeft = 0;
    }

    private void tick() {
        if (--ticksLeft <= 0 && running.isComplete()) {
            running = list();
        }
    }

    private Future<Done> list() {
        ticksLeft = QUIET_TICKS;
        return before.get()
                .compose(_ -> bus.ask(DeviceApi.LIST, new DeviceApi.ListDevices(owner)))
                .map(all -> {
                    listener.accept(all.devices());
                    return Done.DONE;
                });
    }

    /** Completes when the listener has got a list that shows all that was acknowledged or removed so far. */
    public Future<Done> refresh() {
        if (next != null) {
            return next.future();
        }
        Promise<Done> refreshed = Promise.promise();
        next = refreshed;
        running = running.transform(_ -> {
                    next = null;
                    return TailApi.foldUnlessFenced(bus, owner);
                })
                .compose(_ -> list())
                .onComplete(refreshed);
        return refreshed.future();
    }

    /** Stops following. */
    public void close() {
        ends.forEach(Runnable::run);
    }
}
