package datapunk.lake.web.streets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.web.streets.MapFeature.Nearby;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tiles of the town were encoded by the JavaScript library vt-pbf. */
class FeatureFinderTest {
    private static final double LON = 15.553413;
    private static final double LAT = 49.6465;
    private static final Vertx VERTX = Vertx.vertx();

    @TempDir
    Path folder;

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private Path install(String schema) throws IOException {
        return Files.write(folder.resolve("town.pmtiles"), TownFile.bytes(schema));
    }

    private Optional<List<Nearby>> find(FeatureType type, double lon, double lat) {
        return new FeatureFinder(
                        VERTX,
                        NameSources.read(VERTX, folder).await(),
                        type,
                        (_, _) -> Future.succeededFuture(Buffer.buffer("<html>")))
                .find(lon, lat)
                .await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"protomaps", "openmaptiles"})
    void findsStreetsAndVenuesInBothSchemas(String schema) throws IOException {
        install(schema);
        assertEquals(
                "Baker Street",
                find(FeatureType.STREET, LON, LAT).orElseThrow().getFirst().name());
        List<Nearby> venues = find(FeatureType.VENUE, LON, LAT).orElseThrow();
        assertEquals(
                List.of("Golden Goose restaurant", "Daily Bread bakery", "Crown hotel"),
                venues.stream()
                        .limit(3)
                        .map(venue -> venue.name() + " " + venue.category())
                        .toList());
        assertEquals(12, venues.size());
        assertEquals(Optional.empty(), find(FeatureType.STREET, 13.4, 52.5));
    }

    @Test
    void aPageInsteadOfATileIsReported() throws IOException {
        new TileServerFile(folder).write(new TileServer("https://tiles.example.org/{z}/{x}/{y}.mvt", ""), Seen.NOTHING);
        assertEquals(
                "map-unusable",
                assertThrows(FaultException.class, () -> find(FeatureType.STREET, LON, LAT))
                        .fault()
                        .code());
    }

    @Test
    void theSearchCrossesTheAntimeridianAndSkipsThePoles() {
        assertEquals(
                List.of(16_383, 0),
                TileAddress.listAround(14, 179.9999, 0.01, 100).stream()
                        .map(TileAddress::x)
                        .toList());
        assertEquals(List.of(), TileAddress.listAround(14, 0, 90, 100));
        assertEquals(
                22,
                new MapFeature("Road", "", new double[] {-179.9999, -1, -179.9999, 1})
                        .measureFrom(179.9999, 0)
                        .metres());
    }

    @Test
    void aDamagedTileIsReadOrRefused() throws IOException {
        TileAddress tile = TileAddress.locate(15, LON, LAT);
        byte[] zipped =
                PmtilesTiles.read(install("protomaps"), tile).orElseThrow().getBytes();
        byte[] plain = new GZIPInputStream(new ByteArrayInputStream(zipped)).readAllBytes();
        var random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 1000; round++) {
            byte[] damaged = plain.clone();
            random.ints(5, 0, damaged.length).forEach(at -> damaged[at] = (byte) random.nextInt());
            try {
                FeatureType.STREET
                        .read(damaged, tile)
                        .forEach(street ->
                                assertTrue(street.measureFrom(LON, LAT).metres() >= 0));
            } catch (IOException _) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 1000);
    }
}
