package datapunk.lake.web.devices;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Adds, lists, changes and removes devices, their keys and their journals. */
public final class DeviceRoutes {
    private static final String ALL = "/api/live/devices";
    private static final String ONE = ALL + "/:id";
    private static final int BODY_LIMIT = 1 << 16;

    private final Bus bus;
    private final KnownShards shards;
    private final Supplier<PhoneAddress> address;
    private final InstantSource clock;

    /** @param address where phones find the lake; it changes with the network of the machine */
    public DeviceRoutes(Bus bus, KnownShards shards, Supplier<PhoneAddress> address, InstantSource clock) {
        this.bus = bus;
        this.shards = shards;
        this.address = address;
        this.clock = clock;
    }

    /** Adds the profile for GPSLogger. It repeats the key in its address and does not tell whether a device has it. */
    public void addPublic(Router router) {
        router.get("/setup/:key/lake.properties").handler(ctx -> {
            String key = Params.path(ctx, "key");
            if (!DeviceRequest.KEY.matcher(key).matches()) {
                throw Params.malformed("key", "is not a valid device key. Scan the code again.");
            }
            ctx.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .end(AppSetup.gpsLoggerProfile(address.get(), key));
        });
    }

    /** Adds the routes that need a sign-in. */
    public void add(Router router) {
        Handler<RoutingContext> body = JsonBody.receiver(BODY_LIMIT);
        router.get(ALL).handler(answer(200, this::list));
        router.post(ALL).handler(body).handler(answer(201, this::create));
        router.get(ONE).handler(answer(200, this::show));
        router.patch(ONE).handler(body).handler(answer(200, this::change));
        router.delete(ONE).handler(answer(200, this::remove));
        router.post(ONE + "/key").handler(body).handler(answer(201, this::replaceKey));
        router.delete(ONE + "/key").handler(answer(200, this::revokeKey));
        router.get(ONE + "/journals").handler(answer(200, this::journals));
        router.delete(ONE + "/journals/:day").handler(answer(200, this::forget));
        router.get(ONE + "/journals/:day/rejects").handler(answer(200, this::rejects));
        router.post(ONE + "/reread").handler(answer(200, this::reread));
    }

    private static Handler<RoutingContext> answer(int status, Function<RoutingContext, Future<JsonObject>> work) {
        return ctx -> Responses.reply(ctx, status, work.apply(ctx));
    }

    private Future<JsonObject> list(RoutingContext ctx) {
        return devices(ctx)
                .map(devices -> JsonObject.of(
                        "devices", devices.stream().map(this::json).toList(),
                        "address", AppSetup.of(address.get())));
    }

    private Future<JsonObject> show(RoutingContext ctx) {
        return status(ctx, id(ctx)).map(this::json);
    }

    private Future<JsonObject> create(RoutingContext ctx) {
        var request = new DeviceRequest(ctx.body().buffer(), DeviceRequest.OF_BOTH);
        String key = request.key();
        var add = new DeviceApi.AddDevice(owner(ctx), request.profile(), hashed(key, request));
        return requireFreeOnOtherShards(request, key)
                .compose(_ -> bus.ask(DeviceApi.ADD, add))
                .compose(device -> withKey(ctx, device.id(), key));
    }

    private Future<JsonObject> change(RoutingContext ctx) {
        var request = new DeviceRequest(ctx.body().buffer(), DeviceRequest.OF_CHANGE);
        Seen seen = request.takeSeen();
        return status(ctx, id(ctx))
                .map(status -> status.device().profile())
                .map(before -> new DeviceApi.ChangeDevice(owner(ctx), id(ctx), before, request.change(before), seen))
                .compose(change -> bus.ask(DeviceApi.CHANGE, change))
                .compose(_ -> show(ctx));
    }

    private Future<JsonObject> remove(RoutingContext ctx) {
        String forget = new Params(ctx.queryParams()).text("forget").orElse("false");
        if (!forget.matches("true|false")) {
            throw Params.malformed("forget", "must be true or false.");
        }
        return bus.ask(DeviceApi.REMOVE, new DeviceApi.RemoveDevice(owner(ctx), id(ctx), Boolean.parseBoolean(forget)))
                .map(undone -> JsonObject.of("removed", undone.removed()));
    }

    private Future<JsonObject> replaceKey(RoutingContext ctx) {
        var request = new DeviceRequest(ctx.body().buffer(), DeviceRequest.OF_KEY);
        String key = request.key();
        var change = new DeviceApi.SetKey(owner(ctx), id(ctx), Optional.of(hashed(key, request)));
        return requireFreeOnOtherShards(request, key)
                .compose(_ -> bus.ask(DeviceApi.SET_KEY, change))
                .compose(_ -> withKey(ctx, id(ctx), key));
    }

