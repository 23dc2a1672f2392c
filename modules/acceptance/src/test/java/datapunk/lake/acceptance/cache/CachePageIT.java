package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.Takeout;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache page of a lake with one walk, used by its owner. */
class CachePageIT extends BrowserTestCase {
    private static final String CACHE = "#/cache";
    private static final String MAP = "#/map@8.5,47.2,7";
    private static final String TILE = "/api/ways/0/0/0.mvt";
    private static final String WARMING = "() => document.querySelector('[data-testid=warmer-status]').textContent";
    private static final String ALL_OF_IT = """
            () => {
              const page = document.querySelector('.page')
              page.scrollTop = 0
              return innerHeight - page.clientHeight + page.scrollHeight
            }
            """;
    private static final String TOO_WIDE =
            "() => (page => page.scrollWidth - page.clientWidth)(document.querySelector('.page'))";
    private static final String SCROLLED = "() => document.querySelector('.page').scrollTop";

    CachePageIT() {
        super(With.CURRENT_DATE);
    }

    @BeforeAll
    void fill(@TempDir Path folder) {
        load(Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 200)));
    }

    @Test
    void thePageShowsWhatTheMapLoadedAndFitsEveryScreen() {
        openMap();
        try (BrowserSession session = open(Screen.DESKTOP)) {
            assertSecondVisitIsServedFromMemory(session.go(MAP));
            assertAccessibleOnEveryScreen(session);
        }
    }

    private static void assertSecondVisitIsServedFromMemory(BrowserSession session) {
        session.go(CACHE + "?why=%2Fapi%2Fsummary");
        Locator tiles = session.byTestId("region-tiles");
        assertEquals("Cache", session.page.locator("h1").innerText());
        assertFalse(session.byTestId("verdict").innerText().isBlank());
        assertNotEquals("–", tiles.getByTestId("hit-ratio").innerText());
        String origins = tiles.getByLabel("Served from").getAttribute("aria-label");
        assertTrue(origins.matches(".*memory [1-9].*database [1-9].*"), origins);
        session.byTestId("node").getByText("Process").waitFor();
    }

    private static void assertAccessibleOnEveryScreen(BrowserSession session) {
        session.byTestId("why-sentence").waitFor();
        session.byTestId("region-tiles").locator("summary").click();
        for (Screen screen : List.of(Screen.DESKTOP, Screen.DESKTOP.light(), Screen.PHONE, Screen.PHONE.dark())) {
            session.showOn(screen).assertAccessible();
            assertEquals(0, session.number(TOO_WIDE));
            session.page.setViewportSize(screen.width(), session.number(ALL_OF_IT));
            session.screenshot(
                    "cache-" + screen.width() + "-" + screen.scheme().name().toLowerCase(Locale.ROOT));
        }
    }

    /** Opens the map in a browser with an empty cache. */
    private void openMap() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go(MAP);
        }
    }

    @Test
    void settingsAndWarmingChangeWhileItRunsAndAnInvalidValueIsReportedAtItsField() {
        try (BrowserSession session = open(Screen.DESKTOP).expecting("status of 422")) {
            Locator queries = session.go(CACHE).byTestId("region-queries");
            queries.getByTestId("policy").selectOption("sieve");
            queries.getByTestId("bytes").fill("24");
            queries.getByTestId("bytes").press("Enter");
            queries.getByText("of 24 MiB").waitFor();
            session.byTestId("warmer-switch").click();
            session.awaitTrue(WARMING + " === 'off'");

            session.page.reload();
            assertEquals("off", session.awaitIdle().byTestId("warmer-status").innerText());
            session.byTestId("warmer-switch").click();
            session.awaitTrue(WARMING + " !== 'off'");
            assertEquals("sieve", queries.getByTestId("policy").inputValue());
            queries.getByTestId("bytes").fill("9999999");
            queries.getByTestId("bytes").press("Enter");
            Locator wrong = queries.locator(".wrong:not(:empty)");
            wrong.waitFor();
            assertTrue(wrong.innerText().endsWith("."), wrong::innerText);
            assertEquals("9999999", queries.getByTestId("bytes").inputValue());
            queries.getByTestId("bytes").press("Escape");
            assertEquals("24", queries.getByTestId("bytes").inputValue());
        }
    }

    @Test
    @Tag("slow")
    void anAnswerShowsItsHistoryAndTheAddressKeepsTheQuestion() {
        openMap();
        try (BrowserSession session = open(Screen.DESKTOP).expecting("status of 4")) {
            session.go(CACHE).byTestId("why-path").fill(lake.url() + TILE);
            session.byTestId("why-ask").click();
            session.byTestId("why-sentence").waitFor();
            session.page.reload();
            String said = session.awaitIdle().byTestId("why-sentence").innerText();
            assertFalse(said.isBlank());
            assertEquals(TILE, session.byTestId("why-path").inputValue());
            session.byTestId("why-path").fill("/api/nonsense");
            session.page.keyboard().press("Enter");
            session.byTestId("why").locator(".wrong:not(:empty)").waitFor();
        }
    }

    @Test
    void staleAnswersAreMarkedAndNewFiguresDoNotScrollThePage() {
        try (BrowserSession session = open(Screen.PHONE)) {
            assertStaleAnswersAreMarked(session);
            assertNewFiguresDoNotScroll(session);
        }
    }

    private static void assertNewFiguresDoNotScroll(BrowserSession session) {
        session.go(CACHE).byTestId("region-tiles").locator("summary").click();
        session.page.evaluate("() => document.querySelector('.page').scrollTop = 700");
        double before = session.byTestId("region-tiles").locator("details").boundingBox().y;
        for (int i = 0; i < 2; i++) {
            session.page.waitForResponse("**/api/cache", () -> {});
        }
        // Not scrollTop: when a line above wraps differently, the browser adjusts it to keep the view still.
        assertEquals(before, session.byTestId("region-tiles").locator("details").boundingBox().y, 1);
        assertTrue(session.number(SCROLLED) > 0);
        assertTrue((boolean) session.byTestId("region-tiles").locator("details").evaluate("d => d.open"));
    }

    private static void assertStaleAnswersAreMarked(BrowserSession session) {
        session.page.route("**/api/**", CachePageIT::asIfTheDatabaseWereAway);
        session.go("#/status").byTestId("away").waitFor();
        session.assertAccessible();
        session.page.unroute("**/api/**");
        session.awaitTrue("() => !document.querySelector('[data-testid=away]')");
    }

    /** Must be applied to every route, because any unmarked response tells the page that the database is back. */
    private static void asIfTheDatabaseWereAway(Route route) {
        var answer = route.fetch();
        var headers = new HashMap<>(answer.headers());
        headers.put("lake-stale-since", "2026-01-02T12:03:00Z");
        route.fulfill(new Route.FulfillOptions().setResponse(answer).setHeaders(headers));
    }
}
