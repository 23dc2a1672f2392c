package datapunk.lake.web.shards;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Document;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;

/** Lets the administrator list, add and remove shards, and set the strategy. */
public final class ShardRoutes {
    private static final String PATH = "/api/shards";
    private static final int CREATED = 201;

    private final Bus bus;
    private final Owner administrator;
    private final boolean open;
    private final Supplier<String> address;

    /**
     * Routes that ask {@code shards} over this bus.
     *
     * @param open whether the lake needs no token, and so cannot have shards
     * @param address where other shards find the lake
     */
    public ShardRoutes(Bus bus, Owner administrator, boolean open, Supplier<String> address) {
        this.bus = bus;
        this.administrator = administrator;
        this.open = open;
        this.address = address;
    }

    /** Adds the routes. */
    public void add(Router router) {
        var ownerOnly = new OwnerOnly(administrator);
        router.get(PATH).handler(ownerOnly).handler(ctx -> sendStatus(ctx, Future.succeededFuture()));
        router.post(PATH)
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .handler(ctx -> sendStatus(ctx, addShard(ctx)));
        router.post(PATH + "/key").handler(this::createKey);
        router.put(PATH + "/strategy")
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .handler(ctx -> sendStatus(
                        ctx,
                        bus.ask(
                                ShardsApi.SET_STRATEGY,
                                new Document(BodyFields.read(ctx).json().encode()))));
        router.delete(PATH + "/:name")
                .handler(ownerOnly)
                .handler(ctx -> sendStatus(
                        ctx, bus.ask(ShardsApi.REMOVE, new ShardsApi.RemoveShard(Params.path(ctx, "name")))));
    }

    private void createKey(RoutingContext ctx) {
        if (!Caller.of(ctx).local()) {
            throw Fault.user(
                            "local-key-needed",
                            "A shard's key can only be created on its server. Run: " + CommandName.withoutDirectories()
                                    + " shard key")
                    .exception();
        }
        requireSignIn();
        send(ctx, bus.ask(ShardsApi.CREATE_KEY, Done.DONE));
    }

    private Future<?> addShard(RoutingContext ctx) {
        requireSignIn();
        var body = BodyFields.read(ctx)
                .refuseNull()
                .explain("Send name, url and key, and optionally coordinatorName and coordinatorUrl, all as strings.")
                .allow("name", "url", "key", "coordinatorName", "coordinatorUrl");
        var request = new ShardsApi.AddShard(
                body.require("name", String.class),
                body.require("url", String.class),
                body.require("key", String.class),
                body.find("coordinatorName", String.class),
                body.find("coordinatorUrl", String.class),
                address.get());
        return bus.ask(ShardsApi.ADD, request).onSuccess(_ -> ctx.response().setStatusCode(CREATED));
    }

    private void requireSignIn() {
        if (open) {
            throw Fault.user(
                            "lake-open",
                            "An open lake (lake.open, --open or the demo) treats everyone as the administrator, so it cannot be a shard. Restart it without that setting.")
                    .exception();
        }
    }

    /** Checking the shards also sends them a changed list. */
    private void sendStatus(RoutingContext ctx, Future<?> change) {
        send(ctx, change.compose(_ -> bus.ask(ShardsApi.STATUS, Done.DONE)));
    }

    static void send(RoutingContext ctx, Future<Document> document) {
        document.compose(found -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                        .end(found.json()))
                .onFailure(ctx::fail);
    }
}
