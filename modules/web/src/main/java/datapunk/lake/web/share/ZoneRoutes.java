package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.problem.JsonBody;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.UUID;

/** Lists, adds, changes and deletes privacy zones. */
public final class ZoneRoutes {
    private static final int BODY_LIMIT = 4096;

    private final Bus bus;

    /** Routes that call the store over this bus. */
    public ZoneRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/privacy-zones").handler(this::list);
        router.post("/api/privacy-zones").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::create);
        router.patch("/api/privacy-zones/:id")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(this::update);
        router.delete("/api/privacy-zones/:id").handler(this::delete);
    }

    private void list(RoutingContext ctx) {
        bus.ask(ZoneApi.LIST, new ZoneApi.ListZones(Caller.of(ctx).owner()))
                .map(all -> all.zones().stream().map(ZoneRoutes::describe).toList())
                .onComplete(zones -> send(ctx, 200, JsonObject.of("zones", zones)), ctx::fail);
    }

    private void create(RoutingContext ctx) {
        ZoneApi.ZoneFields fields = parse(ctx);
        if (fields.name().orElse("").isEmpty() || fields.centre().isEmpty()) {
            throw BodyFields.malformed("A privacy zone needs a name, lon and lat.");
        }
        bus.ask(ZoneApi.CREATE, new ZoneApi.CreateZone(Caller.of(ctx).owner(), fields, false))
                .onComplete(zone -> send(ctx, 201, describe(zone)), ctx::fail);
    }

    private void update(RoutingContext ctx) {
        UUID id = BodyFields.readId(ctx, ZoneApi.UNKNOWN);
        bus.ask(ZoneApi.UPDATE, new ZoneApi.UpdateZone(Caller.of(ctx).owner(), id, parse(ctx)))
                .onComplete(zone -> send(ctx, 200, describe(zone)), ctx::fail);
    }

    private void delete(RoutingContext ctx) {
        UUID id = BodyFields.readId(ctx, ZoneApi.UNKNOWN);
        bus.ask(ZoneApi.DELETE, new ZoneApi.DeleteZone(Caller.of(ctx).owner(), id))
                .onComplete(_ -> ctx.response().setStatusCode(204).end(), ctx::fail);
    }

    private static ZoneApi.ZoneFields parse(RoutingContext ctx) {
        var body = new BodyFields(ctx, "name", "lon", "lat", "radius", "enabled");
        Optional<Double> lon = findDegrees(body, "lon", 180);
        Optional<Double> lat = findDegrees(body, "lat", 90);
        if (lon.isPresent() != lat.isPresent()) {
            throw BodyFields.malformed("Give both lon and lat.");
        }
        Optional<Number> radius = body.find(
                "radius",
                Number.class,
                "a whole number of metres from " + PrivacyZone.MIN_RADIUS + " to " + PrivacyZone.MAX_RADIUS,
                metres -> metres.doubleValue()
                        == Math.clamp(metres.intValue(), PrivacyZone.MIN_RADIUS, PrivacyZone.MAX_RADIUS));
        return new ZoneApi.ZoneFields(
                body.findLine("name"),
                lon.map(east -> new ZoneApi.Centre(east, lat.orElseThrow())),
                radius.map(Number::intValue),
                body.findFlag("enabled"));
    }

    private static Optional<Double> findDegrees(BodyFields body, String field, int limit) {
        String expected = "a number from -" + limit + " to " + limit;
        return body.find(field, Number.class, expected, degrees -> Math.abs(degrees.doubleValue()) <= limit)
                .map(Number::doubleValue);
    }

    private static JsonObject describe(PrivacyZone zone) {
        var area = zone.hiddenArea();
        return new JsonObject()
                .put("id", zone.id().toString())
                .put("name", zone.name())
                .put("lon", zone.lon())
                .put("lat", zone.lat())
                .put("radius", zone.radius())
                .put("home", zone.home())
                .put("enabled", zone.enabled())
                .put("removable", zone.removable())
                .put("hidden_area", JsonObject.of("lon", area.lon(), "lat", area.lat(), "radius", area.radius()));
    }

    static void send(RoutingContext ctx, int status, JsonObject json) {
        ctx.response().setStatusCode(status).putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        ctx.json(json);
    }
}
