package datapunk.lake.web.streets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreetMapFolderTest {
    private static final int VERSION = 7;
    private static final int DIRECTORY_COMPRESSION = 97;
    private static final int TILE_TYPE = 99;
    private static final int MAX_ZOOM = 101;

    @TempDir
    Path data;

    private Path maps;
    private StreetMapFolder folder;

    @BeforeEach
    void open() {
        maps = data.resolve("maps");
        folder = new StreetMapFolder(maps);
    }

    private void put(String name, byte[] content) throws IOException {
        Files.createDirectories(maps);
        Files.write(maps.resolve(name), content);
    }

    private static byte[] town(int at, int value) {
        byte[] changed = TownFile.bytes("protomaps");
        changed[at] = (byte) value;
        return changed;
    }

    private String problem() throws IOException {
        return folder.list().getFirst().problem().orElse("none");
    }

    @Test
    void aFolderThatIsNotThereYetIsMadeAndEmpty() throws IOException {
        assertEquals(List.of(), folder.list());
        assertTrue(Files.isDirectory(maps));
    }

    @ParameterizedTest
    @CsvSource({"protomaps, PROTOMAPS, 15", "openmaptiles, OPENMAPTILES, 14"})
    void aMapSaysWhereItIsAndHowItsLayersAreNamed(String file, StreetMap.Schema schema, int maxZoom)
            throws IOException {
        put("town.pmtiles", TownFile.bytes(file));
        StreetMap.Content content = folder.list().getFirst().content().orElseThrow();
        assertEquals(
                new StreetMap.Content(schema, List.of(15.533, 49.64, 15.567, 49.66), 0, maxZoom, "© Nobody"), content);
    }

    @Test
    void aFileThatLiesAboutItselfIsExplainedAndHidesNoOther() throws IOException {
        put("a.pmtiles", "no map at all".getBytes(StandardCharsets.UTF_8));
        put("b.pmtiles", new byte[0]);
        put("c.pmtiles", TownFile.bytes("protomaps"));
        put("notes.txt", new byte[3]);
        List<StreetMap> found = folder.list();
        assertEquals(
                List.of("a.pmtiles", "b.pmtiles", "c.pmtiles"),
                found.stream().map(StreetMap::name).toList());
        assertTrue(found.get(0).problem().orElse("").contains("not a PMTiles file"));
        assertTrue(found.get(1).problem().isPresent());
        assertTrue(found.get(2).content().isPresent());
    }

    @Test
    void aFileThatIsCutOffSaysHowMuchIsMissing() throws IOException {
        put("town.pmtiles", Arrays.copyOf(TownFile.bytes("protomaps"), 20_000));
        assertEquals("This file is truncated: it has 20 kB of 44 kB. Copy it again.", problem());
        put("town.pmtiles", Arrays.copyOf(TownFile.bytes("protomaps"), 50));
        assertTrue(problem().contains("truncated"), problem());
    }

    @ParameterizedTest
    @CsvSource({
        VERSION + ", 4, version 4",
        TILE_TYPE + ", 2, raster tiles (PNG)",
        TILE_TYPE + ", 0, no MVT vector tiles",
        DIRECTORY_COMPRESSION + ", 4, compression",
        MAX_ZOOM + ", 6, only goes up to zoom 6",
        "31, 127, truncated",
        "31, 255, truncated",
        "200, 1, none"
    })
    void eachKindOfWrongFileIsToldInWords(int at, int value, String words) throws IOException {
        put("town.pmtiles", town(at, value));
        assertTrue(problem().contains(words), problem());
    }

    @Test
    void filesOfOlderToolsComeWithTheCommandThatConvertsThem() throws IOException {
        put("old.pmtiles", "PM\2\0 and so on".getBytes(StandardCharsets.US_ASCII));
        assertTrue(problem().contains("pmtiles convert"), problem());
        put("old.pmtiles", "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII));
        assertTrue(problem().contains("pmtiles convert"), problem());
    }

    @Test
    void aDamagedDescriptionIsNamed() throws IOException {
        byte[] town = TownFile.bytes("protomaps");
        int metadata = town[24] & 0xff | (town[25] & 0xff) << 8;
        Arrays.fill(town, metadata, metadata + 40, (byte) 7);
        put("town.pmtiles", town);
        assertTrue(problem().contains("damaged"), problem());
    }

    private StreetMap add(String name, byte[] content) throws IOException {
        return folder.add(Files.write(data.resolve("arrived"), content), name);
    }

    @Test
    void aNewerMapOfTheSameAreaTakesThePlaceOfTheOldOne() throws IOException {
        add("town.pmtiles", TownFile.bytes("protomaps"));
        assertEquals(
                "town.pmtiles",
                add("town.pmtiles", TownFile.bytes("openmaptiles")).name());
        assertArrayEquals(TownFile.bytes("openmaptiles"), Files.readAllBytes(maps.resolve("town.pmtiles")));
        assertFalse(Files.exists(data.resolve("arrived")));
    }

    @Test
    void aMapOfAnotherAreaWithTheSameNameGetsANumber() throws IOException {
        add("output.pmtiles", TownFile.bytes("protomaps"));
        byte[] elsewhere = town(105, 10); // farther east
        elsewhere[113] = 11;
        assertEquals("output-2.pmtiles", add("../output.pmtiles", elsewhere).name());
        assertEquals(2, folder.list().size());
    }

    @Test
    void aFileThatCannotBeShownIsNotTaken() {
        var refused = assertThrows(FaultException.class, () -> add("a.pmtiles", new byte[10]));
        assertEquals("map-unusable", refused.fault().code());
        assertTrue(Files.exists(data.resolve("arrived")));
    }

    @ParameterizedTest
    @CsvSource({
        "../secret.pmtiles",
        "..\\secret.pmtiles",
        "sub/town.pmtiles",
        ".hidden.pmtiles",
        "tile-server.json",
        "''",
        ".."
    })
    void onlyMapsOfTheFolderCanBeNamed(String name) throws IOException {
        Files.write(data.resolve("secret.pmtiles"), new byte[3]);
        put(".hidden.pmtiles", new byte[3]);
        put("tile-server.json", new byte[3]);
        assertEquals(
                "map-unknown",
                assertThrows(FaultException.class, () -> folder.file(name))
                        .fault()
                        .code());
    }
}
