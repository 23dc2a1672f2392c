package datapunk.lake.acceptance.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import java.util.ArrayList;
import java.util.List;

/** Steps that check what a page of the sample shows while responses are slow or fail. */
final class SlowResponses {
    private static final String TILES = "**/api/ways/**";
    private static final String MAP = "#/map@5.13,52.08,13";
    private static final String FAILED = "Part of the map could not be loaded.";
    private static final String NOT_LOADING = "() => !document.querySelector('[data-testid=map-loading]')";

    private SlowResponses() {}

    private static void refuse(BrowserSession session, int status) {
        session.page.unroute(TILES);
        session.page.route(TILES, route -> route.fulfill(new Route.FulfillOptions().setStatus(status)));
    }

    static void aMapSaysThatItIsLoadingAndRetriesWhileTheServerIsBusy(BrowserSession session, String lake) {
        refuse(session, 503);
        session.page.waitForResponse(TILES, () -> session.page.navigate(lake + "/" + MAP));
        session.byTestId("map-loading").waitFor();
        session.page.unroute(TILES);

        session.awaitTrue("() => lakeMap.queryRenderedFeatures().some(f => f.source === 'tiles')");
        session.awaitTrue(NOT_LOADING);
        assertEquals(0, session.page.getByText(FAILED).count());
    }

    static void theErrorOfAMapEndsWithItsPage(BrowserSession session, String lake) {
        refuse(session, 500);
        session.page.navigate(lake + "/" + MAP);
        session.awaitText(FAILED);

        session.go("#/years/2025").awaitText("Highlights");
        assertEquals(0, session.page.getByText(FAILED).count());
    }

    static void theOldDayIsNotShownUnderTheNewDate(BrowserSession session) {
        session.go("#/day/2025-06-14").byTestId("story").waitFor();
        List<Route> held = new ArrayList<>();
        session.page.route("**/api/diary?*from=2025-03-10*", held::add);

        session.page.evaluate("() => location.hash = '#/day/2025-03-10'");
        session.awaitText("10 March 2025");
        assertEquals("Loading day…", session.page.locator("h1").innerText());
        assertEquals(0, session.page.getByTestId("story").count());

        session.page.waitForCondition(() -> !held.isEmpty());
        assertEquals("", session.page.locator("html").getAttribute("data-drawn"));
        held.forEach(Route::resume);
        assertEquals(1, session.awaitIdle().page.getByTestId("story").count());
    }
}
