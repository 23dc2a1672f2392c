package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.DayToEdit;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.EditClient;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user edits a day: points, missing entries, notes and travel modes. */
class EditingPageIT extends BrowserTestCase {
    private static final String DAY = "#/day/" + DayToEdit.DATE;

    @BeforeAll
    void importTheDay(@TempDir Path folder) {
        load(DayToEdit.csv(folder.resolve("day.csv")));
    }

    @AfterEach
    void undoAll() {
        try (var client = lake.newClient()) {
            var edits = new EditClient(client);
            edits.all("corrections").forEach(correction -> edits.undo(correction.getString("id")));
        }
    }

    @Test
    void pointsAreSelectedExcludedAndRestored() {
        try (BrowserSession session = openWithCoarseWebGl(Screen.DESKTOP.light())) {
            session.go(DAY).awaitText("6 points ignored. Too far from the neighbouring points");
            session.awaitTrue("() => window.lakeMap?.getZoom() > 9");
            session.screenshot("edit-day");
            session.button("Review").click();
            session.byTestId("points-from").fill("18:00");
            session.byTestId("points-to").fill("19:00");
            session.page.keyboard().press("Enter");
            session.awaitText("61 of 482 points selected");
            session.assertAccessible();
            session.screenshot("edit-points");
            session.byTestId("exclude").click();
            session.awaitText("Excluded by you.");

            session.page.getByText("Select box").click();
            BoundingBox map = session.byTestId("edit-layer").boundingBox();
            session.page.mouse().move(map.x + 200, map.y + 100);
            session.page.mouse().down();
            session.page.mouse().move(map.x + map.width - 200, map.y + map.height - 100);
            session.page.mouse().up();
            session.awaitText("121 of 482 points selected");
            session.button("Restore 61 points").click();
            session.awaitText("61 points restored");
            session.page.keyboard().press("Control+z");
            session.awaitText("Excluded by you.");

            session.page.getByText("Move map").click();
            session.button("Show on map").click();
            session.awaitTrue("() => window.lakeMap.getCenter().lat < -12");
            session.button("Clear").click();
            session.awaitIdle().page.mouse().click(map.x + map.width / 2 - 20, map.y + map.height / 2 + 4);
            session.awaitTrue("() => /^[1-6] of/.test(document.querySelector('[data-testid=selection]').innerText)");
            session.page.keyboard().press("Escape");
            session.awaitText("61 points ignored. Excluded by you.");
            session.awaitTrue("() => document.activeElement.dataset.testid === 'edit-points'");
        }
    }

    @Test
    @Tag("slow")
    void aGapIsFilledOnAPhoneAndAnEmptyDayGetsAStay() {
        try (BrowserSession session = open(Screen.PHONE).expecting("400")) {
            session.go(DAY).byTestId("story").locator("li.gap > button").nth(1).click();
            session.page.getByLabel("Record type").getByText("Move").click();
            session.byTestId("add-start").fill(DayToEdit.DATE + "T16:40");
            session.byTestId("do").click();
            session.awaitText("the limit for walk is 15 km/h");
            session.assertAccessible();
            session.screenshot("edit-add-move-phone");
            session.byTestId("add-mode").selectOption("bus");
            session.byTestId("do").click();
            session.byTestId("story").getByText("Bus, 6.5 mi").waitFor();

            session.go("#/day/2024-07-20").byTestId("add-entry").click();
            session.byTestId("do").click();
            session.awaitText("Choose a place from the list or on the map.");
            session.byTestId("edit-panel").locator(".menu button").first().click();
            session.screenshot("edit-add-stay-phone");
            session.byTestId("do").click();
            Locator stay = session.byTestId("story").locator("li.stay");
            assertTrue(stay.innerText().contains("12:00"), stay::innerText);
        }
    }

    @Test
    void notesStayTextAndModesAreTurnedOff() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            String text = "<b>Swim</b> *at* five\nCold!";
            session.go(DAY).byTestId("add-note").click();
            session.page.getByLabel("Note").fill(text);
            session.page.keyboard().press("Control+Enter");
            assertEquals(text, session.byTestId("note").innerText());
            session.button("Delete note").click();
            session.awaitText("Note deleted");
            session.page.keyboard().press("Control+z");
            assertEquals(text, session.byTestId("note").innerText());
            session.screenshot("edit-note");

            session.byTestId("story").locator("li.stay strong").first().click();
            session.byTestId("actions").locator("a").click();
            session.awaitText("Rename");
            session.byTestId("add-note").click();
            session.page.getByLabel("Note").fill("Key under the mat");
            session.button("Save").click();
            assertEquals("Key under the mat", session.byTestId("note").innerText());
            session.screenshot("edit-note-place");

            session.go("#/settings/history").byTestId("mode-car").click();
            session.awaitText("Travel mode turned off: Car");
            session.assertAccessible();
            session.screenshot("edit-modes");
            session.go(DAY).byTestId("story").waitFor();
            assertEquals(0, session.byTestId("story").locator("li.car").count());
        }
    }
}
