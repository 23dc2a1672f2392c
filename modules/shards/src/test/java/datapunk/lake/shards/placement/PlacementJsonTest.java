package datapunk.lake.shards.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.account.Home;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlacementJsonTest {
    private static final List<String> SHARDS = List.of("main", "eu", "west");
    private static final String CALIFORNIA = "{'type':'Feature','geometry':{'type':'Polygon','coordinates':"
            + "[[[-125,33],[-114,33],[-114,42],[-125,42],[-125,33]]]}}";
    private static final String REGIONS = "{'kind':'region','regions':[{'shard':'eu','countries':['de','FR']},"
            + "{'shard':'west','area':" + CALIFORNIA + "}]";

    private static Placement parse(String json) {
        return PlacementJson.parse(new JsonObject(json.replace('\'', '"')), HashPlacement.of(SHARDS), SHARDS);
    }

    private static String place(Placement placement, Home home) {
        return placement.place(2, Optional.of(home));
    }

    private static void assertRefused(String cause, Runnable action) {
        String detail = assertThrows(FaultException.class, action::run).fault().detail();
        assertTrue(detail.contains(cause), detail);
    }

    @Test
    void homesArePlacedByCountryAndByArea() {
        Placement placement = parse(REGIONS + "}");
        assertEquals("eu", place(placement, new Home.Country("DE")));
        assertEquals("eu", place(placement, new Home.Position(48.8566, 2.3522)));
        assertEquals("west", place(placement, new Home.Position(37.7749, -122.4194)));
        assertRefused("No region contains the home JP", () -> place(placement, new Home.Country("JP")));
        assertRefused("No region contains", () -> place(placement, new Home.Position(47.3769, 8.5417)));
        assertRefused("Change the strategy first", () -> placement.withoutShard("eu"));
        assertEquals(placement, placement.withoutShard("main"));
    }

    @Test
    void theFallbackTakesOnlyHomesThatAreCertainlyOutside() {
        Placement placement = parse(REGIONS + ",'fallback':'main'}");
        assertEquals("main", place(placement, new Home.Country("JP")));
        assertEquals("main", place(placement, new Home.Position(40.7128, -74.006)));
        assertRefused("Give the home as a position", () -> place(placement, new Home.Country("US")));
        assertRefused("needs a home", () -> placement.place(2, Optional.empty()));
    }

    @Test
    void whatTheApiShowsCanBeSentBack() {
        for (String json :
                List.of(REGIONS + "}", "{'kind':'hash'}", "{'kind':'range','ranges':[{'shard':'eu','from':1}]}")) {
            JsonObject shown = PlacementJson.describe(parse(json));
            assertEquals(shown, PlacementJson.describe(parse(shown.encode())));
        }
    }

    @Test
    void invalidStrategiesAreRefusedWithTheCause() {
        String range = "{'kind':'range','ranges':[%s]}";
        String region = "{'kind':'region','regions':[%s]}";
        String polygon = region.formatted("{'shard':'eu','area':{'type':'Polygon','coordinates':[%s]}}");
        Map.ofEntries(
                        Map.entry("{'kind':'list'}", "must be hash, range or region"),
                        Map.entry("{'kind':'hash','buckets':{'eu':1024}}", "assigns the buckets itself"),
                        Map.entry("{'kind':'hash','ranges':[]}", "Unknown field \"ranges\""),
                        Map.entry(range.formatted(""), "at least one range"),
                        Map.entry(range.formatted("null"), "array of objects"),
                        Map.entry(range.formatted("{'shard':'asia','from':1}"), "no shard named \"asia\""),
                        Map.entry(range.formatted("{'shard':'eu','from':1.5}"), "must be an account number"),
                        Map.entry(range.formatted("{'shard':'eu','from':5,'to':4}"), "must not end before"),
                        Map.entry(
                                range.formatted("{'shard':'eu','from':1,'to':500},{'shard':'main','from':500}"),
                                "eu=1-500 and main=500- overlap"),
                        Map.entry(region.formatted("{'shard':'eu'}"), "needs countries or an area"),
                        Map.entry(region.formatted("{'shard':'eu','countries':['UK']}"), "\"UK\" is not a country"),
                        Map.entry(
                                region.formatted(
                                        "{'shard':'eu','countries':['DE']},{'shard':'main','countries':['DE']}"),
                                "both list DE"),
                        Map.entry(
                                region.formatted("{'shard':'main','countries':['US']},{'shard':'west','area':"
                                        + CALIFORNIA + "}"),
                                "the area of west covers a part of US"),
                        Map.entry(region.formatted("{'shard':'eu','area':{'type':'Point'}}"), "but has a Point"),
                        Map.entry(
                                polygon.formatted("[[0,0],[2,2],[2,0],[0,2],[0,0]]"),
                                "self-intersection near latitude 1.0"),
                        Map.entry(polygon.formatted("[[0,0],[2,0],[2,2],[0,2]]"), "does not end where it starts"),
                        Map.entry(polygon.formatted("[[0,0],[2,0],[2,91],[0,0]]"), "not [longitude, latitude]"),
                        Map.entry(polygon.formatted("[[170,0],[-170,0],[-170,9],[170,0]]"), "antimeridian"),
                        Map.entry(polygon.formatted("null"), "lacks an array"))
                .forEach((json, cause) -> assertRefused(cause, () -> parse(json)));
    }
}
