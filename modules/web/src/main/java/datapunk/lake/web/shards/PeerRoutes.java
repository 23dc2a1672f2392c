package datapunk.lake.web.shards;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Document;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.shards.ShardGate.Sender;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;

/** The routes that shards call on each other. Only the target of a move can read a member's records. */
public final class PeerRoutes {
    private static final Document EMPTY = new Document("{}");

    private final Bus bus;

    /** Routes that ask {@code shards} over this bus. */
    public PeerRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes, which must come before the sign-in. Those under {@code /accounts} are only guarded here. */
    public void add(Router router) {
        router.route(Peers.PATH + "/*").handler(ShardGate.require(Sender.SHARD));
        router.route(Peers.PATH + "/list").handler(ShardGate.require(Sender.FUTURE_COORDINATOR));
        router.route(Peers.PATH + "/accounts/*").handler(ShardGate.require(Sender.COORDINATOR));
        router.route(Peers.PATH + "/moves/*").handler(ShardGate.require(Sender.COORDINATOR));
        router.post(Peers.PATH + "/moves/:id/:step")
                .handler(JsonBody.receiver())
                .handler(this::runStep);
        router.get(Peers.PATH + "/copies/:id/:part").handler(this::sendPart);
        serve(
                router.post(Peers.PATH + "/residences").handler(JsonBody.receiver()),
                ctx -> bus.ask(
                        ShardsApi.LIST_RESIDENCES,
                        new Document(BodyFields.read(ctx).json().encode())));
        serve(router.get(Peers.PATH + "/status"), _ -> bus.ask(ShardsApi.DESCRIBE, Done.DONE));
        serve(router.post(Peers.PATH + "/lookup").handler(JsonBody.receiver()), this::lookUp);
        serve(router.post(Peers.PATH + "/password").handler(JsonBody.receiver()), this::findPassword);
        serve(
                router.put(Peers.PATH + "/list").handler(JsonBody.receiver()),
                ctx -> bus.ask(
                                ShardsApi.ACCEPT_LIST,
                                new Document(BodyFields.read(ctx).json().encode()))
                        .map(EMPTY));
        serve(
                router.delete(Peers.PATH + "/list"),
                _ -> bus.ask(ShardsApi.LEAVE, Done.DONE).map(EMPTY));
    }

    private static void serve(Route route, Function<RoutingContext, Future<Document>> action) {
        route.handler(ctx -> ShardRoutes.send(ctx, action.apply(ctx)));
    }

    private void runStep(RoutingContext ctx) {
        Owner account = member(ctx);
        String body = BodyFields.read(ctx).json().encode();
        PeerStreams.respond(
                ctx,
                "application/x-ndjson",
                out -> bus.ask(
                        ShardsApi.RUN_STEP, new ShardsApi.RunStep(account, Params.path(ctx, "step"), body, out)));
    }

    private void sendPart(RoutingContext ctx) {
        Owner account = member(ctx);
        long epoch = new Params(ctx.queryParams()).integer("epoch", -1L, 1, Long.MAX_VALUE);
        String receiver = ShardGate.senderName(ctx).orElse("");
        PeerStreams.respond(
                ctx,
                "application/octet-stream",
                out -> bus.ask(
                        ShardsApi.SEND_PART,
                        new ShardsApi.SendPart(account, epoch, Params.path(ctx, "part"), receiver, out)));
    }

    private static Owner member(RoutingContext ctx) {
        String id = Params.path(ctx, "id");
        if (!id.matches("[2-9]|[1-9]\\d{1,8}")) {
            throw Params.malformed("id", "must be the ID of a member.");
        }
        return new Owner(Integer.parseInt(id));
    }

    /** Every shard has an administrator with the same name, so only members are found. The digest stays here. */
    private Future<Document> findPassword(RoutingContext ctx) {
        String name =
                BodyFields.read(ctx).explain("Send name, the name of a member.").require("name", String.class);
        return bus.ask(PasswordApi.FIND, new PasswordApi.FindPassword(name))
                .map(found -> found.password()
                        .filter(stored -> !stored.owner().equals(Owner.ADMINISTRATOR))
                        .map(stored -> new Document(
                                JsonObject.of("settings", stored.settings()).encode()))
                        .orElse(EMPTY));
    }

    private Future<Document> lookUp(RoutingContext ctx) {
        var body =
                BodyFields.read(ctx).explain("Send hash, a SHA-256 in hex or an empty string, and member, a number.");
        String hash = body.require("hash", String.class, text -> text.matches("([0-9a-f]{64})?"));
        return bus.ask(ShardsApi.ANSWER_LOOKUP, new ShardStoreApi.Lookup(hash, body.require("member", Integer.class)));
    }
}
