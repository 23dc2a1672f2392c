package datapunk.lake.web.alerts;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** {@code /api/alerts}, for the owner of the lake only. */
public final class AlertRoutes {
    private static final long LONGEST_SILENCE_MINUTES = Duration.ofDays(365).toMinutes();

    private AlertRoutes() {}

    /** Adds the routes. */
    public static void add(Router router, Bus bus, Owner owner) {
        var ownerOnly = new OwnerOnly(owner);
        respond(router.get("/api/alerts").handler(ownerOnly), _ -> bus.ask(AlertApi.READ, new AlertApi.ReadAlerts()));
        respond(
                router.post("/api/alerts/check").handler(ownerOnly),
                _ -> bus.ask(AlertApi.CHECK, new AlertApi.CheckNow()));
        respond(
                router.patch("/api/alerts/rules/:rule")
                        .handler(JsonBody.receiver())
                        .handler(ownerOnly),
                ctx -> bus.ask(AlertApi.CHANGE_RULE, ruleChange(ctx)));
        respond(
                router.post("/api/alerts/receivers/:name/test").handler(ownerOnly),
                ctx -> bus.ask(AlertApi.TEST, new AlertApi.TestReceiver(Params.path(ctx, "name"))));
        respond(
                router.put("/api/alerts/:id/mute").handler(JsonBody.receiver()).handler(ownerOnly),
                ctx -> bus.ask(AlertApi.MUTE, mute(ctx)));
        respond(
                router.delete("/api/alerts/:id/mute").handler(ownerOnly),
                ctx -> bus.ask(AlertApi.UNMUTE, new AlertApi.Unmute(id(ctx))));
    }

    private static void respond(Route route, Function<RoutingContext, Future<? extends Record>> answer) {
        route.handler(ctx -> Responses.reply(ctx, answer.apply(ctx).map(RecordJson::write)));
    }

    private static AlertApi.ChangeRule ruleChange(RoutingContext ctx) {
        BodyFields given = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(given.json());
        BodyFields body = body(given, "enabled", "threshold");
        return new AlertApi.ChangeRule(
                Params.path(ctx, "rule"),
                body.find("enabled", Boolean.class),
                body.find("threshold", Long.class),
                seen);
    }

    private static AlertApi.Mute mute(RoutingContext ctx) {
        BodyFields body = body(BodyFields.read(ctx), "minutes");
        String range = "1 to " + LONGEST_SILENCE_MINUTES + " (one year)";
        Optional<Long> minutes = body.find("minutes", Long.class)
                .flatMap(_ -> body.find("minutes", Long.class, range, n -> n >= 1 && n <= LONGEST_SILENCE_MINUTES));
        return new AlertApi.Mute(id(ctx), minutes.map(Duration::ofMinutes));
    }

    private static BodyFields body(BodyFields given, String... fields) {
        var body = given.refuseNull();
        body.allow(
                List.of(fields),
                name -> BodyFields.describe(
                        "Unknown field \"" + name + "\". Use " + String.join(" or ", fields) + "."));
        return body.explain((name, expected) -> BodyFields.describe("Invalid value "
                + Json.encode(body.json().getValue(name)) + " for " + name + ". Use " + expected + "."));
    }

    private static UUID id(RoutingContext ctx) {
        return Params.readId(ctx, () -> Params.malformed("id", "must be an alert ID from GET /api/alerts."));
    }
}
