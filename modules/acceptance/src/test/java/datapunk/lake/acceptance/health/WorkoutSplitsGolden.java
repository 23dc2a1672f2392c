package datapunk.lake.acceptance.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Splits of real recordings, compared with the laps that the watches computed. */
class WorkoutSplitsGolden {
    /** The timer seconds of the automatic one-mile laps in the FIT file. */
    private static final List<Double> LAPS = List.of(450.11, 448.18, 453.77, 457.54, 458.56, 453.26, 88.83);

    private static JsonObject get(LakeUnderTest lake, String path) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            return new JsonObject(http.send(lake.request(path).build(), BodyHandlers.ofString())
                    .body());
        }
    }

    private static List<JsonObject> readSplits(LakeUnderTest lake, String file) throws Exception {
        String imported = lake.load(Fixtures.folder().resolve(file)).getString("id");
        String id = get(lake, "/api/vitals/workouts")
                .getJsonArray("workouts")
                .getJsonObject(0)
                .getString("id");
        JsonObject workout = get(lake, "/api/vitals/workouts/" + id + "?unit=mi");
        lake.client.undo(imported);
        return workout.getJsonArray("splits").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static double sum(List<JsonObject> splits, String field) {
        return splits.stream().mapToDouble(split -> split.getDouble(field)).sum();
    }

    @Test
    void splitsAgreeWithTheWatch() throws Exception {
        Fixtures.folder();
        try (var lake = PackageLake.newAccount()) {
            List<JsonObject> miles = readSplits(lake, "fit/gpsbabel__fit-sample.fit");
            assertEquals(LAPS.size(), miles.size());
            for (int i = 0; i < LAPS.size(); i++) {
                assertEquals(LAPS.get(i), miles.get(i).getDouble("seconds"), 1, miles::toString);
            }
            // The fourteen laps of this file add up to 10,746.51 m in 3,922.99 s.
            List<JsonObject> walked = readSplits(lake, "tcx/gpsbabel__gtrnctr-lap_s.tcx");
            assertEquals(10_746.51, sum(walked, "meters"), 20);
            assertEquals(3922.99, sum(walked, "seconds"), 40);
        }
    }
}
