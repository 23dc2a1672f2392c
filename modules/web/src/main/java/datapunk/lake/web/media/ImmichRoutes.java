package datapunk.lake.web.media;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** The routes under {@code /api/immich}. Only the owner may use them, because they make the lake call any URL. */
public record ImmichRoutes(Bus bus, Owner owner) {
    private static final String PATH = "/api/immich";

    /** Adds the routes. */
    public void add(Router router) {
        var ownerOnly = new OwnerOnly(owner);
        router.get(PATH).handler(ownerOnly).handler(ctx -> sendStatus(ctx, Future.succeededFuture()));
        router.put(PATH).handler(JsonBody.receiver()).handler(ownerOnly).handler(this::connect);
        router.patch(PATH).handler(JsonBody.receiver()).handler(ownerOnly).handler(this::configure);
        router.delete(PATH)
                .handler(ownerOnly)
                .handler(ctx -> sendStatus(
                        ctx, bus.ask(ImmichApi.DISCONNECT, new ImmichApi.Disconnect(owner, flag(ctx, "remove")))));
        router.post(PATH + "/sync")
                .handler(ownerOnly)
                .handler(ctx -> sendStatus(ctx, bus.ask(ImmichApi.SYNC, new ImmichApi.Sync(owner, flag(ctx, "full")))));
    }

    private void connect(RoutingContext ctx) {
        var body = BodyFields.read(ctx).explain("The body needs the texts url and apiKey.");
        var request = new ImmichApi.Connect(
                owner,
                body.require("url", String.class),
                body.require("apiKey", String.class),
                Seen.takeFrom(body.json()));
        sendStatus(ctx, bus.ask(ImmichApi.CONNECT, request));
    }

    private void configure(RoutingContext ctx) {
        var body = BodyFields.read(ctx).explain("Send {\"smartSearch\": true} or {\"smartSearch\": false}.");
        boolean enabled = body.allow("smartSearch").require("smartSearch", Boolean.class);
        sendStatus(ctx, bus.ask(ImmichApi.SET_SEARCH, new ImmichApi.SetSearch(owner, enabled)));
    }

    private static boolean flag(RoutingContext ctx, String name) {
        return switch (new Params(ctx.queryParams()).text(name).orElse("false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw Params.malformed(name, "must be true or false.");
        };
    }

    private void sendStatus(RoutingContext ctx, Future<?> first) {
        var status = first.compose(_ -> bus.ask(ImmichApi.STATUS, new ImmichApi.ReadStatus(owner)));
        Responses.reply(ctx, status.map(ImmichRoutes::json));
    }

    private static JsonObject json(ImmichApi.Status status) {
        var json = JsonObject.of("state", status.state().name().toLowerCase(Locale.ROOT), "assets", status.assets());
        status.url().ifPresent(url -> json.put("url", url).put("smartSearch", status.smartSearch()));
        status.synced()
                .ifPresent(time ->
                        json.put("synced", time.truncatedTo(ChronoUnit.SECONDS).toString()));
        status.problem().ifPresent(problem -> json.put("problem", problem));
        if (!status.missingPermissions().isEmpty()) {
            json.put("missingPermissions", status.missingPermissions());
        }
        return json;
    }
}
