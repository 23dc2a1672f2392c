package datapunk.lake.acceptance.search;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.PhotoLibrary;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searching for the photos and the visits of a trip to Lisbon. */
@Tag("slow")
class SearchPlacesPageIT extends BrowserTestCase {
    SearchPlacesPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        lake.load(PhotoLibrary.write(folder));
    }

    @Test
    void photosAreAGridAndTownsAreGermanOnAGermanPage() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.page.addInitScript("localStorage.setItem('lake-look', '{\"language\":\"de\"}')");
            // The damaged photo has no thumbnail, which the browser logs.
            session.expecting("Failed to load resource").page.navigate(lake.link());
            session.awaitIdle().go("#/search?find=Fotos+in+Lissabon");
            Locator photos = session.byTestId("photo-results").getByTestId("photo");
            assertThat(photos).hasCount(4);
            assertThat(session.byTestId("photo-results")).hasAttribute("aria-busy", "false");
            session.assertAccessible();
            photos.last().click();
            assertThat(session.byTestId("photo-number")).hasText("4 von 4");
            assertThat(session.byTestId("viewer").locator("h2")).hasText("tram.jpg");

            session.go("#/search?find=wann+war+ich+zuletzt+in+Lissabon")
                    .awaitText("Du warst zuletzt am 14. Mai 2021 in Lissabon.");
            session.byTestId("word-search").click();
            assertThat(session.byTestId("group-town")).containsText("Lissabon");
            assertThat(session.byTestId("group-trip")).containsText("Lissabon");
            assertThat(session.byTestId("group-place")).containsText("Lissabon, Portugal");

            session.go("#/search?find=tram+is:starred").awaitText("„is:starred“ ist kein Operator");
            assertThat(session.byTestId("photo-note")).containsText("Was auf den Bildern zu sehen ist, wird nicht");
            session.go("#/places/PT.Lisbon");
            assertThat(session.page.locator("h2 .town")).hasText("Lissabon");
        }
    }
}
