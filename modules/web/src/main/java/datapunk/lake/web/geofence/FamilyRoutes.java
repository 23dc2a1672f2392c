package datapunk.lake.web.geofence;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Shows the family map, and lets an account opt in and out. */
public final class FamilyRoutes {
    private static final int BODY_LIMIT = 4096;
    private static final String USAGE =
            "Send {\"sharing\": true} or {\"sharing\": false}. The optional field device is a device ID.";

    private final Bus bus;

    /** Routes that call the store over this bus. */
    public FamilyRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/family")
                .handler(ctx -> send(
                        ctx,
                        bus.ask(
                                FamilyApi.READ,
                                new FamilyApi.ReadFamily(Caller.of(ctx).owner()))));
        router.put("/api/family")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ctx -> send(ctx, bus.ask(FamilyApi.SET_SHARING, parse(ctx))));
    }

    /** Unknown fields are refused: a misspelt device would share another one's position. */
    private static FamilyApi.SetSharing parse(RoutingContext ctx) {
        var body = BodyFields.read(ctx).explain(USAGE).allow("sharing", "device");
        return new FamilyApi.SetSharing(
                Caller.of(ctx).owner(),
                body.require("sharing", Boolean.class),
                body.find("device", String.class, id -> id.matches("[a-z0-9-]{1,100}")));
    }

    private static void send(RoutingContext ctx, Future<FamilyApi.Family> found) {
        Owner caller = Caller.of(ctx).owner();
        // The first use of the gazetteer loads it, which blocks.
        ctx.vertx()
                .executeBlocking(Gazetteer::load, false)
                .compose(_ -> found)
                .compose(family -> Responses.reply(
                        ctx,
                        new JsonObject()
                                .put("sharing", family.sharing())
                                .put("device", family.device().orElse(null))
                                .put(
                                        "members",
                                        family.members().stream()
                                                .map(member -> describe(member, caller))
                                                .toList())))
                .onFailure(ctx::fail);
    }

    private static JsonObject describe(FamilyApi.Member member, Owner caller) {
        Locality locality = member.position().map(FamilyRoutes::locate).orElse(Locality.UNKNOWN);
        return new JsonObject()
                .put("account", member.account().shard())
                .put("name", member.name())
                .put("self", member.account().equals(caller))
                .put("position", member.position().map(FamilyRoutes::describe).orElse(null))
                .put("battery", nullIfUnknown(member.battery()))
                .put("displayName", member.displayName().orElse(null))
                .put("town", locality.town())
                .put("countryCode", locality.countryCode());
    }

    private static Locality locate(Position position) {
        long code = ZOrder.codeOf((int) Math.round(position.lon() * 1e7), (int) Math.round(position.lat() * 1e7));
        return Gazetteer.load().localityOfCell(ZOrder.parent(code, Gazetteer.LEVEL));
    }

    private static JsonObject describe(Position position) {
        return new JsonObject()
                .put("lon", position.lon())
                .put("lat", position.lat())
                .put("accuracy", nullIfUnknown(position.accuracy()))
                .put("time", Instant.ofEpochMilli(position.time()).toString())
                .put("ageSeconds", Math.max(0, System.currentTimeMillis() - position.time()) / 1000);
    }

    private static @Nullable Double nullIfUnknown(double value) {
        return Double.isFinite(value) ? value : null;
    }
}
