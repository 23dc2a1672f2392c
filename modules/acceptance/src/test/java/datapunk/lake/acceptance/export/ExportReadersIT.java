package datapunk.lake.acceptance.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.Takeout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** GDAL, GPSBabel and DuckDB read the exports, and find what the database has. */
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "LAKE_TEST_EXPORT_READERS", matches = ".+")
@Tag("integrity")
class ExportReadersIT {
    private static final String TOOLS = System.getenv("LAKE_TEST_EXPORT_READERS");
    private static final String ITEMS =
            "select distinct on (i.stream, i.t, i.id) s.* from item i, item_shown(1, i.stream, i.t, i.id) s";

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        lake.load(
                Path.of("../formats/src/test/resources/samples").toAbsolutePath(),
                Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 300_000)));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String export(String kind, String format) throws Exception {
        String name = kind + "." + format;
        Files.write(folder.resolve(name), new MediaLake(lake).bytes("/api/export?kind=" + kind + "&format=" + format));
        return name;
    }

    /** Runs a program, which must succeed without a warning. */
    private static String run(String... command) throws Exception {
        Path errors = folder.resolve("errors.txt");
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
        builder.environment()
                .putAll(Map.of(
                        "GDAL_DRIVER_PATH", TOOLS + "/lib/gdalplugins",
                        "GDAL_DATA", TOOLS + "/share/gdal",
                        "PROJ_DATA", TOOLS + "/share/proj"));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals("0 ", process.waitFor() + " " + Files.readString(errors), String.join(" ", command));
        return out.strip();
    }

    private static String duckDb(String query) throws Exception {
        return run(
                TOOLS + "/bin/duckdb",
                "-list",
                "-noheader",
                "-c",
                "set autoinstall_known_extensions = false; " + query);
    }

    private static String postgres(String columns, String rows) {
        return lake.database().queryText("select concat_ws('|', " + columns + ") from " + rows);
    }

    private static String points(String columns) {
        return postgres(columns, "(select distinct on (feed, time, lon, lat) * from fix) f");
    }

    @Test
    void duckDbFindsThePoints() throws Exception {
        // The view has seven of the nine decimals.
        String sums = "count(*), sum(floor((round(lon * 1e9) + 50) / 100)::bigint),"
                + " sum(floor((round(lat * 1e9) + 50) / 100)::bigint), sum(%s::bigint)";
        String expected = points(sums.formatted("(extract(epoch from time) * 1000)"));
        for (String format : List.of("parquet", "csv", "ndjson")) {
            assertEquals(
                    expected,
                    duckDb("select " + sums.formatted("epoch_ms(time::timestamptz)") + " from '"
                            + export("points", format) + "'"),
                    format);
        }
    }

    @Test
    void duckDbFindsTheMeasurements() throws Exception {
        String sums = "count(*), count(distinct kind), sum(round(value * 1000)::bigint)";
        String expected = postgres(sums, "(select distinct feed, kind, time, seconds, value from measurement) m");
        for (String format : List.of("parquet", "csv", "ndjson")) {
            assertEquals(expected, duckDb("select " + sums + " from '" + export("measurements", format) + "'"), format);
        }
    }

    @Test
    void duckDbFindsTheItems() throws Exception {
        String sums = "count(*), sum(length(title)), sum(length(body)), count(attributes), sum(%s(people))";
        String expected = postgres(sums.formatted("cardinality"), "(" + ITEMS + ") i");
        for (String format : List.of("parquet", "ndjson")) {
            assertEquals(
                    expected,
                    duckDb("select " + sums.formatted("len") + " from '" + export("items", format) + "'"),
                    format);
        }
        assertEquals(
                expected.substring(0, expected.indexOf('|')),
                duckDb("select count(*) from '" + export("items", "csv") + "'"));
        assertEquals("0", duckDb("select count(*) from '" + export("blood_glucose&to=1991-01-01", "parquet") + "'"));
    }

    @Test
    void gdalFindsTheGeometries() throws Exception {
        String extent =
                "format('Extent: (%%s, %%s) - (%%s, %%s)', round(min(%s)::numeric, 6), round(min(%s)::numeric, 6),"
                        + " round(max(%s)::numeric, 6), round(max(%s)::numeric, 6))";
        Map<String, String> expected = Map.of(
                "points", points("'Feature Count: ' || count(*), " + extent.formatted("lon", "lat", "lon", "lat")),
                "items",
                        postgres(
                                "'Feature Count: ' || count(*), "
                                        + extent.formatted(
                                                "st_xmin(geom)", "st_ymin(geom)", "st_xmax(geom)", "st_ymax(geom)"),
                                "(" + ITEMS + ") i"));
        for (String kind : expected.keySet()) {
            for (String format : List.of("parquet", "geojson")) {
                String summary = run(TOOLS + "/bin/ogrinfo", "-so", "-al", export(kind, format));
                assertTrue(
                        summary.contains(expected.get(kind).replace('|', '\n')), expected.get(kind) + "\n" + summary);
                assertTrue(summary.contains("WGS 84"), summary);
            }
        }
        String tracks = run(TOOLS + "/bin/ogrinfo", "-so", export("points", "gpx"), "track_points");
        assertTrue(tracks.contains(expected.get("points").replace('|', '\n')), tracks);
    }

    @Test
    void gpsBabelFindsEveryTrackPoint() throws Exception {
        List<String> rows = run(
                        "gpsbabel", "-t", "-i", "gpx", "-f", export("points", "gpx"), "-o", "unicsv,utc=0", "-F", "-")
                .lines()
                .toList();
        assertEquals(points("count(*)"), Integer.toString(rows.size() - 1));
        assertTrue(rows.getFirst().matches("No,Latitude,Longitude,Altitude,.*Date,Time"), rows.getFirst());
    }
}
