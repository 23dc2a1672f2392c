package datapunk.lake.acceptance.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Chromium;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do with a life: the last of the eleven years of the sample. */
class PagesIT extends BrowserTestCase {
    private static final List<String> PAGES = List.of(
            "#/life",
            "#/day/2025-06-14",
            "#/map",
            "#/places",
            "#/trips",
            "#/trip/2025-05-09",
            "#/years/2025",
            "#/memories",
            "#/search?find=lisbon",
            "#/add",
            "#/settings",
            "#/settings/history",
            "#/settings/connections",
            "#/settings/data",
            "#/settings/account",
            "#/status",
            "#/sessions",
            "#/audit",
            "#/about");
    private static final String WIDER_THAN_THE_SCREEN =
            "() => Math.max(document.documentElement.scrollWidth, document.querySelector('main').scrollWidth) - innerWidth";
    private static final String WAYS =
            "() => lakeMap.queryRenderedFeatures().filter(f => f.source === '%s').length > 0";
    private static final String PLACE_IS_ABOVE_THE_SHEET = """
            () => {
              const place = lakeMap.queryRenderedFeatures({layers: ['disc']})
                .find(disc => location.hash.endsWith('/' + disc.properties.id))
              const visible = document.querySelector('[data-testid=sheet]').getBoundingClientRect().top
              return place && Math.abs(lakeMap.project(place.geometry.coordinates).y - visible / 2) < 30
            }
            """;
    static final Path STREETS = Path.of("../web/src/test/resources/datapunk/lake/web/streets/town-protomaps.pmtiles")
            .toAbsolutePath()
            .normalize();

    PagesIT() {
        super(With.SAMPLE);
    }

