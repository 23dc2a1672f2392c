package datapunk.lake.web.shards;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.MoveRequest;
import datapunk.lake.bus.store.shard.MoveStoreApi.AbortMoves;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Lets the coordinator's administrator plan, queue, list and abort moves. They must precede {@link ShardRoutes}. */
public final class MoveRoutes {
    private static final String PATH = "/api/shards/moves";
    private static final String ACCOUNT = "account";
    private static final String SHARD = "shard";
    private static final String DRAIN = "drain";
    private static final String LEAVE_FILES = "leaveServerFiles";
    private static final int ACCEPTED = 202;

    private final Bus bus;
    private final OwnerOnly ownerOnly;

    /** Routes that ask {@code shards} over this bus. */
    public MoveRoutes(Bus bus, Owner administrator) {
        this.bus = bus;
        this.ownerOnly = new OwnerOnly(administrator);
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/shards/plan")
                .handler(ownerOnly)
                .handler(ctx -> ShardRoutes.send(ctx, bus.ask(ShardsApi.PLAN, parseQuery(ctx))));
        router.get(PATH).handler(ownerOnly).handler(ctx -> sendMoves(ctx, Future.succeededFuture()));
        router.post(PATH)
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .handler(ctx -> ShardRoutes.send(
                        ctx,
                        bus.ask(
                                        ShardsApi.QUEUE_MOVES,
                                        parse(BodyFields.read(ctx).json()))
                                .onSuccess(_ -> ctx.response().setStatusCode(ACCEPTED))));
        router.delete(PATH).handler(ownerOnly).handler(ctx -> abort(ctx, Optional.empty()));
        router.delete(PATH + "/:id").handler(ownerOnly).handler(ctx -> {
            String id = Params.path(ctx, "id");
            abort(ctx, Optional.of(id.matches("\\d{1,18}") ? Long.parseLong(id) : 0));
        });
    }

    private void abort(RoutingContext ctx, Optional<Long> id) {
        sendMoves(ctx, bus.ask(ShardsApi.ABORT_MOVES, new AbortMoves(id)));
    }

    private void sendMoves(RoutingContext ctx, Future<?> change) {
        ShardRoutes.send(ctx, change.compose(_ -> bus.ask(ShardsApi.LIST_MOVES, Done.DONE)));
    }

    /** The query has the fields of the body. Without any, it asks for a rebalancing. */
    private static MoveRequest parseQuery(RoutingContext ctx) {
        var fields = new JsonObject();
        ctx.queryParams().forEach(fields::put);
        var params = new Params(ctx.queryParams());
        params.text(ACCOUNT).ifPresent(_ -> fields.put(ACCOUNT, params.integer(ACCOUNT, 0, 1, Integer.MAX_VALUE)));
        params.text(LEAVE_FILES)
                .filter(text -> text.matches("true|false"))
                .ifPresent(text -> fields.put(LEAVE_FILES, Boolean.parseBoolean(text)));
        return parse(fields.isEmpty() ? JsonObject.of("rebalance", true) : fields);
    }

    private static MoveRequest parse(JsonObject fields) {
        if (fields.equals(JsonObject.of("rebalance", true))) {
            return new MoveRequest(Optional.empty(), Optional.empty(), false);
        }
        if (fields.size() == 1 && fields.getValue(DRAIN) instanceof String shard) {
            return new MoveRequest(Optional.empty(), Optional.of(shard), false);
        }
        var body = new BodyFields(fields)
                .refuseNull()
                .explain(
                        "Give an account's ID in \"account\" with a \"shard\" and optionally \"leaveServerFiles\", or a"
                                + " shard in \"drain\", or \"rebalance\": true.")
                .allow(ACCOUNT, SHARD, LEAVE_FILES);
        return new MoveRequest(
                Optional.of(new Owner(body.require(ACCOUNT, Integer.class, id -> id > 0))),
                Optional.of(body.require(SHARD, String.class)),
                body.find(LEAVE_FILES, Boolean.class).orElse(false));
    }
}
