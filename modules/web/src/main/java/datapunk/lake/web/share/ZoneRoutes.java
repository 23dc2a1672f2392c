package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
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
        var request = new ZoneApi.ListZones(Caller.of(ctx).owner());
        Responses.reply(ctx, bus.ask(ZoneApi.LIST, request).map(RecordJson::write));
    }

    private void create(RoutingContext ctx) {
        ZoneApi.ZoneFields fields = parse(BodyFields.read(ctx));
        if (fields.name().orElse("").isEmpty() || fields.centre().isEmpty()) {
            throw BodyFields.malformed("A privacy zone needs a name, lon and lat.");
        }
        var request = new ZoneApi.CreateZone(Caller.of(ctx).owner(), fields, false);
        Responses.reply(ctx, 201, bus.ask(ZoneApi.CREATE, request).map(RecordJson::write));
    }

    private void update(RoutingContext ctx) {
        UUID id = Params.readId(ctx, ZoneApi.UNKNOWN::exception);
        var body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        var request = new ZoneApi.UpdateZone(Caller.of(ctx).owner(), id, parse(body), seen);
        Responses.reply(ctx, bus.ask(ZoneApi.UPDATE, request).map(RecordJson::write));
    }

    private void delete(RoutingContext ctx) {
        UUID id = Params.readId(ctx, ZoneApi.UNKNOWN::exception);
        bus.ask(ZoneApi.DELETE, new ZoneApi.DeleteZone(Caller.of(ctx).owner(), id))
                .onComplete(_ -> ctx.response().setStatusCode(204).end(), ctx::fail);
    }

    private static ZoneApi.ZoneFields parse(BodyFields body) {
        body.allow("name", "lon", "lat", "radius", "enabled");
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
                body.find("enabled", Boolean.class));
    }

    private static Optional<Double> findDegrees(BodyFields body, String field, int limit) {
        String expected = "a number from -" + limit + " to " + limit;
        return body.find(field, Number.class, expected, degrees -> Math.abs(degrees.doubleValue()) <= limit)
                .map(Number::doubleValue);
    }
}
