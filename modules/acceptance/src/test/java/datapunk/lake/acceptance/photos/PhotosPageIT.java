package datapunk.lake.acceptance.photos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.PhotoLibrary;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gallery, the viewer, and photos on the other pages. */
@Tag("smoke")
class PhotosPageIT extends BrowserTestCase {
    private Path library;

    PhotosPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        library = PhotoLibrary.write(folder);
        lake.load(library);
    }

    /** The damaged photo has no thumbnail, which the browser logs. */
    private BrowserSession open(Screen screen, String hash) {
        return signIn(open(screen), hash);
    }

    private BrowserSession signIn(BrowserSession session, String hash) {
        session.expecting("Failed to load resource").page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator tile(BrowserSession session, String name) {
        return session.page
                .locator("[data-testid=photo]:has-text('" + name + "')")
                .first();
    }

    private static void assertViewing(BrowserSession session, String name, String number) {
        assertThat(session.byTestId("viewer").locator("h2")).hasText(name);
        assertThat(session.byTestId("photo-number")).hasText(number);
    }

    @Test
    void theGalleryOpensTheViewerWithTheKeyboard() throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP, "#/photos")) {
            assertThat(session.byTestId("photo-total")).hasText(PhotoLibrary.TOTAL + " photos");
            assertThat(tile(session, "tram.jpg").locator("img")).isVisible();
            assertThat(tile(session, "broken.jpg")).containsText("The file is damaged.");
            assertThat(tile(session, "old399.jpg")).containsText("Only the metadata was imported");
            assertTrue(session.page.getByTestId("photo").count() < 150, "only the rows near the screen exist");
            session.assertAccessible();

            tile(session, "tram.jpg").press("ArrowLeft");
            assertThat(tile(session, "dinner.jpg")).isFocused();
            session.page.keyboard().press("Enter");
            assertViewing(session, "dinner.jpg", "3 of " + PhotoLibrary.TOTAL);
            assertThat(session.byTestId("photo-caption")).containsText("11 May 2021, 20:00");
            assertThat(session.byTestId("photo-caption")).containsText("Lisbon");
            assertThat(session.byTestId("inferred")).isVisible();
            assertThat(session.page.locator("[data-testid=large-photo][alt^=dinner]"))
                    .isInViewport();
            session.assertAccessible();

            session.page.keyboard().press("ArrowRight");
            assertViewing(session, "tram.jpg", "4 of " + PhotoLibrary.TOTAL);
            assertThat(session.byTestId("inferred")).isHidden();
            Download download = session.page.waitForDownload(
                    () -> session.byTestId("download").click());
            assertEquals(-1, Files.mismatch(library.resolve("Photos/tram.jpg"), download.path()));

            session.page.goBack();
            assertThat(session.byTestId("viewer")).isHidden();
            assertThat(tile(session, "tram.jpg")).isFocused();
            session.byTestId("scrubber").press("End");
            assertThat(tile(session, "scan.jpg")).isInViewport();
            assertThat(tile(session, "old0.jpg")).isVisible();
        }
    }

    @Test
    void aDayShowsItsPhotosOnAPhoneAndAVideoSeeks() {
        try (BrowserSession session = open(Screen.PHONE, "#/day/2021-05-11")) {
            assertThat(session.byTestId("story").getByTestId("photo")).hasCount(3);
            assertThat(session.byTestId("photo-marker").locator("> :last-child"))
                    .hasText("3");
            session.assertAccessible();
            tile(session, "dinner.jpg").click();
            assertViewing(session, "dinner.jpg", "2 of 3");

            session.page.mouse().move(350, 400);
            session.page.mouse().down();
            for (int x = 330; x > 20; x -= 30) {
                session.page.mouse().move(x, 400);
                session.page.evaluate("() => new Promise(requestAnimationFrame)");
            }
            session.page.mouse().up();
            assertViewing(session, "waves.mp4", "3 of 3");

            session.page.reload();
            assertViewing(session, "waves.mp4", "3 of 3");
            session.awaitTrue("() => document.querySelector('video')?.seekable.length");
            assertEquals(
                    25,
                    session.number("() => new Promise(done => { const v = document.querySelector('video'); v.pause();"
                            + " v.onseeked = () => done(v.currentTime); v.currentTime = 25 })"));
            session.assertAccessible();
            session.page.keyboard().press("ArrowLeft");
            assertViewing(session, "dinner.jpg", "2 of 3");
            session.page.keyboard().press("Escape");
            assertThat(session.byTestId("viewer")).isHidden();
            assertEquals("#/day/2021-05-11", session.hash());
        }
    }

    @Test
    @Tag("slow")
    void tripsPlacesYearsTheMapAndSearchShowPhotos() {
        for (Screen screen : List.of(Screen.DESKTOP, Screen.PHONE)) {
            try (BrowserSession session = signIn(openWithWebGl(screen), "#/trip/2021-05-10")) {
                assertThat(session.byTestId("photo-marker").locator("> :last-child"))
                        .hasText("4");
                session.assertAccessible();
                tile(session, "dinner.jpg").click();
                assertViewing(session, "dinner.jpg", "2 of 4");

                session.byTestId("photo-caption").locator("a").click();
                assertThat(session.byTestId("photo-section").getByTestId("photo"))
                        .hasCount(4);
                session.awaitIdle().assertAccessible();
                session.awaitText("Show all 4").click();
                assertThat(session.byTestId("photo-total")).hasText("4 photos");
                session.assertAccessible();

                session.go("#/years/2021");
                assertThat(session.byTestId("photo-section").getByTestId("photo"))
                        .hasCount(4);
                session.assertAccessible();

                session.go("#/map@-9.14,38.71,9").byTestId("photo-layer").click();
                session.byTestId("photo-marker").click();
                assertViewing(session, "broken.jpg", "4 of 4");
                assertThat(session.byTestId("photo-problem")).containsText("The file is damaged.");

                session.go("#/search?find=tram");
                assertThat(session.byTestId("photo-results")).hasAttribute("aria-busy", "false");
                tile(session, "tram.jpg").click();
                assertViewing(session, "tram.jpg", "1 of 1");
                session.awaitText("Open this day").click();
                assertEquals("#/day/2021-05-11", session.hash());
            }
        }
    }

    @Test
    @Tag("slow")
    void theGalleryExplainsACopyWithoutRoomAnEmptyFilterAndAnUnknownPhoto() {
        try (BrowserSession session = open(Screen.PHONE, "#/life")) {
            var isRetried = new AtomicBoolean();
            session.page.route("**/api/media/copy", route -> {
                isRetried.set(true);
                route.fulfill(new Route.FulfillOptions().setStatus(204));
            });
            session.page.route(
                    "**/api/media/status",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setBody("""
                    {"copy": {"files": 1200, "bytes": 5000000000, "freeBytes": 90000000000, "state": "%s"}}
                    """.formatted(isRetried.get() ? "running" : "no-space"))));
            session.go("#/photos?from=2000-01-01&to=2001-01-01");
            assertThat(session.byTestId("no-photos")).hasText("No photos match these filters.");
            assertThat(session.byTestId("copy-notice")).containsText("1,200 files");
            session.assertAccessible();
            session.button("Try again").click();
            assertThat(session.byTestId("media-progress")).containsText("Copying from archives");

            session.go("#/photos?photo=" + "A".repeat(32));
            assertThat(session.byTestId("viewer")).containsText("Photo not found.");
            session.button("Close").click();
            assertThat(session.byTestId("viewer")).isHidden();
        }
    }
}
