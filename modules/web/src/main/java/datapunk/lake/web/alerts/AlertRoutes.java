package datapunk.lake.web.alerts;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.Params;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.problem.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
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
        JsonObject body = body(ctx, "enabled", "threshold");
        if (body.containsKey("enabled") && !(body.getValue("enabled") instanceof Boolean)) {
            throw invalid(body, "enabled", "true or false");
        }
        return new AlertApi.ChangeRule(
                Params.path(ctx, "rule"), Optional.ofNullable(body.getBoolean("enabled")), number(body, "threshold"));
    }

    private static AlertApi.Mute mute(RoutingContext ctx) {
        JsonObject body = body(ctx, "minutes");
        Optional<Long> minutes = number(body, "minutes");
        if (minutes.filter(value -> value < 1 || value > LONGEST_SILENCE_MINUTES)
                .isPresent()) {
            throw invalid(body, "minutes", "1 to " + LONGEST_SILENCE_MINUTES + " (one year)");
        }
        return new AlertApi.Mute(id(ctx), minutes.map(Duration::ofMinutes));
    }

    private static JsonObject body(RoutingContext ctx, String... fields) {
        JsonObject body = JsonBody.of(ctx);
        for (String name : body.fieldNames()) {
            if (!List.of(fields).contains(name)) {
                throw Fault.user(
                                "body-malformed",
                                "Unknown field \"" + name + "\". Use " + String.join(" or ", fields) + ".")
                        .exception();
            }
        }
        return body;
    }

    private static Optional<Long> number(JsonObject body, String name) {
        Object value = body.getValue(name);
        if (body.containsKey(name) && !(value instanceof Integer || value instanceof Long)) {
            throw invalid(body, name, "a whole number");
        }
        return Optional.ofNullable(body.getLong(name));
    }

    private static FaultException invalid(JsonObject body, String name, String expected) {
        return Fault.user(
                        "body-malformed",
                        "Invalid value " + Json.encode(body.getValue(name)) + " for " + name + ". Use " + expected
                                + ".")
                .exception();
    }

    private static UUID id(RoutingContext ctx) {
        try {
            return UUID.fromString(Params.path(ctx, "id"));
        } catch (IllegalArgumentException _) {
            throw Params.malformed("id", "must be an alert ID from GET /api/alerts.");
        }
    }
}
