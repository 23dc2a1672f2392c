package datapunk.lake.web.geofence;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.geofence.GeoJsonShapes;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.geofence.GeofenceApi.Geofences;
import datapunk.lake.bus.store.geofence.GeofenceVisits;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.api.StaleHeader;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Creates, lists, changes and removes the geofences of an account, and lists the visits to them. */
public final class GeofenceRoutes {
    private static final String JSON = "application/json";
    private static final int BODY_LIMIT = 8 << 20;
    private static final int DEFAULT_VISITS = 100;
    private static final int MAX_VISITS = 1_000;
    private static final int VISIT_ATTEMPTS = 3;

    private final Bus bus;

    /** Routes that call the store over this bus. */
    public GeofenceRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        Handler<RoutingContext> body = JsonBody.receiver(BODY_LIMIT);
        router.get("/api/geofences").handler(this::list);
        router.post("/api/geofences").handler(body).handler(this::create);
        router.get("/api/geofences/:id").handler(this::read);
        router.patch("/api/geofences/:id").handler(body).handler(this::change);
        router.delete("/api/geofences/:id").handler(this::remove);
        router.get("/api/geofences/:id/visits").handler(this::listVisits);
    }

    private void list(RoutingContext ctx) {
        boolean isGeoJson = switch (new Params(ctx.queryParams())
                .text("format")
                .orElse("json")
                .toLowerCase(Locale.ROOT)) {
            case "json" -> false;
            case "geojson" -> true;
            default -> throw Params.malformed("format", "must be json or geojson.");
        };
        Future<Buffer> encoded = readStates(ctx, Optional.empty())
                .compose(all -> ctx.vertx()
                        .executeBlocking(() -> isGeoJson
                                ? GeofenceJson.encodeGeoJson(all.geofences())
                                : GeofenceJson.encodeList(all.geofences())));
        send(ctx, 200, isGeoJson ? "application/geo+json" : JSON, encoded);
    }

    private void create(RoutingContext ctx) {
        Future<Buffer> created = parse(ctx)
                .compose(request -> bus.ask(GeofenceApi.ADD, new GeofenceApi.AddGeofences(owner(ctx), request.drafts()))
                        .compose(added -> ctx.vertx()
                                .executeBlocking(() -> request.isCollection()
                                        ? GeofenceJson.encodeList(added.geofences())
                                        : encodeFirst(added))));
        send(ctx, 201, JSON, created);
    }

    private void read(RoutingContext ctx) {
        send(ctx, 200, JSON, readStates(ctx, Optional.of(readId(ctx))).map(GeofenceRoutes::encodeFirst));
    }

    private Future<Geofences> readStates(RoutingContext ctx, Optional<String> id) {
        return bus.ask(GeofenceApi.LIST, new GeofenceApi.ListGeofences(owner(ctx), id))
                .andThen(found -> {
                    if (found.succeeded()) {
                        found.result().staleSince().ifPresent(since -> StaleHeader.write(ctx.response(), since));
                    }
                });
    }

    private void change(RoutingContext ctx) {
        String id = readId(ctx);
        Future<Geofences> changed = parse(ctx).compose(request -> {
            Geofence.Draft draft = request.drafts().getFirst();
            if (request.drafts().size() > 1
                    || draft.place().isPresent()
                    || !draft.id().orElse(id).equals(id)) {
                throw GeoJsonShapes.invalid(
                        "Only the name, lon and lat, radius or geometry of one geofence can change.");
            }
            return bus.ask(GeofenceApi.CHANGE, new GeofenceApi.ChangeGeofence(owner(ctx), id, draft, request.seen()));
        });
        send(ctx, 200, JSON, changed.map(GeofenceRoutes::encodeFirst));
    }

    private void remove(RoutingContext ctx) {
        var asked = new GeofenceApi.RemoveGeofence(owner(ctx), readId(ctx));
        send(ctx, 200, JSON, bus.ask(GeofenceApi.REMOVE, asked).map(GeofenceRoutes::encodeFirst));
    }

    private void listVisits(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var asked = new VisitRequest(
                owner(ctx),
                readId(ctx),
                PeriodParser.of(params),
                params.zone(),
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                params.integer("limit", DEFAULT_VISITS, 1, MAX_VISITS),
                Responses.scopeOf(ctx));
        send(ctx, 200, JSON, readVisits(asked, VISIT_ATTEMPTS));
    }

    private record VisitRequest(
            Owner owner, String id, Period period, String zone, int offset, int limit, RequestScope scope) {}

    /** The geofence is read for every request, because neither its edits nor its devices are in the change log. */
    private Future<Buffer> readVisits(VisitRequest asked, int attempts) {
        return bus.ask(GeofenceApi.LIST, new GeofenceApi.ListGeofences(asked.owner(), Optional.of(asked.id())))
                .compose(found -> readPage(found.geofences().getFirst(), asked))
                .recover(error -> attempts > 1
                                && error instanceof FaultException e
                                && e.fault().code().equals(Geofence.RESHAPED)
                        ? readVisits(asked, attempts - 1)
                        : Future.failedFuture(error));
    }

    /** The visits are as recent as the geofence's devices, even if another process has stored the last point. */
    private Future<Buffer> readPage(Geofence geofence, VisitRequest asked) {
        var history = new Question.GeofenceHistory(
                asked.owner(), asked.id(), geofence.hashArea(), asked.period(), asked.zone());
        return bus.ask(StoreApi.GENERATION, new StoreApi.ReadGeneration(asked.owner()))
                .compose(latest -> bus.ask(CacheApi.ANSWER, new AskSince(history, latest.value()), asked.scope()))
                .map(served -> GeofenceVisits.decode(served.answer().body(), asked.offset(), asked.limit()))
                .map(visits -> GeofenceJson.encodeVisits(geofence, visits));
    }

    /** One body at a time for each event loop, which limits the memory. */
    private static Future<GeofenceRequest> parse(RoutingContext ctx) {
        Buffer body = Objects.requireNonNullElseGet(ctx.body().buffer(), Buffer::buffer);
        return ctx.vertx()
                .executeBlocking(() -> GeofenceRequest.parse(body), true)
                .map(Objects::requireNonNull);
    }

    private static String readId(RoutingContext ctx) {
        String id = Params.path(ctx, "id");
        if (!Geofence.ID.matcher(id).matches()) {
            throw Params.malformed("id", "must be a geofence ID from GET /api/geofences.");
        }
        return id;
    }

    private static Owner owner(RoutingContext ctx) {
        return Caller.of(ctx).owner();
    }

    private static Buffer encodeFirst(Geofences found) {
        return GeofenceJson.encode(found.geofences().getFirst());
    }

    private void send(RoutingContext ctx, int status, String mediaType, Future<Buffer> body) {
        body.compose(bytes -> {
                    ctx.response()
                            .setStatusCode(status)
                            .putHeader(HttpHeaders.CONTENT_TYPE, mediaType)
                            .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
                    return Responses.send(ctx, bus, Body.wrap(bytes.getBytes()));
                })
                .onFailure(ctx::fail);
    }
}
