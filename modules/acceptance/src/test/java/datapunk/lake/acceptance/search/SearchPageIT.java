package datapunk.lake.acceptance.search;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.SearchClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Search and API keys in a lake that has emails and a contact, but no location data. */
@Tag("integrity")
class SearchPageIT extends BrowserTestCase {
    private static final int NEWSLETTERS = 60;
    private static final String CONTACT = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Maren Holm
            NOTE:Keeps bees in Roskilde
            END:VCARD
            """;

    SearchPageIT() {
        super(With.TOKEN, With.SEARCH_BY_MEANING);
    }

    private static String email(String sender, String date, String subject, String body) {
        return """
                From sender@example.org Mon Jan  1 00:00:00 2018
                Message-ID: <%d@example.org>
                From: %s <sender@example.org>
                Date: %s +0100
                Subject: %s

                %s

                """.formatted(subject.hashCode(), sender, date, subject, body);
    }

    private String importFile(Path file, String text) throws IOException {
        return load(Files.writeString(file, text));
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        String emails = IntStream.range(0, NEWSLETTERS)
                        .mapToObj(i -> email("Club", "14 Jan 2019 08:%02d:00".formatted(i), "Newsletter " + i, "News"))
                        .collect(Collectors.joining())
                + email("Hotel", "14 Jan 2019 18:00:00", "Your booking confirmation", "Room <b>7</b>, Bel*Air, 2021")
                + email("Maren", "3 May 2020 12:00:00", "Spring?", "I have not made a booking yet.");
        load(
                Files.writeString(folder.resolve("mail.mbox"), emails),
                Files.writeString(folder.resolve("maren.vcf"), CONTACT));
        setMeaning(false);
    }

    private void setMeaning(boolean on) {
        try (LakeClient client = lake.newClient()) {
            new SearchClient(client).setMeaning(on);
        }
    }

    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator results(BrowserSession session) {
        return session.page.getByTestId("find");
    }

    @Test
    void recordsAreFoundFilteredAndOpened() {
        try (BrowserSession session = open(Screen.DESKTOP, "#/life")) {
            anEmailIsFoundWithTheKeyboardAndOpensOnItsDayOrItsOwnPage(session);
            filtersComeFromTheQueryTheYearsAndTheForm(session);
            aContactLinksToItsPageAndItsRecordOpensOnAPhone(session);
        }
    }

    private static void anEmailIsFoundWithTheKeyboardAndOpensOnItsDayOrItsOwnPage(BrowserSession session) {
        session.page.keyboard().press("/");
        session.page.keyboard().type("booking confirmation");
        assertThat(session.page.locator("h1")).hasText("2 results for booking confirmation");
        assertThat(results(session).locator("mark")).hasText(new String[] {"booking", "confirmation", "booking"});
        assertThat(results(session).first()).containsText("Room <b>7</b>");
        session.assertAccessible();
        session.page.keyboard().press("Enter");
        session.page.keyboard().press("ArrowDown");
        assertThat(session.page.locator("li.selected")).containsText("Your booking confirmation");
        assertTrue(session.hash().startsWith("#/search"), session::hash);

        session.byTestId("find-day").press("Enter");
        assertThat(session.byTestId("entry-card").locator("h2")).hasText("Your booking confirmation");
        assertThat(session.page.locator("li.open [data-testid=entry]")).isInViewport();
        assertTrue(session.hash().startsWith("#/day/2019-01-14?entry="), session::hash);

        session.page.goBack();
        assertThat(results(session)).hasCount(2);
        session.page.keyboard().press("ArrowDown");
        session.page.keyboard().press("Enter");
        session.awaitTrue("() => location.hash.startsWith('#/mail/')");

        session.go("#/search?find=Bel*Air");
        assertThat(session.page.locator("h1")).hasText("1 result for Bel*Air");
    }

    private static void filtersComeFromTheQueryTheYearsAndTheForm(BrowserSession session) {
        session.go("#/search?find=confirmation%202021");
        assertThat(session.page.locator("h1")).hasText("No results for confirmation 2021");
        session.awaitText("Search these words as text").click();
        assertThat(results(session)).hasCount(1);
        session.page.goBack();
        session.button("Remove filter Time 2021").click();
        assertThat(session.byTestId("search")).hasValue("confirmation");

        session.go("#/search?find=booking").button("2020: 1 day").click();
        assertThat(results(session)).hasCount(1);
        assertThat(results(session)).containsText("Spring?");
        session.button("Remove filter Time 2020").click();
        assertThat(results(session)).hasCount(2);

        session.button("Filters").click();
        session.byTestId("filter-form").getByLabel("Person").fill("Hotel");
        session.assertAccessible();
        session.button("Apply").click();
        assertThat(results(session)).hasCount(1);
        assertEquals("#/search?find=booking&person=Hotel", session.hash());

        session.go("#/search?find=newsletter&sort=oldest").button("Show more").click();
        assertThat(results(session)).hasCount(NEWSLETTERS);
        assertThat(results(session).last()).containsText("Newsletter 59");
        assertEquals(
                false,
                session.page.evaluate("document.documentElement.scrollHeight > innerHeight"),
                "only the results scroll, not the window too");
    }

    private static void aContactLinksToItsPageAndItsRecordOpensOnAPhone(BrowserSession session) {
        session.showOn(Screen.PHONE).go("#/search?find=maren");
        assertThat(results(session).first()).containsText("Maren Holm");
        assertThat(results(session).first()).containsText("No records");
        String link = session.byTestId("group-contact").getByTestId("find").getAttribute("href");
        assertTrue(link.startsWith("#/people/"), link);
        session.go("#/search?find=maren&record=" + link.substring("#/people/".length()));
        assertThat(session.byTestId("record")).containsText("Keeps bees in Roskilde");
        session.assertAccessible();
        session.page.goBack();
        assertThat(session.byTestId("record")).isHidden();
        assertThat(session.byTestId("group-message")).containsText("Spring?");
    }

    @Test
    void resultsSurviveAnErrorAndFollowAnImportAndItsUndo(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP, "#/search").expecting("500");
                LakeClient client = lake.newClient()) {
            session.page.route(
                    url -> url.contains("/api/search?"),
                    route -> route.fulfill(new Route.FulfillOptions().setStatus(500)));
            session.byTestId("search").fill("zeppelin");
            session.awaitText("Search failed");
            session.page.unrouteAll();
            session.button("Try again").click();
            session.awaitText("No results for");

            String id = importFile(folder.resolve("z.mbox"), email("Ada", "1 Jun 2018 12:00:00", "Zeppelin", "Up"));
            assertThat(results(session)).hasCount(1);
            client.undo(id);
            assertThat(results(session)).hasCount(0);
        }
    }

    @Test
    void settingsManageKeysAndMeaning() {
        try (BrowserSession session = open(Screen.DESKTOP, "#/settings")) {
            anApiKeyIsShownOnceAndWorksUntilItIsRevoked(session);
            meaningIsSwitchedOnInSettingsAndFindsSimilarRecords(session);
        } finally {
            setMeaning(false);
        }
    }

    private static void meaningIsSwitchedOnInSettingsAndFindsSimilarRecords(BrowserSession session) {
        session.go("#/search?find=place%20to%20sleep&mode=meaning");
        assertThat(session.byTestId("notices")).containsText("Search by meaning is turned off.");
        session.awaitText("Open settings").click();
        session.byTestId("search-meaning").getByRole(AriaRole.SWITCH).click();
        assertThat(session.byTestId("search-meaning")).containsText("62 records processed.");

        session.go("#/search?find=accommodation");
        assertThat(results(session).first()).containsText("Your booking confirmation");
        assertThat(results(session).first()).containsText("Similar meaning");
        session.page.getByLabel("More like this: Your booking confirmation").click();
        assertThat(results(session).first()).containsText("Spring?");
        assertThat(session.byTestId("results")).not().containsText("Your booking confirmation");
    }

    private void anApiKeyIsShownOnceAndWorksUntilItIsRevoked(BrowserSession session) {
        assertThat(session.byTestId("search-index")).containsText("up to date");
        Locator form = session.go("#/settings/connections").byTestId("api-keys");
        form.locator("summary").click();
        form.getByLabel("Name").fill("Assistant");
        form.getByText("Emails").click();
        session.button("Create key").click();
        String key = session.byTestId("new-key").locator("code").first().innerText();
        session.assertAccessible();
        assertEquals(200, searchWith(session, key));

        // The recorded use is moved to the browser's date.
        lake.database()
                .execute("update api_key set last_used = last_used + (timestamptz '%s' - now())"
                        .formatted(BrowserSession.FIXED_NOON));
        session.page.reload();
        assertThat(session.byTestId("api-key")).containsText("Assistant Emails");
        assertThat(session.byTestId("api-key")).containsText("Last used today");
        assertThat(session.page.getByText(key)).hasCount(0);
        session.button("Revoke: Assistant").click();
        session.page.locator("dialog[open] [data-testid=confirm]").click();
        assertThat(session.byTestId("api-key")).isHidden();
        assertEquals(401, searchWith(session, key));
    }

    private int searchWith(BrowserSession session, String key) {
        RequestOptions options = RequestOptions.create().setHeader("Authorization", "Bearer " + key);
        return session.page
                .request()
                .get(lake.url() + "/api/search?q=booking", options)
                .status();
    }
}
