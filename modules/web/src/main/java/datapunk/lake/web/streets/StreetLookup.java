package datapunk.lake.web.streets;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.place.PlaceNameApi;
import datapunk.lake.bus.store.place.PlaceNameApi.PlaceStreet;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Looks up the streets of one account's pending places, once. A place that fails stays pending. */
final class StreetLookup {
    private static final int BATCH = 500;

    /** After this many failures in a row, the tile server is left alone. */
    private static final int MAX_FAILURES = 5;

    private final Vertx vertx;
    private final Bus bus;
    private final Path folder;
    private final TileClient client;
    private final Owner owner;
    private Optional<Throwable> problem = Optional.empty();
    private int failures;

    StreetLookup(Vertx vertx, Bus bus, Path folder, TileClient client, Owner owner) {
        this.vertx = vertx;
        this.bus = bus;
        this.folder = folder;
        this.client = client;
        this.owner = owner;
    }

    /** Stores what it finds, and then fails if any place has failed. */
    Future<Void> run() {
        return readAllowed()
                .compose(sources -> sources.isEmpty()
                        ? Future.succeededFuture()
                        : bus.ask(
                                        PlaceNameApi.LIST_PENDING,
                                        new PlaceNameApi.ListPending(owner, sources.computeVersion()))
                                .compose(pending -> lookUp(sources, pending.places())));
    }

    private Future<NameSources> readAllowed() {
        return bus.ask(PlaceNameApi.READ_CONSENT, new PlaceNameApi.ReadConsent(owner))
                .compose(consent -> NameSources.read(vertx, folder).map(all -> all.allow(consent.host())));
    }

    /** The order of the map reuses tiles, and does not tell the server which places matter most. */
    private Future<Void> lookUp(NameSources sources, List<PlaceStreet> pending) {
        var finder = new FeatureFinder(vertx, sources, FeatureType.STREET, this::download);
        List<PlaceStreet> places = pending.stream()
                .sorted(Comparator.comparingLong(place -> ZOrder.codeOf(place.lon(), place.lat())))
                .toList();
        Future<Void> done = Future.succeededFuture();
        for (int from = 0; from < places.size(); from += BATCH) {
            List<PlaceStreet> found = new ArrayList<>();
            for (PlaceStreet place : places.subList(from, Math.min(places.size(), from + BATCH))) {
                done = done.transform(_ -> findStreet(finder, place, found));
            }
            var request = new PlaceNameApi.StoreStreets(owner, sources.computeVersion(), found);
            done = done.transform(_ -> bus.ask(PlaceNameApi.STORE_STREETS, request)
                    .onFailure(this::noteFailure)
                    .mapEmpty());
        }
        return done.compose(_ -> problem.map(Future::<Void>failedFuture).orElseGet(Future::succeededFuture));
    }

    private Future<Void> findStreet(FeatureFinder finder, PlaceStreet place, List<PlaceStreet> found) {
        Promise<Void> done = Promise.promise();
        finder.find(place.lon() / 1e7, place.lat() / 1e7)
                .map(near -> near.orElse(List.of()))
                .map(near -> found.add(new PlaceStreet(
                        place.lon(),
                        place.lat(),
                        near.isEmpty() ? "" : near.getFirst().name())))
                .onFailure(this::noteFailure)
                // A long chain of places that need no tile would overflow the stack.
                .onComplete(_ -> vertx.runOnContext(_ -> done.complete()));
        return done.future();
    }

    private void noteFailure(Throwable error) {
        problem = problem.or(() -> Optional.of(error));
    }

    /** The consent is checked for each tile, so that withdrawing it takes effect at once in every process. */
    private Future<Buffer> download(TileServer server, TileAddress tile) {
        if (failures >= MAX_FAILURES && problem.isPresent()) {
            return Future.failedFuture(problem.get());
        }
        return readAllowed()
                .compose(now -> now.server().equals(Optional.of(server))
                        ? client.get(server, tile.z(), tile.x(), tile.y())
                        : Future.failedFuture(
                                Fault.outside("tile-server-failed", "The tile server is no longer in use.")
                                        .exception()))
                .andThen(result ->
                        failures = result.succeeded() || TileServerRoutes.isMissing(result.cause()) ? 0 : failures + 1);
    }
}
