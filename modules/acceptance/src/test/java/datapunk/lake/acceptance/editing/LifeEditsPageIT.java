package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Correcting trips and homes on the pages. */
class LifeEditsPageIT extends BrowserTestCase {
    @Test
    void tripsAndHomesAreCorrected(@TempDir Path folder) throws IOException {
        load(TravelLife.write(folder));
        try (BrowserSession session = open(Screen.DESKTOP)) {
            Locator dialog = session.page.locator("dialog[open]");
            session.go("#/trip/2021-05-09").button("Rename").click();
            dialog.getByLabel("Title").fill("<b>Opera");
            dialog.getByLabel("Title").press("Enter");
            assertThat(session.page.locator("h1")).hasText("<b>Opera");
            session.button("Merge").click();
            session.button("Save").click();
            assertThat(session.page.getByTestId("trip-day")).hasCount(8);
            session.button("Not a trip").click();
            session.awaitText("Trip dismissed");
            assertThat(session.page.getByTestId("trip")).hasCount(0);
            session.page.keyboard().press("Control+z");
            assertThat(session.byTestId("trip")).containsText("<b>Opera");

            session.button("Add trip").click();
            dialog.getByLabel("First day").fill("2021-05-14");
            dialog.getByLabel("Last day").fill("2021-05-15");
            session.button("Save").click();
            assertThat(session.page.getByTestId("trip")).hasCount(2);

            assertThat(session.go("#/settings/history").byTestId("home")).containsText("2021");
            session.page.getByLabel("Change: Lübeck").click();
            dialog.getByLabel("First day").fill("2002-03-01");
            session.checkPage("home-dialog");
            dialog.getByText("Save").click();
            assertThat(session.byTestId("home")).containsText("2002");
            session.page.getByLabel("Not a home: Lübeck").click();
            assertThat(session.page.getByTestId("home")).hasCount(0);
        }
    }
}
