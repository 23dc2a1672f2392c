package datapunk.lake.acceptance.search;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.PhotoLibrary;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searching for the photos and the visits of a trip to Lisbon. */
@Tag("slow")
class SearchPlacesPageIT extends BrowserTestCase {
    SearchPlacesPageIT() {
        super(With.TOKEN, With.SEARCH_BY_MEANING);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.writeString(PhotoLibrary.write(folder).resolve("Photos/yellow.jpg.json"), """
                {"title": "yellow.jpg", "description": "A cable car climbs the hill",
                 "photoTakenTime": {"timestamp": "1500000000"}}
                """);
        lake.load(folder);
    }

    @Test
    void aTripIsARemovableFilterAndGuessesAreLabelled() {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.expecting("Failed to load resource").page.navigate(lake.link());
            session.awaitIdle().go("#/search?find=%22invoice%22+from+the+Lisbon+trip");
            assertThat(session.byTestId("chip")).containsText(Pattern.compile("Trip Lisbon \\(.*May 2021\\)"));
            session.awaitText("Nothing from the days of that trip matches.");
            session.awaitText("Search these words as text");
            session.checkPage("search-trip");
            session.byTestId("chip").press("Enter");
            assertThat(session.page.locator("input[type=search]:visible")).hasValue("\"invoice\"");

            session.go("#/search?find=photos+of+a+funicular&mode=meaning");
            assertThat(session.byTestId("guess")).hasText("Guess");
            assertThat(session.byTestId("photo-note")).containsText("A guess has none of your words");
        }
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
