package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Request;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Await;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The warmer predicts the very requests that the real Day page makes. */
class WarmingPageIT extends BrowserTestCase {
    WarmingPageIT() {
        super(With.SAMPLE);
    }

    @Test
    void tilesStateTheirGenerationAndTheNextDayOfATripIsPredictedWithItsMap() {
        try (BrowserSession session = openWithCoarseWebGl(Screen.DESKTOP)) {
            var tiles = new ConcurrentLinkedQueue<Request>();
            session.go("#/status").page.onRequest(request -> {
                if (request.url().contains("/api/ways/")) {
                    tiles.add(request);
                }
            });

            assertNextDayIsPredicted(session);
            session.page.waitForRequest("**/api/ways/**", () -> session.go("#/map"));

            for (Request tile : tiles) {
                assertTrue(Long.parseLong(tile.headers().getOrDefault("lake-generation", "0")) > 0, tile::url);
            }
        }
    }

    private void assertNextDayIsPredicted(BrowserSession session) {
        session.go("#/day/2025-05-09");
        session.go("#/day/2025-05-10");
        Await.until(
                "the next day is prefetched",
                () -> explain(session, "/api/diary?from=2025-05-12&to=2025-05-13")
                        .contains("open page"));
        List<String> paths = new CopyOnWriteArrayList<>();
        session.page.onRequest(
                request -> paths.add(request.url().substring(request.url().indexOf('/', 8))));

        session.go("#/day/2025-05-11");
        session.page.waitForCondition(() -> paths.stream().anyMatch(path -> path.startsWith("/api/ways/")));

        List<String> queries = paths.stream()
                .filter(path -> path.matches("/api/(diary|entries|vitals/series|outliers)\\?.*"))
                .toList();
        assertEquals(
                4,
                queries.stream()
                        .map(path -> path.replaceFirst("\\?.*", ""))
                        .distinct()
                        .count(),
                paths::toString);
        queries.forEach(
                path -> assertTrue(explain(session, path).contains("open page"), () -> path + explain(session, path)));
        List<String> tiles =
                paths.stream().filter(path -> path.startsWith("/api/ways/")).toList();
        long predicted = tiles.stream()
                .filter(path -> explain(session, path).contains("open page"))
                .count();
        assertTrue(2 * predicted > tiles.size(), () -> predicted + " of " + tiles);
    }

    private String explain(BrowserSession session, String path) {
        String why = "/api/cache/why?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
        return session.page.request().get(lake.url() + why).text();
    }
}
