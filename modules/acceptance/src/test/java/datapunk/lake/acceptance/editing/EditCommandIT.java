package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.DayToEdit.DATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.DayToEdit;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lake edit} takes local times, and {@code lake day} shows the result. */
@Tag("slow")
class EditCommandIT {
    private static LakeProgram.CommandResult run(LakeProgram program, String words) {
        var result = program.run(words.replace("DATE", DATE).split(" ", -1));
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    @Test
    void aDayIsEditedInTheTerminal(@TempDir Path folder) {
        Path data = folder.resolve("data");
        try (var lake = LakeUnderTest.fresh(data);
                var program = new LakeProgram(data, lake.database().url())) {
            lake.load(DayToEdit.csv(folder.resolve("day.csv")));
            String exclusion =
                    run(program, "edit exclude DATE 18:00 20:00 --json").json().getString("id");
            run(program, "edit add-stay DATE 14:00 15:00 --at 51.45,12.4");
            run(program, "edit add-move DATE 16:00 17:00 --mode cycle --km 9");
            run(program, "edit note --day DATE Swim\nCold!");
            JsonObject modes =
                    run(program, "edit modes --off ferry,plane --json").json().getJsonObject("modes");
            assertEquals(List.of(false, true), List.of(modes.getBoolean("ferry"), modes.getBoolean("bus")));

            String day = run(program, "day DATE").out();
            for (String expected : List.of(
                    "14:00 – 15:00  Place",
                    "16:00 – 17:00    cycle, 9 km",
                    "6 points ignored. Too far",
                    "61 points ignored. Excluded by you.\n    18:00 – 19:00",
                    "Note on " + DATE + ":\n    Swim\n    Cold!")) {
                assertTrue(day.contains(expected), day);
            }

            var refused = program.run("edit", "add-move", DATE, "13:00", "13:10", "--mode", "walk", "--km", "9");
            assertEquals(1, refused.code());
            assertTrue(refused.err().contains("54 km/h, but the limit for walk is 15 km/h"), refused::err);
            run(program, "edit undo " + exclusion);
            assertEquals(5, run(program, "edit list").out().lines().count());
            assertEquals(1, new EditClient(lake.client).all("outliers").size());
        }
    }
}
