package datapunk.lake.web.ask;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.connections.LlmApi;
import datapunk.lake.bus.connections.LlmApi.AskStatus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.mcp.ask.AskService;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.KeyRoutes;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** The routes with which the administrator names the language model, and each account consents to it. */
public record LlmRoutes(Bus bus, AskService service) {
    private static final String MODEL = AskRoute.PATH + "/model";
    private static final String CONSENT = AskRoute.PATH + "/consent";
    private static final int BODY_LIMIT = 16_384;

    /** Adds the routes. */
    public void add(Router router) {
        var ownerOnly = new OwnerOnly(Owner.ADMINISTRATOR);
        router.get(AskRoute.PATH).handler(ctx -> reply(ctx, bus.ask(LlmApi.STATUS, readAccount(ctx))));
        router.put(CONSENT).handler(JsonBody.receiver(BODY_LIMIT)).handler(this::allow);
        router.delete(CONSENT).handler(ctx -> reply(ctx, bus.ask(LlmApi.DENY, readAccount(ctx))));
        router.put(MODEL)
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(ctx -> reply(ctx, bus.ask(LlmApi.SAVE, readSettings(ctx))));
        router.delete(MODEL).handler(ownerOnly).handler(ctx -> reply(ctx, bus.ask(LlmApi.REMOVE, readAccount(ctx))));
        router.post(MODEL + "/test")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(this::test);
    }

    private void allow(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx).allow("url", "model", "kinds");
        var consent = new LlmApi.Consent(
                Caller.of(ctx).owner(),
                body.require("url", String.class),
                body.require("model", String.class),
                KeyRoutes.readKinds(body, "The model"));
        reply(ctx, bus.ask(LlmApi.ALLOW, consent));
    }

    private void test(RoutingContext ctx) {
        Responses.reply(
                ctx,
                bus.ask(LlmApi.COMPLETE, readSettings(ctx))
                        .compose(server -> Future.fromCompletionStage(
                                service.test(server, Responses.scopeOf(ctx)),
                                ctx.vertx().getOrCreateContext())));
    }

    private static LlmApi.LlmSettings readSettings(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        body.allow("url", "model", "key", "contextTokens");
        return new LlmApi.LlmSettings(
                body.require("url", String.class),
                body.require("model", String.class),
                body.find("key", String.class),
                body.find("contextTokens", Integer.class).orElse(LlmApi.MIN_CONTEXT_TOKENS),
                seen);
    }

    private static LlmApi.ForAccount readAccount(RoutingContext ctx) {
        return new LlmApi.ForAccount(Caller.of(ctx).owner());
    }

    private static void reply(RoutingContext ctx, Future<AskStatus> status) {
        Responses.reply(ctx, status.map(RecordJson::write));
    }
}
