package datapunk.lake.web.cache;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.CacheApi.ExplainAnswer;
import datapunk.lake.bus.cache.CacheApi.ReadCacheStatus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.QuestionRoutes;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Status and settings of the cache, and why an answer is cached; only for the owner of the lake. */
public final class CacheRoutes {
    private static final int BODY_LIMIT = 4096;
    private final Bus bus;
    private final OwnerOnly ownerOnly;

    /** Routes that call the cache over this bus. @param owner the only one who may use them */
    public CacheRoutes(Bus bus, Owner owner) {
        this.bus = bus;
        this.ownerOnly = new OwnerOnly(owner);
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/cache").handler(ownerOnly).handler(this::show);
        router.get("/api/cache/why").handler(ownerOnly).handler(this::why);
        router.patch("/api/cache/regions/:name")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(this::configure);
        router.patch("/api/cache/warmer")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(this::switchWarmer);
    }

    private void show(RoutingContext ctx) {
        Responses.reply(ctx, bus.ask(CacheApi.STATUS, new ReadCacheStatus()).map(RecordJson::write));
    }

    private void why(RoutingContext ctx) {
        String path = new Params(ctx.queryParams())
                .text("path")
                .orElseThrow(() -> Params.malformed(
                        "path", "is missing. Use the path of a tile or query, such as /api/tiles/5/16/10.mvt."));
        var asked = new ExplainAnswer(QuestionRoutes.question(Caller.of(ctx).owner(), path));
        Responses.reply(ctx, bus.ask(CacheApi.EXPLAIN, asked).map(RecordJson::write));
    }

    private void configure(RoutingContext ctx) {
        var asked = RegionChangeParser.of(Params.path(ctx, "name"), ctx.body().buffer());
        Responses.reply(ctx, bus.ask(CacheApi.CONFIGURE, asked).map(RecordJson::write));
    }

    private void switchWarmer(RoutingContext ctx) {
        var asked = RegionChangeParser.warmer(ctx.body().buffer());
        Responses.reply(ctx, bus.ask(CacheApi.SWITCH_WARMER, asked).map(RecordJson::write));
    }
}
