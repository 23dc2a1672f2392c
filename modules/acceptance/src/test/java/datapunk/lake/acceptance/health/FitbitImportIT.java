package datapunk.lake.acceptance.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One day of a user in New York, as JSON and as CSV. Each test has an account of its own. */
@Tag("integrity")
final class FitbitImportIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final String ZONE = "America/New_York";
    private static final String JSON_DAY = "resting_heart_rate 54.0, steps 150.0, total_energy 3.0, weight 68.039";

    @TempDir
    private static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static LakeHttp.Upload json;
    private static LakeHttp.Upload csv;

    @BeforeAll
    static void start() throws IOException {
        lake = PackageLake.newAccount();
        http = new LakeHttp(lake);
        json = new LakeHttp.Upload(
                "json.zip",
                Takeout.zip(
                        folder.resolve("json.zip"),
                        "Fitbit/steps-2024-02-01.json",
                        minutes("17:00", "100", "17:01", "50"),
                        "Fitbit/calories-2024-02-01.json",
                        minutes("00:00", "1", "12:00", "2"),
                        "Fitbit/sedentary_minutes-2024-02-01.json",
                        minutes("00:00", "700", "00:01", "700"),
                        "Fitbit/resting_heart_rate-2024-02-01.json",
                        """
                [{"dateTime": "02/29/24 00:00:00", "value": {"date": "02/29/24", "value": 54, "error": 6}},
                 {"dateTime": "03/01/24 00:00:00", "value": {"date": null, "value": 0.0, "error": 0.0}}]""",
                        "Fitbit/weight-2024-02-01.json",
                        """
                [{"logId": 1, "weight": 150, "date": "02/29/24", "time": "23:59:59"}]""",
                        "Fitbit/sleep-2024-02-01.json",
                        sample("fitbit-json.sleep.json"),
                        "Fitbit/exercise-0.json",
                        sample("fitbit-json.workouts.json")));
        csv = new LakeHttp.Upload(
                "csv.zip",
                Takeout.zip(
                        folder.resolve("csv.zip"),
                        "Fitbit/steps_2024-02-01.csv",
                        sample("fitbit-csv.csv"),
                        "Fitbit/calories_2024-02-01.csv",
                        "timestamp,calories\n2024-02-29T05:00:00Z,1\n2024-02-29T17:00:00Z,2\n",
                        "Fitbit/UserSleeps_2024-02-01.csv",
                        sample("fitbit-csv.sleep.csv"),
                        "Fitbit/UserSleepStages_2024-02-01.csv",
                        sample("fitbit-csv.stages.csv"),
                        "Fitbit/UserExercises_2024-02-01.csv",
                        sample("fitbit-csv.workouts.csv")));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void newAccount() {
        lake.switchToNewAccount();
    }

    private static String sample(String name) throws IOException {
        return Files.readString(SAMPLES.resolve(name));
    }

    private static String minutes(String... timesAndValues) {
        return """
                [{"dateTime": "02/29/24 %s:00", "value": "%s"}, {"dateTime": "02/29/24 %s:00", "value": "%s"}]""".formatted((Object[]) timesAndValues);
    }

    private static Stream<JsonObject> objects(JsonObject answer, String name) {
        return answer.getJsonArray(name).stream().map(JsonObject.class::cast);
    }

    /** The values of 29 February, apart from sleep. */
    private static String day(String zone) {
        return objects(http.json("/api/vitals/series?by=day&from=2024-02-29&to=2024-03-01&zone=" + zone), "series")
                .filter(series -> !series.getString("kind").equals("sleep"))
                .map(series -> series.getString("kind") + " "
                        + series.getJsonArray("points").getJsonObject(0).getDouble("value"))
                .collect(Collectors.joining(", "));
    }

    private static List<JsonObject> nights(String zone) {
        return objects(http.json("/api/vitals/sleep?from=2024-02-27&to=2024-03-03&zone=" + zone), "nights")
                .toList();
    }

    private static List<Integer> minutesAsleep(String zone) {
        return nights(zone).stream()
                .map(night -> night.getInteger("asleep") / 60)
                .toList();
    }

    @Test
    void theCopiesAreNeverAddedInEitherOrderOrInAnyZone() throws IOException {
        for (List<LakeHttp.Upload> order : List.of(List.of(json, csv), List.of(csv, json))) {
            lake.switchToNewAccount();
            for (LakeHttp.Upload file : order) {
                assertEquals(0, http.upload(file).getLong("rejected"));
            }

            for (String zone : List.of(ZONE, "UTC", "Europe/Berlin")) {
                assertEquals(JSON_DAY, day(zone), zone);
                assertEquals(List.of(385, 50), minutesAsleep(zone), zone);
            }
            assertEquals(
                    1,
                    http.json("/api/vitals/workouts").getJsonArray("workouts").size());
        }
    }

    @Test
    void theCsvFilesSuffice() throws IOException {
        http.upload(csv);

        assertEquals("steps 150.0, total_energy 3.0", day(ZONE));
        assertEquals(List.of(420, 60), minutesAsleep(ZONE));
    }

    @Test
    void equalCountsOfTwoDevicesAndRevisedMinutesCountOnce() throws IOException {
        String header = "timestamp,steps,data source\n";
        // Each device has the highest total on one day.
        String rows = "2024-02-%1$sT17:00:00Z,10,A\n2024-02-%1$sT17:00:00Z,10,B\n2024-02-%1$sT17:01:00Z,%2$s,%3$s\n";
        for (String count : List.of("5", "7")) {
            String table = header + rows.formatted("28", count, "A") + rows.formatted("29", count, "B");
            http.upload(new LakeHttp.Upload("steps.csv", Takeout.file(folder.resolve("steps.csv"), table)));
        }

        JsonObject month = http.json("/api/vitals/series?kind=steps&by=month&zone=UTC");

        assertEquals(
                34,
                month.getJsonArray("series")
                        .getJsonObject(0)
                        .getJsonArray("points")
                        .getJsonObject(0)
                        .getDouble("total"));
    }

    @Test
    void theZoneIsReportedAndMovesOnlyLocalTimes() throws IOException {
        JsonObject guessed = http.upload(json);
        String report = Balance.file(guessed, "Fitbit/*").getString("message");
        assertTrue(report.contains("read as UTC") && report.contains("--zone"), report);

        lake.awaitEnd(lake.client.reread(guessed.getString("id"), false, List.of(), Map.of("zone", ZONE)));
        http.upload(csv);

        assertEquals(JSON_DAY, day(ZONE));
        assertEquals(List.of(385, 50), minutesAsleep("UTC"));
        assertEquals(
                Instant.parse("2024-02-29T04:00:00Z").toEpochMilli(),
                nights("UTC").getFirst().getLong("start"));
    }

    @Test
    void aNightWithoutStagesCountsItsMinutesOfSleep() throws IOException {
        http.upload(new LakeHttp.Upload("sleep.json", Takeout.file(folder.resolve("sleep.json"), """
                [{"logId": 1, "dateOfSleep": "2024-02-29", "startTime": "2024-02-28T23:00:00.000",
                  "endTime": "2024-02-29T07:00:00.000", "minutesAsleep": 452}]""")));

        assertEquals(List.of(452), minutesAsleep(ZONE));
    }
}
