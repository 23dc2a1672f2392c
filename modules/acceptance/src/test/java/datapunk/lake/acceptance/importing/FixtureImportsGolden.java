package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Fixture;
import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports every real file through the whole lake into PostGIS and compares the counts with those of an independent
 * reader. An undo then leaves no trace.
 */
class FixtureImportsGolden {
    /** Facts about the stored fixes, not counted while reading. */
    private static final Set<String> COMPUTED = Set.of(
            "distinct_devices",
            "distinct_time_lat_lon",
            "distinct_urls",
            "distinct_location_tst_lat_lon",
            "distinct_fix_times_of_day",
            "createdAt",
            "timeZoneOffset");

    private static LakeUnderTest lake;
    private static List<String> empty;

    @BeforeAll
    static void start(@TempDir Path data) {
        Fixtures.folder();
        lake = LakeUnderTest.fresh(data);
        empty = lake.content();
    }

    @AfterAll
    static void stop() {
        if (lake != null) {
            lake.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyFixtureIsStoredWithItsCountsAndUndoneWithoutATrace() {
        return Fixtures.all().stream()
                .filter(f -> !f.format().equals("kmz"))
                .map(f -> dynamicTest(f.toString(), () -> {
                    JsonObject ledger = lake.loadWithoutSettling(f.file());
                    try {
                        check(f, ledger);
                    } finally {
                        lake.client.undo(ledger.getString("id"));
                    }
                    assertEquals(empty, lake.content());
                }));
    }

    private static void check(Fixture fixture, JsonObject ledger) {
        JsonObject file = Balance.files(ledger).getFirst();
        if (fixture.format().equals("archive") && !fixture.expected().containsKey("error")) {
            assertEquals("done", ledger.getString("status"));
            long documents = Balance.files(ledger).stream()
                    .mapToLong(line -> line.getJsonObject("elements").getLong("files", 0L))
                    .sum();
            assertEquals(fixture.count("files"), documents, ledger::encodePrettily);
        } else if (!fixture.format().equals("archive") && !fixture.format().equals("google-decoy")) {
            assertEquals("done", ledger.getString("status"));
            assertEquals(fixture.format(), file.getString("format"));
            assertEquals(fixture.expected().containsKey("error"), file.getBoolean("partial"), file::encode);
            elements(fixture, file);
            stored(fixture, file);
        } else {
            assertEquals("failed", ledger.getString("status"));
            assertEquals(0, ledger.getLong("read"));
            assertTrue(
                    file.getString("message").matches("This .+\\. (Expected|Download) .+\\."),
                    file.getString("message"));
        }
    }

    private static void elements(Fixture fixture, JsonObject file) {
        JsonObject elements = file.getJsonObject("elements");
        boolean strict = fixture.expected().containsKey("xml_error");
        fixture.expected().forEach((name, wanted) -> {
            String element = name.startsWith("regex_") ? name.substring("regex_".length()) : name;
            boolean counts = wanted instanceof Long && !COMPUTED.contains(name);
            if (counts && (!strict || name.startsWith("regex_"))) {
                assertEquals(wanted, elements.getLong(element, 0L), name);
            }
        });
    }

    private static void stored(Fixture fixture, JsonObject file) {
        JsonObject summary = lake.client.summary();
        long others = DatabaseContent.number(
                lake.database(), "select (select count(*) from item) + (select coalesce(sum(n), 0) from series)");
        long all = summary.getLong("fixes") + others;
        assertEquals(file.getLong("stored"), all, "stored");
        assertEquals(
                all + file.getLong("superseded"),
                DatabaseContent.number(lake.database(), "select coalesce(sum(n), 0) from support"),
                "supported");
        assertEquals(
                summary.getLong("fixes") + file.getLong("superseded"),
                DatabaseContent.number(lake.database(), "select count(*) from fix"),
                "the view");
        JsonObject observations = file.getJsonObject("observations");
        if (fixture.format().equals("google-records")) {
            assertEquals(fixture.count("distinct_time_lat_lon"), summary.getLong("fixes"));
            assertEquals(
                    fixture.count("distinct_devices"),
                    DatabaseContent.number(lake.database(), "select count(distinct device) from fix"));
            assertEquals(fixture.count("locations"), observations.getLong("fix", 0L));
            assertEquals(fixture.count("activity_samples"), observations.getLong("activity_sample", 0L));
            assertEquals(Instant.parse((String) fixture.expected().get("first")), instant(summary, "first"));
            assertEquals(Instant.parse((String) fixture.expected().get("last")), instant(summary, "last"));
        } else if (fixture.format().equals("gpx") && !fixture.expected().containsKey("xml_error")) {
            assertEquals(fixture.count("trkpt") - fixture.count("trkpt_without_time"), observations.getLong("fix", 0L));
        } else if (file.getJsonObject("elements").containsKey("distinct_path_points")) {
            assertTrue(file.getJsonObject("elements").getLong("distinct_path_points") <= summary.getLong("fixes"));
        }
    }

    private static Instant instant(JsonObject summary, String name) {
        return Instant.parse(summary.getString(name));
    }

    /** Small files of one format share a line of the ledger, which has the sum of their counts. */
    @Test
    void allFixturesInOneImportHaveTheirCounts() {
        JsonObject ledger = lake.loadWithoutSettling(Fixtures.folder());
        try {
            Map<String, JsonObject> lines = Balance.files(ledger).stream()
                    .collect(Collectors.toMap(line -> line.getString("path").split("/", 2)[1], line -> line));
            Map<String, Map<String, Long>> sums = new TreeMap<>();
            for (Fixture fixture : Fixtures.all()) {
                if (Set.of("archive", "kmz", "google-decoy").contains(fixture.format())) {
                    continue;
                }
                JsonObject own =
                        lines.get(Fixtures.folder().relativize(fixture.file()).toString());
                if (own != null) {
                    elements(fixture, own);
                    continue;
                }
                Map<String, Long> sum = sums.computeIfAbsent(fixture.format(), _ -> new TreeMap<>());
                fixture.expected().forEach((name, count) -> {
                    if (count instanceof Long number && !COMPUTED.contains(name)) {
                        sum.merge(name, number, Long::sum);
                    }
                });
            }
            sums.forEach((format, sum) -> elements(
                    new Fixture(format, Fixtures.folder(), "", "", Map.copyOf(sum)), lines.get("* (" + format + ")")));
        } finally {
            lake.client.undo(ledger.getString("id"));
        }
        assertEquals(empty, lake.content());
    }

    @Test
    void aSubsetReExportOfTheSameRecordsAddsNothing() {
        Path whole = Fixtures.folder().resolve("google-records/dawarich__Records.json");
        Path subset = Fixtures.folder().resolve("google-records/dawarich__records.json");
        for (List<Path> order : List.of(List.of(whole, subset), List.of(subset, whole))) {
            JsonObject first = lake.loadWithoutSettling(order.getFirst());
            JsonObject second = lake.loadWithoutSettling(order.getLast());
            assertEquals(8, first.getLong("read") + second.getLong("read"));
            assertEquals(5, first.getLong("stored") + second.getLong("stored"));
            assertEquals(3, first.getLong("duplicate") + second.getLong("duplicate"));
            assertEquals(5, lake.client.summary().getLong("fixes"));
            assertEquals(8, DatabaseContent.number(lake.database(), "select sum(n) from support"));
            lake.client.undo(first.getString("id"));
            lake.client.undo(second.getString("id"));
            assertEquals(empty, lake.content());
        }
    }

    @Test
    void repeatsInsideOneFileAreKeptOnce() {
        JsonObject ledger = lake.loadWithoutSettling(Fixtures.folder().resolve("gpx/graphhopper__gpxv1_0.gpx"));
        assertEquals(14, ledger.getLong("read") - DatabaseContent.number(lake.database(), "select count(*) from item"));
        assertEquals(2, ledger.getLong("duplicate"));
        assertEquals(12, lake.client.summary().getLong("fixes"));
        lake.client.undo(ledger.getString("id"));
    }
}
