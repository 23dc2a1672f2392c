package datapunk.lake.acceptance.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.HealthExports;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.app.output.DayText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health data from overlapping exports, from the files to {@code /api/vitals} and the text of {@code lake day}. */
@Tag("integrity")
@Tag("smoke")
final class VitalsIT {
    @TempDir
    private static Path folder;

    private static LakeUnderTest lake;
    private static HttpClient http;

    @BeforeAll
    static void start() throws Exception {
        lake = PackageLake.newAccount();
        http = HttpClient.newHttpClient();
        for (Path file : HealthExports.write(folder)) {
            lake.load(file);
        }
    }

    @AfterAll
    static void stop() {
        http.close();
        lake.close();
    }

    private static JsonObject get(String path) throws Exception {
        String url = path + (path.contains("zone=") ? "" : "&zone=Europe/Berlin");
        return new JsonObject(
                http.send(lake.request(url).build(), BodyHandlers.ofString()).body());
    }

    private static List<JsonObject> objects(JsonObject response, String name) {
        return Objects.requireNonNull(response.getJsonArray(name), response::encode).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static List<JsonObject> points(String query) throws Exception {
        return objects(objects(get("/api/vitals/series?" + query), "series").getFirst(), "points");
    }

    private static Map<String, Double> values(String query) throws Exception {
        return points(query).stream().collect(Collectors.toMap(p -> p.getString("date"), p -> p.getDouble("value")));
    }

    @Test
    void overlappingDevicesProductsAndDailyTotalsCountOnce() throws Exception {
        assertEquals(
                Map.of(
                        "2024-03-04", 3100.0,
                        "2024-03-05", 1340.0,
                        "2024-03-06", 9000.0,
                        "2024-03-07", 6000.0,
                        "2024-03-08", 4000.0,
                        "2024-03-11", 7953.0),
                values("kind=steps"));
    }

    @Test
    void daysAreLocal() throws Exception {
        assertEquals(Map.of("2024-03-03", 100.0, "2024-03-04", 3000.0), values("kind=steps&to=2024-03-05&zone=UTC"));
        assertEquals(
                List.of("2024-03-11", "2024-03-08", "2024-03-07", "2024-03-06", "2024-03-05", "2024-03-04"),
                get("/api/vitals/days?").getJsonArray("days").stream().toList());
        assertTrue(objects(get("/api/vitals?"), "kinds")
                .contains(JsonObject.of("kind", "steps", "first", "2024-03-04", "last", "2024-03-11")));
    }

    @Test
    void monthsAndYearsAverageOnlyTheDaysWithData() throws Exception {
        JsonObject month = points("kind=steps&by=month").getFirst();
        assertEquals(6, month.getInteger("days"));
        assertEquals(31_393, month.getDouble("total"));
        assertEquals(31_393 / 6.0, month.getDouble("value"), 0.001);
        assertEquals(Map.of("2024-01-01", 80.0), values("kind=heart_rate&by=year"));
    }

    @Test
    void aNightCountsOnceOnTheDayWhenItEnds() throws Exception {
        assertEquals(Map.of("2024-03-04", 7 * 3600.0, "2024-03-05", 8 * 3600.0), values("kind=sleep"));
        assertEquals(1, points("kind=sleep&by=month").getFirst().getInteger("inBedDays"));
    }

    @Test
    void aNightHasItsPhasesInOrderAndMonthsAverageThem() throws Exception {
        JsonObject night = objects(get("/api/vitals/sleep?from=2024-03-04&to=2024-03-05"), "nights")
                .getFirst();
        assertEquals(
                List.of("in_bed 30", "light 180", "awake 30", "deep 240", "in_bed 30"),
                objects(night, "phases").stream()
                        .map(one ->
                                one.getString("phase") + " " + ((one.getLong("end") - one.getLong("start")) / 60_000))
                        .toList());
        assertEquals("Europe/Berlin", night.getString("zone"));
        assertEquals(
                JsonObject.of("deep", 7200.0, "rem", 0.0, "light", 5400.0, "awake", 900.0),
                points("kind=sleep&by=month").getFirst().getJsonObject("phases"));
        for (String query : List.of("", "from=2024-03-04", "from=2022-01-01&to=2024-01-01")) {
            assertTrue(get("/api/vitals/sleep?" + query).getString("detail").startsWith("Parameter to"));
        }
    }

    @Test
    void aWorkoutWithoutARecordingHasOnlyItsFigures() throws Exception {
        String id = objects(get("/api/vitals/workouts?"), "workouts").getFirst().getString("id");
        JsonObject workout = get("/api/vitals/workouts/" + id + "?");
        assertEquals(5000, workout.getDouble("distanceMeters"));
        assertEquals(List.of(), objects(workout, "splits"));
        assertTrue(get("/api/vitals/workouts/" + id + "?unit=yd")
                .getString("detail")
                .startsWith("Parameter unit"));
        String night = objects(get("/api/entries?from=2024-03-04&to=2024-03-05"), "entries")
                .getFirst()
                .getString("id");
        assertTrue(
                get("/api/vitals/workouts/" + night + "?").getString("detail").startsWith("Workout not found"));
    }

    @Test
    void pagesListEachWorkoutOnce() throws Exception {
        List<JsonObject> all = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonObject page = get("/api/vitals/workouts?limit=2&after=" + after);
            all.addAll(objects(page, "workouts"));
            after = page.getString("next");
        }
        assertEquals(objects(get("/api/vitals/workouts?limit=200"), "workouts"), all);
        assertEquals(HealthExports.RUNS, all.size());
        assertEquals(JsonArray.of("apple.health", "samsung.health"), all.get(19).getJsonArray("sources"));
        assertEquals(
                3,
                objects(get("/api/vitals/workouts?from=2024-01-05&to=2024-01-08"), "workouts")
                        .size());
    }

    @Test
    void theTerminalShowsTheValuesAndEntriesOfADay() throws Exception {
        assertEquals(
                List.of(
                        "",
                        "  Sleep                   7 h 0 min",
                        "  Heart rate              80/min (60 to 100)",
                        "  Steps                   3,100",
                        "  Floors                  3",
                        "  Weight                  70.5 kg"),
                DayText.health(
                        get("/api/vitals/series?from=2024-03-04&to=2024-03-05").getJsonArray("series")));
        assertEquals(
                List.of("", "  18:00  Workout    Running"),
                DayText.entries(
                        get("/api/entries?from=2024-01-02&to=2024-01-03").getJsonArray("entries"),
                        ZoneId.of("Europe/Berlin")));
    }

    @Test
    void invalidParametersAreNamed() throws Exception {
        for (String query :
                List.of("kind=media", "by=week", "from=2024-03-04T00:00:00Z", "to=2024-02-30", "zone=Mars")) {
            String detail = get("/api/vitals/series?" + query).getString("detail");
            assertTrue(detail.startsWith("Parameter " + query.substring(0, query.indexOf('='))), detail);
        }
        assertTrue(get("/api/vitals/workouts?after=x").getString("detail").startsWith("Invalid cursor"));
    }
}
