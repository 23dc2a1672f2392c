package datapunk.lake.web.streets;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.place.PlaceNameApi;
import datapunk.lake.bus.store.place.PlaceNameApi.AppointmentLocation;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.streets.MapFeature.Nearby;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The routes for street labels and for suggested names. */
public final class PlaceNameRoutes {
    private static final String LABELS = "/api/street-labels";
    private static final int BODY_LIMIT = 4096;
    private static final int MAX_VENUES = 10;

    private final Vertx vertx;
    private final Bus bus;
    private final Path folder;
    private final TileClient client;
    private final StreetLabelVerticle labels;

    /** See {@code StreetLabels} in the API reference. */
    record LabelStatus(
            int unnamed,
            int labelled,
            int pending,
            boolean hasFiles,
            Optional<String> tileServer,
            boolean allowed,
            Optional<String> problem) {}

    /** See {@code NameSuggestions} in the API reference. */
    record NameSuggestions(
            List<AppointmentLocation> appointments, List<Nearby> venues, boolean hasMap, Optional<String> problem) {}

    /** Uses the maps in a folder, and waits this long for a tile from the tile server. */
    public PlaceNameRoutes(Vertx vertx, Bus bus, Path folder, Duration timeout) {
        this.vertx = vertx;
        this.bus = bus;
        this.folder = folder;
        this.client = new TileClient(vertx, timeout);
        this.labels = new StreetLabelVerticle(bus, folder, client);
    }

    /** Returns the background job, which the caller deploys. */
    public StreetLabelVerticle labels() {
        return labels;
    }

    /** Adds the routes. They must precede those that change the maps. */
    public void add(Router router) {
        router.get(LABELS).handler(ctx -> reply(ctx, readStatus(Caller.of(ctx).owner())));
        router.put(LABELS).handler(JsonBody.receiver(BODY_LIMIT)).handler(this::setConsent);
        router.get("/api/places/:id/suggestions").handler(this::suggest);
        for (Route route : List.of(router.post("/api/maps"), router.put("/api/tile-server"))) {
            route.handler(ctx -> {
                ctx.addEndHandler(_ -> labels.checkMaps());
                ctx.next();
            });
        }
    }

    private Future<LabelStatus> readStatus(Owner owner) {
        labels.checkMaps();
        return bus.ask(PlaceNameApi.READ_CONSENT, new PlaceNameApi.ReadConsent(owner))
                .compose(consent -> NameSources.read(vertx, folder)
                        .compose(all -> readStatus(owner, all, all.allow(consent.host()))));
    }

    private Future<LabelStatus> readStatus(Owner owner, NameSources all, NameSources allowed) {
        return bus.ask(PlaceNameApi.LIST_PENDING, new PlaceNameApi.ListPending(owner, allowed.computeVersion()))
                .map(found -> {
                    int pending = allowed.isEmpty() ? 0 : found.places().size();
                    if (pending > 0 && labels.findProblem(owner).isEmpty()) {
                        // The places may have come without a change, as when the account moves here.
                        labels.request(owner);
                    }
                    return new LabelStatus(
                            found.unnamed(),
                            found.labelled(),
                            pending,
                            !all.files().isEmpty(),
                            all.server().map(TileServer::host),
                            allowed.server().isPresent(),
                            labels.findProblem(owner).filter(_ -> pending > 0));
                });
    }

    /** The request names the host, so that nobody consents to a server that was set after the page was loaded. */
    private void setConsent(RoutingContext ctx) {
        Owner owner = Caller.of(ctx).owner();
        String host = BodyFields.read(ctx).allow("tileServer").require("tileServer", String.class);
        var unknown = Fault.user(
                "tile-server-wrong", "This is not the host of the lake's vector tile server. See GET " + LABELS + ".");
        Future<Done> saved = NameSources.read(vertx, folder)
                .compose(all -> host.isEmpty() || all.allow(host).server().isPresent()
                        ? bus.ask(PlaceNameApi.SET_CONSENT, new PlaceNameApi.TileConsent(owner, host))
                        : Future.failedFuture(unknown.exception()));
        reply(ctx, saved.onSuccess(_ -> labels.request(owner)).compose(_ -> readStatus(owner)));
    }

    private void suggest(RoutingContext ctx) {
        var request = new PlaceNameApi.FindAppointments(Caller.of(ctx).owner(), Params.path(ctx, "id"));
        reply(ctx, bus.ask(PlaceNameApi.FIND_APPOINTMENTS, request).compose(this::addVenues));
    }

    /** This needs no consent: it requests the same tiles as a look at the place on the map. */
    private Future<NameSuggestions> addVenues(PlaceNameApi.PlaceAppointments place) {
        return NameSources.read(vertx, folder)
                .map(sources -> new FeatureFinder(
                        vertx,
                        sources,
                        FeatureType.VENUE,
                        (server, tile) -> client.get(server, tile.z(), tile.x(), tile.y())))
                .compose(finder -> finder.find(place.lon() / 1e7, place.lat() / 1e7))
                .map(near -> new NameSuggestions(
                        place.locations(),
                        near.orElse(List.of()).stream().limit(MAX_VENUES).toList(),
                        near.isPresent(),
                        Optional.empty()))
                .recover(error -> error instanceof FaultException known
                        ? Future.succeededFuture(new NameSuggestions(
                                place.locations(),
                                List.of(),
                                true,
                                Optional.of(known.fault().detail())))
                        : Future.failedFuture(error));
    }

    private static void reply(RoutingContext ctx, Future<? extends Record> result) {
        Responses.reply(ctx, 200, result.map(RecordJson::write));
    }
}
