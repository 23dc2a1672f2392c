package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Corrections and place names that were made on the timeline of an earlier algorithm still apply. The backup and its
 * corrections come from {@code tools/release/record-corrections.sh}. Times are UTC, in July 2024.
 */
@Tag("integrity")
@Tag("smoke")
class OldCorrectionsIT {
    private static final Path RECORDED = Path.of("src/test/resources/corrected");

    private EditClient lake;

    private List<JsonObject> at(String part, String time) {
        return lake.during(part, "2024-07-" + time + ":00Z", "2024-07-" + time + ":01Z");
    }

    private List<String> place(String time) {
        return at("stays", time).stream()
                .map(stay -> stay.getJsonObject("place").getString("name"))
                .toList();
    }

    private String stay(String time, String field) {
        return at("stays", time).getFirst().getString(field);
    }

    private String mode(String time) {
        return at("moves", time).getFirst().getString("mode");
    }

    @Test
    void everyKindOfCorrectionSurvivesTheNewDerivation(@TempDir Path folder) throws IOException {
        Path backup = folder.resolve("backup");
        try (Stream<Path> files = Files.walk(RECORDED)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(RECORDED.relativize(file).toString()));
            }
        }
        TestDatabase database = TestServers.database();
        try (var program = new LakeProgram(folder.resolve("data"), database.url())) {
            var restored = program.run("restore", backup.toString());
            assertEquals(0, restored.code(), restored::toString);
        }
        try (var running = LakeUnderTest.over(database, folder.resolve("data"))) {
            lake = new EditClient(running.client);
            Await.until(
                    "the timeline is derived again", () -> !lake.all("outliers").isEmpty());
            assertEquals(14, lake.all("corrections").size());
            assertEquals(
                    List.of("Flat", "Office", "Cafe"),
                    lake.all("places").stream().map(p -> p.getString("name")).toList());
            assertEquals(
                    300,
                    lake.all("corrections")
                            .getLast()
                            .getJsonObject("correction")
                            .getInteger("radius"));
            assertStays();

            assertEquals("bus", mode("01T07:25"));
            assertEquals("2024-07-01", lake.all("carried").getFirst().getString("from"));
        }
    }

    private void assertStays() {
        // The hidden stay in Beirut is now part of the morning at home, which must not be hidden in its place.
        assertEquals(List.of("Flat"), place("01T05:50"));
        assertEquals(List.of(), place("01T12:35"));
        assertEquals(List.of(), place("01T19:30"));
        assertEquals("2024-07-02T10:00:00Z", stay("02T09:00", "end"));
        assertEquals("2024-07-02T10:00:00Z", stay("02T11:00", "start"));
        assertEquals("2024-07-02T12:15:00Z", stay("02T12:35", "start"));
        assertEquals("2024-07-02T12:45:00Z", stay("02T12:35", "end"));
        assertEquals(List.of("Cafe"), place("02T12:35"));
        assertEquals(at("stays", "02T14:30"), at("stays", "02T20:00"));
        assertEquals(List.of("Office"), place("03T12:35"));
        assertEquals(List.of("Cafe"), place("04T09:30"));
    }
}
