package datapunk.lake.acceptance.photos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.ImmichRequests;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The switch for Immich's smart search, and its row on the search page. */
class ImmichSearchPageIT extends BrowserTestCase {
    ImmichSearchPageIT() {
        super(With.TOKEN);
    }

    @Test
    void photosAreFoundInTheirOwnRowOnceTheSwitchIsOn() throws IOException {
        try (var immich = new FakeImmich();
                var client = lake.newClient();
                BrowserSession session = open(Screen.DESKTOP).expecting("Failed to load resource")) {
            for (int day = 1; day <= 7; day++) {
                immich.add("garden " + day + ".jpg", "2020-01-0" + day + "T12:00:00Z");
            }
            immich.subjects.put(immich.add("best.jpg", "2019-05-01T12:00:00Z").getString("id"), "<b>dog</b>");
            new ImmichRequests(client).connect(immich.url(), FakeImmich.KEY);
            session.page.navigate(lake.link());
            session.awaitIdle().go("#/search?find=garden");
            Locator row = session.byTestId("immich-row");
            assertThat(session.byTestId("results").locator("li")).hasCount(7);
            assertThat(row).hasCount(0);

            session.go("#/settings/connections").awaitText("Sends your search queries to this Immich server");
            session.byTestId("immich-search").press("Space");
            assertThat(session.byTestId("immich-search")).isChecked();

            immich.refuse("/api/search/smart");
            session.go("#/search?find=garden");
            assertThat(row).containsText("The search in Immich failed. The API key needs the permission asset.read.");
            assertThat(session.byTestId("results").locator("li")).hasCount(7);
            immich.restore("/api/search/smart");
            session.button("Try again").click();
            assertThat(row.locator("li")).hasCount(6);
            session.button("Show more photos").click();
            assertThat(row.locator("li")).hasCount(8);
            session.checkPage("search-immich");
            session.go("#/search?find=photos+of+%3Cb%3Edog%3C/b%3E+2019");
            assertThat(row).containsText("closest matches for “<b>dog</b>”");
            assertThat(session.page.locator("h1")).containsText("Photos for");
            row.locator("li button").press("Enter");
            assertThat(session.byTestId("viewer").locator("h2")).hasText("best.jpg");
            session.byTestId("hide-item").click();
            assertThat(row.locator("li")).hasCount(0);
        }
    }
}
