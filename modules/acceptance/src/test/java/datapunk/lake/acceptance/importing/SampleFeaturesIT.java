package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.SamplePeriod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample has data for each feature, and all of it goes when the sample is removed. */
@Tag("slow")
class SampleFeaturesIT {
    private static final Map<String, String> LISTS = Map.of(
            "/api/photos/albums",
            "albums",
            "/api/photos?favourite=true",
            "photos",
            "/api/documents",
            "documents",
            "/api/listening?from=2025-01-01&to=2026-01-01",
            "artists",
            "/api/people",
            "people",
            "/api/places",
            "places");
    private static final List<String> QUERIES = List.of(
            "kind:posts",
            "has:attachment",
            "kind:notes",
            "kind:appointments",
            "kind:chats",
            "kind:web_visit",
            "%22Season 1%22");

    @Test
    void everyFeatureHasDataUntilTheSampleIsRemoved(@TempDir Path data) throws IOException {
        writeSample(data);
        try (var lake = LakeUnderTest.fresh(data)) {
            var http = new LakeHttp(lake);
            JsonObject report = lake.awaitEnd(lake.client.startSample());
            assertEquals(0, report.getInteger("rejected"));
            lake.settle();
            countFeatures(http).forEach((feature, count) -> assertTrue(count > 0, feature));
            String music = http.text("/api/listening?from=2025-01-01&to=2026-01-01");
            assertTrue(music.contains("spotify") && music.contains("google.activity"), music);
            assertEquals(3, listGeofences(http).size());

            var owner = new GeofenceAccount(lake, 1, lake.localKey());
            owner.send("POST", "/api/geofences", "{'name':'Sample -- mine (sample)','lon':5,'lat':52}");
            owner.send("PATCH", "/api/geofences/sample--work", "{'name':'Office'}");
            lake.client.undo(report.getString("id"));
            lake.settle();
            countFeatures(http).forEach((feature, count) -> assertEquals(0, count, feature));
            assertEquals(List.of("Office", "Sample -- mine (sample)"), listGeofences(http));
        }
    }

    /** Writes the last year, without the bulk of its points, measurements and photos. */
    private static void writeSample(Path data) throws IOException {
        Path archive = Files.createDirectory(data.resolve("sample")).resolve("eleven-years.zip");
        SampleTakeout.writeDemo(archive, SamplePeriod.ofYears(Year.of(2025), Year.of(2025)));
        try (var zip = FileSystems.newFileSystem(archive);
                var files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().matches(".*/(Records\\.json|Photos from |Fit/|2025_(?!MAY)).*")) {
                    Files.delete(file);
                }
            }
        }
    }

    private static Map<String, Integer> countFeatures(LakeHttp http) {
        Map<String, Integer> counts = new TreeMap<>();
        LISTS.forEach((path, field) ->
                counts.put(path, http.json(path).getJsonArray(field).size()));
        for (String query : QUERIES) {
            counts.put(
                    query, http.json("/api/search?q=" + query.replace(' ', '+')).getInteger("total"));
        }
        return counts;
    }

    private static List<String> listGeofences(LakeHttp http) {
        return EditClient.objects(http.json("/api/geofences").getJsonArray("geofences"))
                .map(geofence -> geofence.getString("name"))
                .toList();
    }
}
