package datapunk.lake.acceptance.search;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.sample.PdfWriter;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The passages above the results, and their places in emails, documents, chats and notes. */
class QuotesPageIT extends BrowserTestCase {
    private static final String FILLER = "Nothing else is new.\n\n".repeat(60);
    private static final String MEMBERSHIP = "Your membership number is <b>550912</b>.";

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("club.eml"), formatEmail("Chess Club", "plain", FILLER + MEMBERSHIP));
        String html = "<p>Nothing else is new.</p>".repeat(60) + "<p>The warranty lasts <b>18 months</b>.</p>";
        Files.writeString(folder.resolve("shop.eml"), formatEmail("Cycle Shop", "html", html));
        Files.write(folder.resolve("ticket.pdf"), PdfWriter.write("Night train", "Your berth is in carriage 12."));
        Files.writeString(
                folder.resolve("WhatsApp Chat with Ada.txt"),
                "13/05/2021, 09:01 - Ada: The spare key is under the mat\n"
                        + "13/05/2021, 09:02 - Ada: Fine\n".repeat(60));
        Files.writeString(
                Files.createDirectories(folder.resolve("Takeout/Keep")).resolve("note.json"),
                """
                {"title":"Lists","textContent":"%sThe locker is number 77.","isTrashed":false,"isArchived":false,
                 "createdTimestampUsec":1690426307496000}""".formatted(FILLER.replace("\n", "\\n")));
        load(folder);
    }

    private static String formatEmail(String sender, String type, String body) {
        return "From: %s <%s@example.org>\nDate: 2 Apr 2019 09:00:00 +0000\nSubject: Welcome\nContent-Type: text/%s\n\n%s\n"
                .formatted(sender, type, type, body);
    }

    private static String toAddress(String question) {
        return "#/search?find="
                + URLEncoder.encode(question, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static void follow(BrowserSession session, String question) {
        session.go(toAddress(question)).byTestId("quote").first().locator("a").press("Enter");
    }

    private static void assertMarked(BrowserSession session, String passage) {
        assertThat(session.byTestId("passage")).hasText(passage);
        assertThat(session.byTestId("passage")).isInViewport();
    }

    @Test
    void passagesAreShownFollowedAndHidden() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            theResultsDoNotWaitForThePassages(session);
            eachPassageOpensItsPlaceInItsRecord(session.showOn(Screen.PHONE));
            aHiddenNoteIsNoLongerQuoted(session.showOn(Screen.DESKTOP));
        }
    }

    private static void theResultsDoNotWaitForThePassages(BrowserSession session) {
        session.go("#/search");
        List<Route> held = new ArrayList<>();
        session.page.route("**/api/search/quotes", held::add);
        session.page.evaluate("hash => location.hash = hash", toAddress("What is my chess club number?"));
        assertThat(session.byTestId("find").first()).containsText("Welcome");
        session.page.waitForCondition(() -> !held.isEmpty());
        assertThat(session.byTestId("quotes")).hasCount(0);
        held.forEach(Route::resume);
        session.page.unroute("**/api/search/quotes");
        assertThat(session.byTestId("quotes").locator("h2")).hasText("Passages");
        assertThat(session.byTestId("quote").first()).containsText(MEMBERSHIP);
        assertThat(session.byTestId("not-understood")).hasCount(0);
        session.checkPage("quotes");
    }

    private static void eachPassageOpensItsPlaceInItsRecord(BrowserSession session) {
        follow(session, "What is my membership number?");
        assertMarked(session, MEMBERSHIP);
        session.checkPage("quote-in-email");
        session.page.goBack();
        session.awaitIdle().checkPage("quotes-on-phone");

        follow(session, "How long is the warranty?");
        Locator marks = session.page.frameLocator("[data-testid=mail-html]").locator("mark");
        assertThat(marks).hasText(new String[] {"The warranty lasts", "18 months", "."});
        assertThat(marks.first()).isInViewport();

        follow(session, "Where is the spare key?");
        assertMarked(session, "The spare key is under the mat");
        session.screenshot("quote-in-chat");

        follow(session, "Which carriage has my berth?");
        assertMarked(session, "Your berth is in carriage 12.");
        assertThat(session.byTestId("document-page")).hasAttribute("aria-label", "Page 2");
        session.checkPage("quote-in-document");
        session.page.keyboard().press("Escape");
        assertThat(session.byTestId("document-viewer")).hasCount(0);
        assertEquals(toAddress("Which carriage has my berth?"), session.hash());
    }

    private static void aHiddenNoteIsNoLongerQuoted(BrowserSession session) {
        follow(session, "which locker is mine");
        assertMarked(session, "The locker is number 77.");
        assertThat(session.byTestId("quote")).hasCount(1);
        session.checkPage("quote-in-note");
        session.byTestId("hide-item").click();
        assertThat(session.byTestId("quotes")).hasCount(0);
    }
}
