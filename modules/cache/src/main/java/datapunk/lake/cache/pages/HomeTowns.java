package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.view.Viewport;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The route tiles of the towns where a user has spent most nights. They hold most journeys, so they are the slowest to
 * load, and the maps of many pages show them.
 */
final class HomeTowns {
    /** How likely a map shows each of the towns, compared with the first. */
    private static final List<Double> SHARES = List.of(1.0, .8, .6);

    private static final int MIN_NIGHTS = 30;
    private static final int MIN_ZOOM = 5;
    private static final int MAX_ZOOM = 13;
    /** The radius of a town as a share of the world's width: 2.5 km in the middle latitudes. */
    private static final double RADIUS = 1e-4;

    private HomeTowns() {}

    /** The tiles for a result of {@code /api/life}. */
    static Stream<Prediction> predictTiles(Owner owner, Answer overview) {
        List<JsonObject> towns = CachedJson.parse(overview)
                .map(result -> result.getJsonObject("life"))
                .map(HomeTowns::rankTowns)
                .orElse(List.of());
        var layer = new RouteLayer(owner, Period.ALWAYS, Optional.empty());
        return IntStream.range(0, towns.size())
                .boxed()
                .flatMap(rank -> IntStream.rangeClosed(MIN_ZOOM, MAX_ZOOM)
                        .boxed()
                        .flatMap(z -> layer.tiles(cover(towns.get(rank), z)))
                        .map(tile -> new Prediction(tile, PageRule.HOME_TOWN, rank, SHARES.get(rank))));
    }

    private static List<JsonObject> rankTowns(JsonObject life) {
        Map<Integer, Integer> nights = life.getJsonArray("nights").stream()
                .map(JsonArray.class::cast)
                .collect(Collectors.toMap(run -> run.getInteger(0), run -> run.getInteger(1), Integer::sum));
        return nights.entrySet().stream()
                .filter(town -> town.getKey() >= 0 && town.getValue() >= MIN_NIGHTS)
                .sorted(Map.Entry.<Integer, Integer>comparingByValue().reversed())
                .limit(SHARES.size())
                .map(town -> life.getJsonArray("towns").getJsonObject(town.getKey()))
                .toList();
    }

    private static Viewport cover(JsonObject town, int z) {
        return RouteLayer.cover(
                z, RouteLayer.column(town.getDouble("lon")), RouteLayer.row(town.getDouble("lat")), RADIUS, RADIUS);
    }
}
