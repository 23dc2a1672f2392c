package datapunk.lake.web.events;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventApi.ReadEvents;
import datapunk.lake.bus.store.live.EventFilter;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.live.Pings;
import datapunk.lake.web.request.Params;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.OptionalLong;

/** Subscriptions to the events of an account, by WebSocket or as Server-Sent Events. For one event loop. */
public final class EventRoute {
    private static final int MOST_SUBSCRIBERS = 100;
    private static final long CHECK_MILLIS = 1_000;
    private static final long HEARTBEAT_MILLIS = 15_000;
    private static final String LAST_ID = "Last-Event-ID";

    private final Vertx vertx;
    private final Bus bus;
    private final Authenticator authenticator;
    private int subscribers;

    /** Subscribes on this bus. @param authenticator says when a session has ended, and its subscriptions with it */
    public EventRoute(Vertx vertx, Bus bus, Authenticator authenticator) {
        this.vertx = vertx;
        this.bus = bus;
        this.authenticator = authenticator;
    }

    /** Adds the route. */
    public void add(Router router) {
        router.get("/api/events").handler(this::open);
    }

    private void open(RoutingContext ctx) {
        EventFilter filter = FilterParser.of(ctx.queryParams());
        OptionalLong after = after(ctx);
        if (subscribers >= MOST_SUBSCRIBERS) {
            throw new Fault(
                            Fault.Category.CAPACITY,
                            "too-many-subscribers",
                            "Too many open subscriptions. Close some and try again.")
                    .exception();
        }
        Future<Outlet> opened = ctx.request().headers().contains("Sec-WebSocket-Key")
                ? Pings.guardedSocket(ctx.request())
                        .map(socket -> new Outlet.Socket(socket.exceptionHandler(_ -> socket.close())))
                : Future.succeededFuture(Outlet.EventStream.open(ctx.response()));
        opened.onSuccess(outlet -> serve(Caller.of(ctx), filter, after, outlet)).onFailure(ctx::fail);
    }

    /** The header comes first: a client that connects again sends it with the address that it began with. */
    private static OptionalLong after(RoutingContext ctx) {
        long asked = new Params(ctx.queryParams()).integer("after", -1L, 0, Long.MAX_VALUE);
        long id = new Params(ctx.request().headers()).integer(LAST_ID, asked, 0, Long.MAX_VALUE);
        return id < 0 ? OptionalLong.empty() : OptionalLong.of(id);
    }

    private void serve(Caller caller, EventFilter filter, OptionalLong after, Outlet outlet) {
        var subscription = new Subscription(
                filter,
                after,
                place -> bus.ask(EventApi.READ, new ReadEvents(caller.owner(), place)),
                outlet::send,
                () -> outlet.isClosed() || outlet.stream().writeQueueFull());
        outlet.stream().drainHandler(_ -> vertx.runOnContext(_ -> subscription.catchUp()));
        Runnable leave = bus.subscribe(EventApi.HAPPENED, events -> {
            if (events.owner().equals(caller.owner())) {
                subscription.happened(events);
            }
        });
        subscribers++;
        long heartbeat = vertx.setPeriodic(HEARTBEAT_MILLIS, _ -> subscription.heartbeat());
        vertx.setPeriodic(CHECK_MILLIS, check -> {
            if (outlet.isClosed()) {
                subscribers--;
                leave.run();
                vertx.cancelTimer(heartbeat);
                vertx.cancelTimer(check);
            } else {
                subscription.catchUp();
                closeIfSignedOut(caller, outlet);
            }
        });
        subscription.catchUp();
    }

    private void closeIfSignedOut(Caller caller, Outlet outlet) {
        authenticator.isSignedIn(caller).onSuccess(still -> {
            if (!still && !outlet.isClosed()) {
                outlet.signOut();
            }
        });
    }
}
