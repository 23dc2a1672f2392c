package datapunk.lake.acceptance.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The journeys that a person makes, on a phone with a light theme. */
@Tag("smoke")
class PhoneIT extends BrowserTestCase {
    PhoneIT() {
        super(With.SAMPLE_ON_OFFER);
    }

    @Test
    void aLifeIsBegunSearchedCorrectedAndKept() {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("").byTestId("empty").waitFor();
            session.button("Try sample data").click();
            session.awaitSample();
            findsADay(session);
            renamesAPlace(session);
            savesAYear(session);
            addsAStreetMap(session);
        }
    }

    private static void findsADay(BrowserSession session) {
        session.page.locator("nav.tabs").getByText("Search").click();
        session.page.getByRole(AriaRole.SEARCHBOX).last().fill("Portugal");
        session.byTestId("group-place").getByText("In Portugal").first().waitFor();
        session.page.getByRole(AriaRole.SEARCHBOX).last().fill("14 june 2025");
        session.byTestId("group-day").getByTestId("find").click();
        session.awaitTrue("() => location.hash === '#/day/2025-06-14'");
    }

    private static void renamesAPlace(BrowserSession session) {
        Locator story = session.awaitIdle().byTestId("story");
        Locator stay = story.locator("li.stay strong").first();
        String name = stay.innerText();
        stay.click();
        session.page.getByRole(AriaRole.MENUITEM).first().click();
        session.byTestId("actions").locator("input").fill("Where the cat lives");
        session.byTestId("do").click();
        story.getByText("Where the cat lives").first().waitFor();
        session.button("Undo").click();
        story.getByText(name).first().waitFor();
    }

    private static void savesAYear(BrowserSession session) {
        session.go("#/years/2025");
        Download picture = session.page.waitForDownload(
                () -> session.button("Save as image").click());
        assertEquals("2025.png", picture.suggestedFilename());
    }

    private static void addsAStreetMap(BrowserSession session) {
        session.go("#/settings").byTestId("street-files").setInputFiles(PagesIT.STREETS);
        session.awaitText("added to the map");
        session.button("Remove: town-protomaps.pmtiles").click();
        session.awaitText(".pmtiles removed");
    }
}
