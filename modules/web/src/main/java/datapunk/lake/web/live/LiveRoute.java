package datapunk.lake.web.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.bus.store.live.EventJson;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Caller;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** The WebSocket: sends each open page what happens in the lake of its account. For one event loop. */
public final class LiveRoute {
    /** The subprotocol of the messages. Browsers offer the secret of their session as another one beside it. */
    public static final String PROTOCOL = "lake";

    private static final int MAX_VIEWERS = 200;
    private static final long PING_MILLIS = 25_000;
    private static final long SIGNED_IN_MILLIS = 1_000;
    private final Bus bus;
    private final InstantSource clock;
    private final Set<Viewer> viewers = new LinkedHashSet<>();
    private final Map<UUID, ImportProgress> running = new LinkedHashMap<>();
    private Runnable leaveEvents = () -> {};

    /** A route that subscribes to topics of this bus. */
    public LiveRoute(Bus bus, InstantSource clock) {
        this.bus = bus;
        this.clock = clock;
    }

    /** Adds the route. @param authenticator says when a session has ended, and its socket with it */
    public void add(Router router, Authenticator authenticator) {
        router.get("/ws").handler(ctx -> open(ctx, authenticator));
    }

    /** Subscribes to all topics. @return what ends the subscriptions */
    public List<Runnable> listen(Vertx vertx) {
        long timer = vertx.setPeriodic(PING_MILLIS, tick -> List.copyOf(viewers).forEach(Viewer::ping));
        long signedIn =
                vertx.setPeriodic(SIGNED_IN_MILLIS, tick -> List.copyOf(viewers).forEach(Viewer::closeIfSignedOut));
        return List.of(
                bus.subscribe(IngestApi.PROGRESSED, this::progressed),
                bus.subscribe(IngestApi.FINISHED, this::finished),
                bus.subscribe(StoreApi.CHANGED, this::changed),
                bus.subscribe(AccountApi.CHANGED, account -> closeIfMoved(account.owner())),
                () -> vertx.cancelTimer(timer),
                () -> vertx.cancelTimer(signedIn));
    }

    private void open(RoutingContext ctx, Authenticator authenticator) {
        if (!ctx.request().headers().contains("Sec-WebSocket-Key")) {
            throw Fault.user("upgrade-needed", "This is a WebSocket endpoint. Connect with ws:// or wss://.")
                    .exception();
        }
        if (viewers.size() >= MAX_VIEWERS) {
            throw new Fault(Fault.Category.CAPACITY, "too-many-pages", "Too many open pages. Close some and try again.")
                    .exception();
        }
        Caller caller = Caller.of(ctx);
        Pings.guardedSocket(ctx.request())
                .onSuccess(socket ->
                        welcome(new Viewer(socket, caller.owner(), () -> authenticator.isSignedIn(caller)), socket))
                .onFailure(ctx::fail);
    }

    private void welcome(Viewer viewer, ServerWebSocket socket) {
        if (viewers.isEmpty()) {
            leaveEvents = bus.subscribe(EventApi.HAPPENED, this::happened);
        }
        viewers.add(viewer);
        socket.closeHandler(closed -> {
            if (viewers.remove(viewer) && viewers.isEmpty()) {
                leaveEvents.run();
            }
        });
        viewer.send(Frames.hello(running.values().stream()
                .filter(progress -> viewer.belongsTo(progress.owner()))
                .toList()));
    }

    private void progressed(ImportProgress progress) {
        if (progress.status().isUnfinished()) {
            running.put(progress.id(), progress);
        }
        String frame = Frames.progress(progress);
        forEachViewer(progress.owner(), viewer -> viewer.sendUnlessBusy(frame));
    }

    private void finished(ImportFinished finished) {
        running.remove(finished.ledger().id());
        String frame = Frames.finished(finished.ledger(), clock.millis());
        forEachViewer(finished.owner(), viewer -> viewer.send(frame));
    }

    private void changed(Change change) {
        forEachViewer(change.owner(), viewer -> viewer.changed(change));
    }

    /** Pages then connect again, are forwarded, and so notice the move. Those of other processes do at the purge. */
    private void closeIfMoved(Owner owner) {
        if (viewers.stream().anyMatch(viewer -> viewer.belongsTo(owner))) {
            bus.ask(ShardStoreApi.KNOWS, new ShardStoreApi.Lookup("", owner.shard()))
                    .onSuccess(here -> {
                        if (here.moving()) {
                            forEachViewer(owner, Viewer::closeAsMoved);
                        }
                    });
        }
    }

    /** A page shows only where each device is now. */
    private void happened(Events happened) {
        Map<String, Event> newest = new LinkedHashMap<>();
        for (Event event : happened.events()) {
            if (event instanceof Located located) {
                newest.put(located.device(), located);
            }
        }
        for (Event event : newest.values()) {
            String frame = EventJson.of(event).encode();
            forEachViewer(happened.owner(), viewer -> viewer.sendUnlessBusy(frame));
        }
    }

    private void forEachViewer(Owner owner, Consumer<Viewer> what) {
        for (Viewer viewer : List.copyOf(viewers)) {
            if (viewer.belongsTo(owner)) {
                what.accept(viewer);
            }
        }
    }
}
