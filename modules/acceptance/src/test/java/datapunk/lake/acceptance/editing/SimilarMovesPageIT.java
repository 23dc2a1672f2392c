package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.EditClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a correction of a mode, the day page offers to change similar moves. */
class SimilarMovesPageIT extends BrowserTestCase {
    private List<String> listModes() {
        try (var client = lake.newClient()) {
            return new EditClient(client)
                    .all("moves").stream().map(move -> move.getString("mode")).toList();
        }
    }

    @Test
    void theChosenMovesAreChangedAndUndoneTogether(@TempDir Path folder) {
        load(Commutes.write(folder));
        try (BrowserSession session = open(Screen.PHONE)) {
            Locator moves =
                    session.go("#/day/" + Commutes.DATE).byTestId("story").locator("li.move > button");
            moves.first().click();
            session.page.getByText("Change travel mode").click();
            session.button("Tram").click();
            session.byTestId("do").click();
            session.awaitText("3 similar moves");
            assertThat(session.button("Change 3 moves")).isFocused();
            session.byTestId("similar-moves").locator("input").nth(1).uncheck();
            session.assertAccessible();
            session.screenshot("similar-moves-phone");
            session.button("Change 2 moves").click();
            session.awaitText("2 moves changed: Tram");
            assertThat(moves.last()).containsText("Tram");
            assertEquals(List.of("train", "train", "car", "train", "cycle", "car", "car"), listModes());

            session.page.keyboard().press("Control+z");
            assertThat(moves.last()).not().containsText("Tram");
            assertEquals(List.of("train", "car", "car", "car", "cycle", "car", "car"), listModes());
        }
    }
}
