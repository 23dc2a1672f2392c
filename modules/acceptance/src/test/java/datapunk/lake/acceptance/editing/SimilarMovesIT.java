package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.TimelineLists;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A corrected mode is applied to similar moves, and undone as one edit. */
class SimilarMovesIT {
    private static final String START = "2024-07-15T07:00:00Z";
    private static final String END = "2024-07-15T07:20:00Z";

    @Test
    void onlyUncorrectedMovesWithTheSameModeEndsAndSpeedAreChanged(@TempDir Path folder) {
        Path data = folder.resolve("data");
        try (var lake = LakeUnderTest.fresh(data);
                var program = new LakeProgram(data, lake.database().url())) {
            lake.load(Commutes.write(folder));
            var edits = new EditClient(lake.client);
            var timeline = new TimelineLists(lake);
            JsonObject similar = edits.listSimilarMoves(START, END, 2);
            assertEquals(3, similar.getInteger("total"));
            assertEquals(
                    List.of("2024-07-15T15:00:00Z", "2024-07-16T07:00:00Z"),
                    EditClient.objects(similar.getJsonArray("moves"))
                            .map(move -> move.getString("start"))
                            .toList());
            assertEquals(
                    0, edits.listSimilarMoves("2020-01-01", "2020-01-02", 2).getInteger("total"));
            assertRefused("different modes", () -> edits.listSimilarMoves(START, "2025-01-01", 2));
            assertRefused("from is required", () -> edits.all("moves/similar"));

            String confirmed =
                    edits.add(JsonObject.of("kind", "set-mode", "at", "2024-07-16T07:10:00Z", "mode", "car"));
            assertEquals(2, edits.listSimilarMoves(START, END, 2).getInteger("total"));
            var changed = program.run(
                    "edit", "set-mode", Commutes.DATE, "09:00", "09:05", "--mode", "bus", "--similar", "--json");
            assertEquals(
                    List.of("bus", "bus", "car", "bus", "cycle", "car", "car"), timeline.modes(), changed::toString);

            String id = changed.json().getJsonArray("ids").getString(0);
            assertEquals(0, program.run("edit", "undo", "--batch", id).code());
            assertEquals(List.of("car", "car", "car", "car", "cycle", "car", "car"), timeline.modes());
            assertEquals(
                    List.of(confirmed),
                    edits.all("corrections").stream()
                            .map(made -> made.getString("id"))
                            .toList());
            assertRefused("Correction not found", () -> edits.undoBatch(id));
        }
    }

    private static void assertRefused(String reason, Runnable request) {
        String message = String.valueOf(
                assertThrows(RuntimeException.class, request::run).getMessage());
        assertTrue(message.contains(reason), message);
    }
}