    @Test
    void aLifeIsExploredWithKeysAndTheMouse() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            everythingCanBeDoneWithKeys(session);
            pointingAtADayTellsItAndAClickOpensIt(session);
            aDraggedPeriodAndTheThemeOutlastAReload(session);
            playRunsThroughTheDays(session);
            whatIsTypedIntoTheBarIsFoundWithoutTheMouse(session);
            aPlaceIsRenamedOnItsDayAndThatIsTakenBack(session);
        }
    }

    private static void pointingAtADayTellsItAndAClickOpensIt(BrowserSession session) {
        BoundingBox ribbon = session.go("#/life").byTestId("ribbon").boundingBox();
        String told = session.byTestId("told").innerText();
        session.page.mouse().move(ribbon.x + ribbon.width / 2, ribbon.y + ribbon.height / 2);
        assertNotEquals(told, session.byTestId("told").innerText());
        assertTrue(session.byTestId("told").innerText().contains("2025"));
        session.page.mouse().down();
        session.page.mouse().up();
        session.awaitTrue("() => location.hash.startsWith('#/day/2025-')");
    }

    private static void aDraggedPeriodAndTheThemeOutlastAReload(BrowserSession session) {
        Locator root = session.go("#/life").page.locator("html");
        assertEquals("dark", root.getAttribute("data-theme"));
        session.page.keyboard().press("t");
        assertEquals("light", root.getAttribute("data-theme"));
        session.dragRibbon(0.3, 0.6);
        session.awaitText("Nights in this period");

        session.page.reload();
        session.awaitText("Nights in this period");
        assertEquals("light", root.getAttribute("data-theme"));
        session.byTestId("ribbon").press("Escape");
        session.awaitTrue("() => !location.hash.includes('from=')");
    }

    private static void playRunsThroughTheDays(BrowserSession session) {
        session.go("#/life").byTestId("play").click();
        session.page.evaluate("() => window.said = new Set()");
        session.awaitTrue("() => said.add(document.querySelector('[data-testid=told]').textContent).size > 5");
        session.button("Pause").click();
    }

    @Test
    void theMapFollowsEachPage() {
        try (BrowserSession session = openWithWebGl(Screen.DESKTOP)) {
            theMapZoomsToASelectedStayWhoseTimesCanBeTyped(session);
            aDayTellsItsStoryAndTheNextOneIsOneKeyAway(session);
            theMapShowsWaysOrTheDaysOnWhichOnePassed(session);
            aStreetMapThatIsDroppedIsOnTheMapUntilItIsRemoved(session);
            aPlaceShowsNoFlightsAndATripLabelsEachTownOnAPhone(session);
        }
    }

    private static void aDayTellsItsStoryAndTheNextOneIsOneKeyAway(BrowserSession session) {
        session.go("#/day/2025-06-14").byTestId("story").locator("li").nth(2).waitFor();
        session.awaitTrue(WAYS.formatted("ways"));
        session.page.keyboard().press("ArrowRight");
        session.awaitTrue("() => location.hash === '#/day/2025-06-15'");
    }

    @Test
    void daysAreReadOnAPhone() {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.page.addInitScript("localStorage.setItem('lake-look', '{\"hour12\":true}')");
            timesOfATwelveHourClockFitTheirColumn(session);
            theLastDayLeadsOnToTodayAndItsCalendarMovesByYears(session);
            SlowResponses.theOldDayIsNotShownUnderTheNewDate(session);
        }
    }

    private static void theLastDayLeadsOnToTodayAndItsCalendarMovesByYears(BrowserSession session) {
        session.go("#/day/2026-01-10").page.getByLabel("Next day").click();
        session.awaitTrue("() => location.hash === '#/day/2026-01-11'");
        session.page.locator("button[title='Choose a date']").click();
        session.page.getByLabel("Previous year").click();
        assertThat(session.page.locator(".calendar b")).hasText("January 2025");
        session.checkPage("day-calendar");
        session.page.getByLabel("Friday 3 January 2025").click();
        session.awaitTrue("() => location.hash === '#/day/2025-01-03'");
        session.page.locator("button[title='Choose a date']").click();
        session.page.locator(".calendar").getByText("Today").click();
        session.awaitTrue("() => location.hash === '#/day/2026-01-11'");
    }

    private static void timesOfATwelveHourClockFitTheirColumn(BrowserSession session) {

        session.go("#/day/2025-05-18")
                .byTestId("story")
                .getByText("12:00 am")
                .first()
                .waitFor();
        session.screenshot("day-twelve-hours");
        assertEquals(
                0,
                session.number("() => [...document.querySelectorAll('[data-testid=story] time')]"
                        + ".filter(time => time.scrollWidth > time.clientWidth).length"));
    }

    @Test
    void thePagesShowWhatTheSampleHas(@TempDir Path folder) throws IOException {
        load(Files.writeString(folder.resolve("2025-05-10 Ferry.txt"), "Two tickets"));
        try (BrowserSession session = open(Screen.DESKTOP)) {
            aDayOfTwoDevicesSaysWhichOneToldTheRun(session);
            theSampleFillsTheHealthPageAndARunHasItsOwn(session);
            settingsSayWhenSearchByMeaningIsDisabled(session);
            eachCountSaysWhatItCounts(session);
            aTripAYearAndADayCollectTheirDocumentsPeopleAndHealth(session);
            aYearIsSavedAsAPicture(session);
            theLicenceOfEveryLibraryCanBeRead(session);
            anyModeCanBeChosenAndChangesAreUndoneStepByStep(session);
        }
    }

    private static void aDayOfTwoDevicesSaysWhichOneToldTheRun(BrowserSession session) {
        session.go("#/day/2025-05-18")
                .byTestId("tellers")
                .getByText("New phone")
                .waitFor();
        session.byTestId("story").getByText("recorded by Watch").waitFor();
        session.byTestId("story").locator("button:has-text('Heart rate')").press("Enter");
        session.byTestId("entry-card").press("Escape");
        session.awaitTrue("() => document.activeElement.textContent.includes('Heart rate')");
        session.page.keyboard().press("ArrowRight");
        session.awaitTrue("() => document.querySelector('h1').dataset.day === '2025-05-19'");
        assertEquals(0, session.byTestId("tellers").count());
    }

    private static void aPlaceIsRenamedOnItsDayAndThatIsTakenBack(BrowserSession session) {
        Locator first = session.go("#/day/2025-06-14")
                .byTestId("story")
                .locator("li.stay strong")
                .first();
        String name = first.innerText();
        rename(session, first);
        session.button("Undo").click();
        session.byTestId("story").getByText(name).first().waitFor();

        rename(session, first);
        first.click();
        session.byTestId("back").click();
        session.byTestId("story").getByText(name).first().waitFor();

        // The story can change before the message appears whose action the keys run.
        session.page
                .locator(".toast:has-text('Correction undone') button:text('Undo')")
                .waitFor();
        session.page.keyboard().press("Control+z");
        session.byTestId("story").getByText("Where the cat lives").first().waitFor();
        session.awaitText("Correction restored");
        session.page.keyboard().press("Control+z");
        session.byTestId("story").getByText(name).first().waitFor();
    }

    private static void changeMode(BrowserSession session, Locator move, String mode) {
        move.click();
        session.page.getByRole(AriaRole.MENUITEM).getByText("mode").click();
        session.button(mode).click();
        session.byTestId("do").click();
        session.awaitText("Travel mode changed: " + mode);
    }

    private static void anyModeCanBeChosenAndChangesAreUndoneStepByStep(BrowserSession session) {
        Locator story = session.go("#/day/2025-06-14").byTestId("story");
        Locator moves = story.locator("li.move > button");
        List<String> before = moves.allInnerTexts();
        changeMode(session, moves.first(), "Cable car");
        changeMode(session, moves.last(), "Taxi");
        assertThat(moves.first()).containsText("Cable car");
        session.page.keyboard().press("Control+z");
        assertThat(story).not().containsText("Taxi");
        assertThat(session.page.getByText("Travel mode changed: Taxi")).hasCount(0);
        assertThat(moves.first()).containsText("Cable car");
        session.page.keyboard().press("Control+z");
        assertThat(story).not().containsText("Cable car");
        assertEquals(before, moves.allInnerTexts());
        session.page.keyboard().press("Control+z");
        session.awaitText("Nothing to undo");
    }

    private static void theMapZoomsToASelectedStayWhoseTimesCanBeTyped(BrowserSession session) {
        Locator stay = session.go("#/day/2025-06-14")
                .byTestId("story")
                .locator("li.stay strong")
                .nth(1);
        session.awaitTrue("() => window.lakeMap?.getZoom() < 15");
        stay.click();
        session.awaitTrue("() => lakeMap.getZoom() > 15");
        session.page.getByRole(AriaRole.MENUITEM).getByText("Edit times").click();
        Locator fields = session.byTestId("actions").locator("input[type=time]");
        LocalTime start = LocalTime.parse(fields.first().inputValue());
        fields.last().fill(start.minusMinutes(1).toString());
        session.awaitText("The end must be after the start.");
        assertThat(session.byTestId("do")).isDisabled();
        fields.last().fill(start.plusMinutes(11).toString());
        session.assertAccessible();
        session.byTestId("do").click();
        assertThat(session.byTestId("story")).containsText(start.plusMinutes(11).toString());
        session.awaitTrue("() => lakeMap.getZoom() < 15");
        session.page.keyboard().press("Control+z"); // The button may be gone before the map has zoomed out.
        session.awaitText("Correction undone");
    }

    private static void theSampleFillsTheHealthPageAndARunHasItsOwn(BrowserSession session) {
        assertThat(session.go("#/vitals").page.locator(".uplot")).hasCount(4);
        assertThat(session.byTestId("summary").getByText("the month before")).hasCount(4);
        session.byTestId("night").getByText("REM").waitFor();
        session.byTestId("workouts").locator("a").first().click();
        assertThat(session.page.getByTestId("curve")).hasCount(3);
        assertThat(session.byTestId("splits").locator("tbody tr").first()).containsText("/mi");
        assertThat(session.awaitIdle().byTestId("simple-map")).isVisible();
        session.assertAccessible();
    }

    private static void rename(BrowserSession session, Locator stay) {
        stay.click();
        session.page.getByRole(AriaRole.MENUITEM).first().click();
        session.byTestId("actions").locator("input").fill("Where the cat lives");
        session.byTestId("do").click();
        session.awaitText("Renamed to Where the cat lives");
        session.byTestId("story").getByText("Where the cat lives").first().waitFor();
    }

    private static void settingsSayWhenSearchByMeaningIsDisabled(BrowserSession session) {
        session.go("#/settings").awaitText("Search by meaning is turned off on this server");
        assertEquals(
                0, session.byTestId("search-meaning").getByRole(AriaRole.SWITCH).count());
    }

    private static void theMapShowsWaysOrTheDaysOnWhichOnePassed(BrowserSession session) {
        session.go("#/map@5.13,52.08,13");
        session.awaitTrue(WAYS.formatted("tiles"));
        session.byTestId("days").click();
        session.awaitText("Days you were here");
        session.awaitIdle();
        session.awaitTrue("() => lakeMap.queryRenderedFeatures({layers: ['days']}).length > 50");
    }

    private static void aPlaceShowsNoFlightsAndATripLabelsEachTownOnAPhone(BrowserSession session) {
        session.showOn(Screen.PHONE);
        session.go("#/trip/2025-05-09");
        session.awaitTrue("() => lakeMap.queryRenderedFeatures({layers: ['disc-name']}).length === 2");
        session.go("#/places").byTestId("place").click();
        session.awaitTrue("() => location.hash.startsWith('#/place/')");
        session.awaitIdle().awaitTrue("() => lakeMap.getStyle()?.sources.tiles?.tiles[0].includes('place=')");
        assertEquals(false, session.page.evaluate("() => !!lakeMap.getLayer('tile-plane')"));
        session.awaitTrue(PLACE_IS_ABOVE_THE_SHEET);
    }

    private static void eachCountSaysWhatItCounts(BrowserSession session) {
        session.go("#/life").awaitText("towns slept in");
        session.go("#/places").awaitText("towns visited");
        session.go("#/settings/data").awaitText("Location records");
    }

    private static void whatIsTypedIntoTheBarIsFoundWithoutTheMouse(BrowserSession session) {
        session.go("#/life").page.keyboard().press("/");
        session.page.keyboard().type("14 june 2025");
        session.byTestId("find").getByText("14 June 2025").waitFor();
        session.page.keyboard().press("ArrowDown");
        session.page.keyboard().press("Enter");
        session.awaitTrue("() => location.hash === '#/day/2025-06-14'");
    }

    private static void aTripAYearAndADayCollectTheirDocumentsPeopleAndHealth(BrowserSession session) {
        session.go("#/trip/2025-05-09")
                .byTestId("period-documents")
                .getByText("Ferry")
                .click();
        assertThat(session.byTestId("document-day")).hasAttribute("href", "#/day/2025-05-10");
        assertThat(session.byTestId("period-health")).containsText("Average of 10 nights");
        assertThat(session.go("#/years/2025").byTestId("period-health")).containsText("Running");
        assertThat(session.byTestId("period-films")).containsText("106 viewings");
        assertThat(session.byTestId("period-notes")).containsText("notes");
        assertThat(session.byTestId("period-people")).containsText("Noor Visser");
        session.go("#/day/2025-12-01")
                .byTestId("period-people")
                .getByText("Noor Visser")
                .click();
        assertThat(session.page.locator("h1")).hasText("Noor Visser");
    }

    private static void aYearIsSavedAsAPicture(BrowserSession session) throws IOException {
        session.go("#/years/2025");
        Download picture = session.page.waitForDownload(
                () -> session.button("Save as image").click());
        assertEquals("2025.png", picture.suggestedFilename());
        assertTrue(Files.size(picture.path()) > 50_000);
    }

    private static void aStreetMapThatIsDroppedIsOnTheMapUntilItIsRemoved(BrowserSession session) {
        session.drop(STREETS);
        session.awaitText("added to the map");
        session.go("#/settings").button("Remove: town-protomaps.pmtiles").click();
        session.awaitText(".pmtiles removed");
    }

    private static void theLicenceOfEveryLibraryCanBeRead(BrowserSession session) {
        session.go("#/about");
        Locator licences = session.byTestId("licences");
        licences.locator("summary").first().click();
        for (String library : List.of("vertx-core", "postgresql", "maplibre-gl")) {
            Locator summary = licences.locator("li summary")
                    .filter(new Locator.FilterOptions().setHasText(library))
                    .first();
            summary.click();
            String text = summary.locator("xpath=..").locator("pre").first().innerText();
            assertTrue(text.length() > 500, library);
        }
    }

    private static void everythingCanBeDoneWithKeys(BrowserSession session) {
        session.go("").page.keyboard().press("Tab");
        assertEquals("Skip to content", session.page.evaluate("() => document.activeElement.textContent"));
        session.page.keyboard().press("Enter");
        assertEquals("main", session.page.evaluate("() => document.activeElement.id"));
        session.page.keyboard().press("?");
        session.page.getByRole(AriaRole.DIALOG).waitFor();
        session.page.keyboard().press("Escape");
        session.byTestId("ribbon").focus();
        String told = session.byTestId("told").innerText();
        session.page.keyboard().press("ArrowLeft");
        assertNotEquals(told, session.byTestId("told").innerText());
        session.page.keyboard().press("Enter");
        session.awaitTrue("() => location.hash.startsWith('#/day/2025-')");
        session.page.keyboard().press("g");
        session.page.keyboard().press("a");
        session.awaitTrue("() => location.hash === '#/add'");
    }

    @Test
    void aMapSaysWhenItsTilesFailOrAreLate() {
        try (BrowserSession session =
                openWithWebGl(Screen.DESKTOP).expecting("500").expecting("503")) {
            SlowResponses.theErrorOfAMapEndsWithItsPage(session, lake.url());
            SlowResponses.aMapSaysThatItIsLoadingAndRetriesWhileTheServerIsBusy(session, lake.url());
        }
    }

    @Test
    void withoutWebGlASimpleMapShowsTheTowns() {
        try (Chromium simple = Chromium.withoutWebGl();
                BrowserSession session = simple.open(lake.url(), Screen.DESKTOP)) {
            session.go("").byTestId("simple-map").waitFor();
            session.awaitTrue(
                    "() => Number(document.querySelector('[data-testid=simple-map] canvas').dataset.discs) > 2");
            session.screenshot("simple-map");
            session.dispose();
        }
    }

    @Test
    void everyPageIsAccessibleOnEveryScreenAndInBothThemes() {
        assertAccessible(Screen.DESKTOP);
        assertAccessible(Screen.PHONE);
    }

    private void assertAccessible(Screen screen) {
        try (BrowserSession session = open(screen)) {
            for (String page : PAGES) {
                session.go(page).assertAccessible();
                assertEquals(0, session.number(WIDER_THAN_THE_SCREEN), page);
                assertEquals(
                        1,
                        session.page
                                .locator("[data-testid=sample-mark]:visible")
                                .count(),
                        page);
            }
            if (screen == Screen.PHONE) {
                BoundingBox tabs = session.page.locator("nav.tabs").boundingBox();
                assertEquals(screen.height(), tabs.y + tabs.height, 1);
            }
        }
    }
}
