package datapunk.lake.web.events;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.bus.store.live.WebhookApi.ListWebhooks;
import datapunk.lake.bus.store.live.WebhookApi.WebhookId;
import datapunk.lake.bus.store.live.WebhookApi.WebhookStatus;
import datapunk.lake.bus.store.live.WebhookApi.WebhookTested;
import datapunk.lake.edge.outbound.Poster;
import datapunk.lake.edge.outbound.Signature;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Adds, lists, tests and removes the webhooks of an account. */
public final class WebhookRoutes {
    private static final int BODY_LIMIT = 32 * 1024;
    private static final Fault MALFORMED = BodyFields.describe(
            "Send {\"url\": \"https://…\"}. The optional fields are type, device, geofence and bbox.");

    private final Bus bus;
    private final WebhookClient client;

    /** Routes that call the store over this bus, and test with this client. */
    public WebhookRoutes(Bus bus, WebhookClient client) {
        this.bus = bus;
        this.client = client;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/webhooks").handler(this::list);
        router.post("/api/webhooks").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::create);
        router.post("/api/webhooks/:id/test").handler(this::test);
        router.delete("/api/webhooks/:id").handler(this::remove);
    }

    private void list(RoutingContext ctx) {
        Responses.reply(
                ctx,
                bus.ask(WebhookApi.LIST, new ListWebhooks(Caller.of(ctx).owner()))
                        .map(all -> JsonObject.of(
                                "webhooks",
                                all.webhooks().stream().map(WebhookRoutes::json).toList())));
    }

    private void create(RoutingContext ctx) {
        JsonObject body = body(ctx);
        URI url = Targets.url(body.getValue("url") instanceof String text ? text.strip() : "");
        var hook = new Webhook(
                Caller.of(ctx).owner(), UUID.randomUUID(), url, Signature.newSecret(), FilterParser.of(body));
        Responses.reply(
                ctx,
                201,
                client.check(hook)
                        .compose(_ -> bus.ask(WebhookApi.ADD, hook))
                        .map(added -> json(added).put("secret", hook.secret())));
    }

    /** Unknown fields are refused: a misspelt filter would send out more than was meant. */
    private static JsonObject body(RoutingContext ctx) {
        List<String> fields =
                Stream.concat(Stream.of("url"), FilterParser.NAMES.stream()).toList();
        return BodyFields.readAsText(ctx, MALFORMED)
                .allow(fields, _ -> MALFORMED)
                .json();
    }

    private void test(RoutingContext ctx) {
        WebhookId id = id(ctx);
        Future<WebhookStatus> tested = bus.ask(WebhookApi.READ, id)
                .compose(found ->
                        client.post(found.webhook(), "test_" + UUID.randomUUID(), JsonObject.of("type", "test")))
                .compose(posted -> bus.ask(WebhookApi.NOTE_TEST, new WebhookTested(id, posted.result())));
        Responses.reply(ctx, tested.map(WebhookRoutes::json));
    }

    private void remove(RoutingContext ctx) {
        bus.ask(WebhookApi.REMOVE, id(ctx))
                .compose(_ -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private static WebhookId id(RoutingContext ctx) {
        UUID id = Params.readId(ctx, () -> Params.malformed("id", "must be a webhook ID from GET /api/webhooks."));
        return new WebhookId(Caller.of(ctx).owner(), id);
    }

    private static JsonObject json(WebhookStatus status) {
        Webhook hook = status.webhook();
        var json = new JsonObject()
                .put("id", hook.id().toString())
                .put("url", Poster.withoutCredentials(hook.url()))
                .put("type", hook.filter().typeCodes())
                .put("device", hook.filter().devices().stream().sorted().toList())
                .put("geofence", hook.filter().geofences().stream().sorted().toList())
                .put("bbox", hook.filter().edges())
                .put("delivered", status.delivered())
                .put("waiting", status.waiting())
                .put("missed", status.missed())
                .put("failures", status.failures());
        if (status.failures() > 0) {
            json.put("nextAttempt", Instant.ofEpochMilli(status.due()).toString());
        }
        status.last().ifPresent(last -> json.put("last", RecordJson.write(last)));
        return json;
    }
}