    private Future<JsonObject> revokeKey(RoutingContext ctx) {
        return bus.ask(DeviceApi.SET_KEY, new DeviceApi.SetKey(owner(ctx), id(ctx), Optional.empty()))
                .compose(_ -> show(ctx));
    }

    private Future<JsonObject> journals(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        Optional<LocalDate> before = params.text("before").map(text -> day("before", text));
        int limit = params.integer("limit", 100, 1, 1000);
        return bus.ask(JournalApi.LIST, new JournalApi.ListJournals(owner(ctx), id(ctx), before, limit + 1))
                .map(found -> JsonObject.of(
                        "journals",
                        found.journals().stream()
                                .limit(limit)
                                .map(DeviceJson::of)
                                .toList(),
                        "more",
                        found.journals().size() > limit));
    }

    private Future<JsonObject> forget(RoutingContext ctx) {
        return bus.ask(JournalApi.FORGET, new JournalApi.ForgetJournal(owner(ctx), id(ctx), day(ctx)))
                .map(undone -> JsonObject.of("removed", undone.removed()));
    }

    private Future<JsonObject> rejects(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        int offset = params.integer("offset", 0, 0, Integer.MAX_VALUE);
        int limit = params.integer("limit", 100, 1, 1000);
        return bus.ask(
                        JournalApi.QUARANTINE,
                        new JournalApi.ReadQuarantine(owner(ctx), id(ctx), day(ctx), offset, limit))
                .map(RecordJson::write);
    }

    private Future<JsonObject> reread(RoutingContext ctx) {
        return status(ctx, id(ctx))
                .compose(_ -> bus.ask(LiveApi.REREAD, new LiveApi.RereadMessages(owner(ctx), id(ctx))))
                .map(recovered -> JsonObject.of("recovered", recovered.messages()));
    }

    /** A key on two shards would send one person's positions to another. A shard that is down is not waited for. */
    private Future<?> requireFreeOnOtherShards(DeviceRequest request, String key) {
        if (!request.choosesKey()) {
            return Future.succeededFuture();
        }
        return bus.ask(ShardsApi.LOCATE, new ShardStoreApi.Lookup(DeviceKeys.hash(key), 0))
                .map(location -> location.shard().isPresent())
                .otherwise(false)
                .compose(taken -> taken
                        ? Future.failedFuture(Fault.user(
                                        "key-taken",
                                        "This key is already in use. Choose another, or omit it to generate one.")
                                .exception())
                        : Future.succeededFuture());
    }

    private DeviceApi.Key hashed(String key, DeviceRequest request) {
        return new DeviceApi.Key(DeviceKeys.hash(key), request.expires(clock.instant()));
    }

    /** The only answer that ever holds a key. */
    private Future<JsonObject> withKey(RoutingContext ctx, String id, String key) {
        return status(ctx, id)
                .map(status -> new JsonObject()
                        .put("device", json(status))
                        .put("key", key)
                        .put("setup", new AppSetup(address.get(), status.device(), key).json()));
    }

    private Future<List<DeviceStatus>> devices(RoutingContext ctx) {
        return bus.ask(DeviceApi.LIST, new DeviceApi.ListDevices(owner(ctx))).map(DeviceApi.Devices::devices);
    }

    private Future<DeviceStatus> status(RoutingContext ctx, String id) {
        return devices(ctx)
                .map(devices -> devices.stream()
                        .filter(status -> status.device().id().equals(id))
                        .findAny()
                        .orElseThrow(() -> Fault.missing(
                                        "device-unknown", "Device not found. Check the ID in the device list.")
                                .exception()));
    }

    private JsonObject json(DeviceStatus status) {
        return DeviceJson.of(status, clock.millis())
                .put("otherShard", DeviceJson.describeOtherShard(status, shards.current()));
    }

    private static Owner owner(RoutingContext ctx) {
        return Caller.of(ctx).owner();
    }

    private static String id(RoutingContext ctx) {
        return Params.path(ctx, "id");
    }

    private static LocalDate day(RoutingContext ctx) {
        return day("day", Params.path(ctx, "day"));
    }

    private static LocalDate day(String name, String text) {
        try {
            if (text.matches("\\d{4}-.*")) {
                return LocalDate.parse(text);
            }
        } catch (DateTimeException e) {
            // Answered below.
        }
        throw Params.malformed(name, "must be a date such as 2026-03-31.");
    }
}
