package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with the default heap of 256 MB, which ends when that runs out, and two million points in one hour. */
@Tag("slow")
@Tag("integrity")
class DenseDayHeapIT {
    private static final int POINTS = 2_000_000;
    private static final Instant START = Instant.parse("2023-05-06T09:00:00Z");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    private Path csv() throws IOException {
        Path file = folder.resolve("hour.csv");
        try (var out = Files.newBufferedWriter(file)) {
            out.write("time,lat,lon,heart_rate\n");
            for (int i = 0; i < POINTS; i++) {
                out.write(START.plusMillis(i) + ",52." + (5_000_000 + i) + ",13.4," + (60 + i % 90) + "\n");
            }
        }
        return file;
    }

    private static CompletableFuture<JsonObject> get(LakeProgram.ServingLake lake, String path) {
        var request = HttpRequest.newBuilder(lake.runningProcess().url().resolve(path))
                .header("Authorization", "Bearer " + lake.runningProcess().key());
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    assertEquals(200, response.statusCode(), () -> path + " " + response.body());
                    return new JsonObject(response.body());
                });
    }

    @Test
    void itIsImportedShownExportedAndDeleted() throws IOException {
        try (var program = new LakeProgram(
                        folder.resolve("data"), LakeUnderTest.newDatabase().url());
                var lake = program.up()) {
            String id = lake.client().startImport(List.of(csv()));
            assertEquals(2 * POINTS, LakeUnderTest.awaitEnd(lake.client(), id).getLong("stored"));

            Instant middle = START.plusMillis(POINTS / 2);
            List<CompletableFuture<JsonObject>> atOnce = Stream.of(
                            "days/2023-05-06",
                            "points?limit=50000&from=" + middle,
                            "deletions/preview?start=" + START + "&end=" + middle,
                            "deletions/zone?time=2023-05-06T11:10",
                            "nearest?lon=13.4&lat=52.6",
                            "series?kind=heart_rate&by=minute&from=2023-05-06&to=2023-05-07")
                    .map(path -> get(lake, "/api/" + path))
                    .toList();
            atOnce.forEach(CompletableFuture::join);
            assertEquals(POINTS / 2, atOnce.get(2).join().getLong("observations"));
            assertEquals("Europe/Berlin", atOnce.get(3).join().getString("zone"));

            long exported = 0;
            for (String after = ""; after != null; ) {
                JsonObject page =
                        get(lake, "/api/points?limit=50000&after=" + after).join();
                exported += page.getJsonArray("rows").size();
                after = page.getString("next");
            }
            assertEquals(POINTS, exported);

            lake.client().delete(START.plusMillis(1000), middle);
            assertEquals(POINTS / 2 + 1000, lake.client().summary().getLong("fixes"));
            lake.client().undo(id);
            assertEquals(0, lake.client().summary().getLong("fixes"));
            assertTrue(lake.process().isAlive());
        }
    }
}
