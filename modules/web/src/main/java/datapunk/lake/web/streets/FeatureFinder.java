package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.web.streets.MapFeature.Nearby;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

/** Finds the streets or venues near positions. It remembers recent tiles, and handles one position at a time. */
final class FeatureFinder {
    private static final int CACHED_TILES = 64;

    private final Vertx vertx;
    private final NameSources sources;
    private final FeatureType type;
    private final BiFunction<TileServer, TileAddress, Future<Buffer>> download;
    private final SequencedMap<TileKey, Future<Optional<List<MapFeature>>>> tiles =
            new LinkedHashMap<>(CACHED_TILES, 1, true);

    /** A tile of a file, or of the server. */
    private record TileKey(Optional<StreetMap> file, TileAddress address) {}

    FeatureFinder(
            Vertx vertx,
            NameSources sources,
            FeatureType type,
            BiFunction<TileServer, TileAddress, Future<Buffer>> download) {
        this.vertx = vertx;
        this.sources = sources;
        this.type = type;
        this.download = download;
    }

    /** Lists the features near a position in degrees, nearest first. There is no list if no map covers the position. */
    Future<Optional<List<Nearby>>> find(double lon, double lat) {
        Future<Optional<List<Nearby>>> found = Future.succeededFuture(Optional.empty());
        for (StreetMap file : sources.files()) {
            TileAddress centre = TileAddress.locate(NameSources.chooseZoom(file), lon, lat);
            if (centre.isNear(file.content().orElseThrow().box(), 0)) {
                // An extract can have tiles beyond its border with nothing but land and water.
                found = found.compose(before -> before.orElse(List.of()).isEmpty()
                        ? findIn(Optional.of(file), lon, lat).map(now -> now.or(() -> before))
                        : Future.succeededFuture(before));
            }
        }
        return found.compose(inFiles -> inFiles.isEmpty() && sources.server().isPresent()
                ? findIn(Optional.empty(), lon, lat)
                : Future.succeededFuture(inFiles));
    }

    private Future<Optional<List<Nearby>>> findIn(Optional<StreetMap> file, double lon, double lat) {
        int zoom = file.map(NameSources::chooseZoom).orElse(NameSources.ZOOM);
        List<Future<Optional<List<MapFeature>>>> around = TileAddress.listAround(zoom, lon, lat, type.radius).stream()
                .map(address -> tiles.computeIfAbsent(new TileKey(file, address), this::load))
                .toList();
        while (tiles.size() > CACHED_TILES) {
            tiles.pollFirstEntry();
        }
        return Future.join(around)
                .compose(_ -> runBlocking(() -> {
                    List<List<MapFeature>> present = around.stream()
                            .flatMap(tile -> tile.result().stream())
                            .toList();
                    return present.isEmpty() ? Optional.empty() : Optional.of(listNearest(present, lon, lat));
                }));
    }

    /** Each name is listed once, because neighbouring tiles repeat features. */
    private List<Nearby> listNearest(List<List<MapFeature>> features, double lon, double lat) {
        Set<String> names = new HashSet<>();
        return features.stream()
                .flatMap(List::stream)
                .map(feature -> feature.measureFrom(lon, lat))
                .filter(nearby -> nearby.metres() <= type.radius)
                .sorted(Comparator.comparingInt(Nearby::metres).thenComparing(Nearby::name))
                .filter(nearby -> names.add(nearby.name()))
                .toList();
    }

    private Future<Optional<List<MapFeature>>> load(TileKey key) {
        TileAddress address = key.address();
        Future<Optional<Buffer>> bytes = key.file()
                .map(file ->
                        runBlocking(() -> PmtilesTiles.read(sources.folder().resolve(file.name()), address)))
                .orElseGet(() ->
                        download.apply(sources.server().orElseThrow(), address).map(Optional::of));
        return bytes.compose(tile -> runBlocking(() -> decode(tile, address)))
                .recover(error -> TileServerRoutes.isMissing(error)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(error instanceof IOException ? describeDamage(key) : error));
    }

    private Optional<List<MapFeature>> decode(Optional<Buffer> tile, TileAddress address) throws IOException {
        return tile.isEmpty()
                ? Optional.empty()
                : Optional.of(type.read(tile.get().getBytes(), address));
    }

    private static FaultException describeDamage(TileKey key) {
        String problem = key.file()
                .map(file -> "Part of " + file.name() + " cannot be read. Add the file again.")
                .orElse("The tile server sent an invalid vector tile. Check its URL.");
        return Fault.outside("map-unusable", problem).exception();
    }

    private <T> Future<T> runBlocking(Callable<T> work) {
        return vertx.executeBlocking(work, false).map(Objects::requireNonNull);
    }
}
