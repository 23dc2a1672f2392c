package datapunk.lake.acceptance.timeline;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Street labels and suggested names on the pages. */
class PlaceNamesPageIT extends BrowserTestCase {
    @Test
    void aStreetMapLabelsPlacesAndOffersVenues(@TempDir Path folder) throws IOException {
        load(TownLife.write(folder.resolve("life")));
        try (BrowserSession session = open(Screen.DESKTOP)) {
            assertThat(session.go("#/places").byTestId("street-labels")).containsText("With a street map");
            session.drop(TownLife.MAP);
            session.awaitText("added to the map");
            session.go("#/places")
                    .page
                    .getByTestId("place")
                    .getByText("Baker Street", new Locator.GetByTextOptions().setExact(true))
                    .click();
            session.button("Rename").click();
            assertThat(session.byTestId("name-suggestions")).containsText("<b>Chess club");
            session.checkPage("name-suggestions");
            session.byTestId("name-suggestions").getByText("Daily Bread").click();
            assertThat(session.page.locator("h1")).hasText("Daily Bread");
            session.awaitText("Bakery · Baker Street");
            session.button("Undo").click();
            assertThat(session.page.locator("h1")).hasText("Baker Street");
        }
    }
}
