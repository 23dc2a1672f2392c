package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Health;
import datapunk.lake.bus.monitor.MonitorApi.PartHealth;
import datapunk.lake.bus.monitor.MonitorApi.ReadHealth;
import datapunk.lake.bus.monitor.MonitorApi.ReadMetrics;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Function;

/** Health and metrics of the lake. Members get only the overall status, and strangers only whether it is ready. */
public final class HealthRoutes {
    private final Bus bus;
    private final Owner owner;

    /** Reads health and metrics over this bus. @param owner the only one who may read details and metrics */
    public HealthRoutes(Bus bus, Owner owner) {
        this.bus = bus;
        this.owner = owner;
    }

    /** Adds the routes that need no sign-in; callers for whom {@code signedIn} succeeds get more detail. */
    public void addPublic(Router router, Function<RoutingContext, Future<Caller>> signedIn) {
        router.get("/health/live").handler(ctx -> Responses.reply(ctx, JsonObject.of("status", "up")));
        router.get("/health/ready").handler(ctx -> ready(ctx, signedIn.apply(ctx)));
    }

    /** Adds the routes that need a sign-in. */
    public void add(Router router) {
        router.get("/api/health").handler(this::show);
        router.post("/api/rebuild").handler(this::rebuild);
        router.get("/metrics").handler(new OwnerOnly(owner)).handler(this::metrics);
    }

    /** For load balancers: the status is what counts. */
    private void ready(RoutingContext ctx, Future<Caller> caller) {
        Future<Health> checked = health();
        Future.join(checked, caller).onComplete(_ -> {
            Health health = checked.result();
            boolean ready = health.status() != Status.DOWN;
            ctx.response().setStatusCode(ready ? 200 : 503).putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            ctx.json((caller.succeeded() ? json(health, caller.result()) : new JsonObject())
                    .put("status", ready ? "ready" : "not-ready"));
        });
    }

    private void show(RoutingContext ctx) {
        Responses.reply(ctx, health().map(health -> json(health, Caller.of(ctx))));
    }

    private void rebuild(RoutingContext ctx) {
        bus.ask(StoreApi.REBUILD, new StoreApi.Rebuild(Caller.of(ctx).owner()))
                .onSuccess(done -> ctx.response().setStatusCode(202).end())
                .onFailure(ctx::fail);
    }

    /** Never fails. */
    private Future<Health> health() {
        return bus.ask(MonitorApi.HEALTH, new ReadHealth())
                .otherwise(error -> new Health(
                        Status.DOWN,
                        List.of(new PartHealth("monitor", Status.DOWN, String.valueOf(error.getMessage())))));
    }

    /** The details name servers, folders and other accounts. */
    private JsonObject json(Health health, Caller caller) {
        return RecordJson.write(caller.owner().equals(owner) ? health : new Health(judgeForMember(health), List.of()));
    }

    /** Backups are degraded in every new lake, which affects nothing that a member does or could fix. */
    private static Status judgeForMember(Health health) {
        List<String> amiss = health.parts().stream()
                .filter(part -> part.status() != Status.UP)
                .map(PartHealth::name)
                .toList();
        return health.status() == Status.DEGRADED && amiss.equals(List.of("backups")) ? Status.UP : health.status();
    }

    private void metrics(RoutingContext ctx) {
        bus.ask(MonitorApi.METRICS, new ReadMetrics())
                .compose(page -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")
                        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                        .end(page.text()))
                .onFailure(ctx::fail);
    }
}
