package datapunk.lake.app.cli.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.cli.options.UsageException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules on the command line become the strategy that the API takes. */
class StrategyArgumentsTest {
    @TempDir
    Path folder;

    @Test
    void aRangeMayHaveNoEnd() {
        assertEquals(
                new JsonObject("""
                        {"kind": "range",
                         "ranges": [{"shard": "main", "from": 1, "to": 500}, {"shard": "eu", "from": 501, "to": null}]}
                        """),
                StrategyArguments.parse("range", List.of("main=1-500", "eu=501-"), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"region", "geospatial"})
    void aRegionHasCountriesOrAFileOrBoth(String kind) throws IOException {
        Path file = Files.writeString(folder.resolve("a=b,@c.geojson"), "{\"type\": \"Polygon\"}");

        JsonObject strategy = StrategyArguments.parse(
                kind, List.of("eu=de,FR", "us=@" + file, "asia=JP,@" + file), Optional.of("main"));

        assertEquals(new JsonObject("""
                {"kind": "region", "fallback": "main", "regions": [
                  {"shard": "eu", "countries": ["DE", "FR"]},
                  {"shard": "us", "area": {"type": "Polygon"}},
                  {"shard": "asia", "countries": ["JP"], "area": {"type": "Polygon"}}]}
                """), strategy);
    }

    @Test
    void regionsThatAreTooLargeTogetherAreRefused() throws IOException {
        Path file = Files.writeString(
                folder.resolve("area.geojson"), "{\"coordinates\": [" + "[1,1],".repeat(100_000) + "[1,1]]}");

        var error = assertThrows(
                UsageException.class,
                () -> StrategyArguments.parse("region", List.of("us=@" + file, "eu=@" + file), Optional.empty()));

        assertEquals("The regions exceed 1 MB of GeoJSON. Simplify their polygons.", error.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{} {}", "{\"type\":"})
    void aFileThatIsNotOneJsonObjectIsRefused(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("area.geojson"), content);

        var error = assertThrows(
                UsageException.class,
                () -> StrategyArguments.parse("region", List.of("us=@" + file), Optional.empty()));

        assertTrue(String.valueOf(error.getMessage()).contains("is not GeoJSON"), error.getMessage());
    }
}
