package datapunk.lake.acceptance.answers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Direct answers in search, and the lists that other pages take from them. */
class AnswersPageIT extends BrowserTestCase {
    private static final String EMAIL = """
            From %1$s@example.org Mon Apr 01 10:00:00 2019
            From: Maren %1$s <%1$s@example.org>
            To: robin@example.org
            Date: %2$d Apr 2019 10:00:00 +0000
            Message-ID: <%2$d@example.org>
            Subject: Honey

            It is ready.

            """;
    private static final String CONTACT = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Maren %1$s
            EMAIL:%1$s@example.org
            END:VCARD
            """;
    private static final String VIEWINGS = """
            Title,Date
            "Dark: Season 1: Secrets","4/13/19"
            "Dark: Season 1: Lies","4/14/19"
            "<b>Arrival</b>","4/15/19"
            """;

    /** Twelve days between two places in Leipzig, and then three days in Prague. */
    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        var points = new StringBuilder("time,latitude,longitude\n");
        for (int i = 0; i < 15 * 72 - 12; i++) {
            String inLeipzig = i % 72 > 24 && i % 72 < 48 ? "51.32,12.39" : "51.34,12.37";
            if (i < 12 * 72 - 12 || i >= 12 * 72) {
                Instant time = Instant.parse("2019-04-01T00:00:00Z").plus(Duration.ofMinutes(20L * i));
                points.append("%s,%s\n".formatted(time, i < 12 * 72 ? inLeipzig : "50.08,14.43"));
            }
        }
        Files.writeString(folder.resolve("points.csv"), points);
        Files.writeString(folder.resolve("mail.mbox"), EMAIL.formatted("Holm", 2) + EMAIL.formatted("Voss", 5));
        Files.writeString(folder.resolve("contacts.vcf"), CONTACT.formatted("Holm") + CONTACT.formatted("Voss"));
        Files.writeString(folder.resolve("NetflixViewingHistory.csv"), VIEWINGS);
        load(folder);
    }

    @Test
    void searchAnswersCorrectsAndOffersChoicesOnAPhone() {
        BrowserSession session = open(Screen.PHONE);
        askAndChooseACandidate(session);
        askWithMistakes(session);
        chooseAnAnchor(session);
        awaitLateAnswer(session);
    }

    @Test
    void comparisonsAndListsAreShownAndFailuresExplained() throws IOException {
        BrowserSession session = open(Screen.DESKTOP);
        compareSidesAndNameTitles(session);
        listDaysPerCountryAndVisits(session);
        awaitLateQuestionAndSeeFailures(session.showOn(Screen.PHONE).expecting("500"));
    }

    private static void askAndChooseACandidate(BrowserSession session) {
        session.go("#/search");
        Locator field = session.page.locator("input[type=search]:visible");
        Locator sentence = session.page.getByTestId("answer-sentence");
        assertThat(session.byTestId("suggested-questions")).isVisible();
        field.fill("where was I on 3 April 2019");
        field.press("Enter");
        assertThat(sentence).hasText("On 3 April 2019, you were in Leipzig.");
        assertThat(field).not().isFocused();
        Locator results = session.page.getByTestId("results");
        assertThat(results).hasCount(0);
        assertThat(session.page.getByTestId("chip")).hasCount(0);
        session.checkPage("answer");
        assertThat(session.byTestId("word-search")).hasText(Pattern.compile("\\d+ results? for these words"));
        session.byTestId("word-search").press("Enter");
        assertThat(results.locator("a").first()).hasAttribute("href", "#/day/2019-04-03");

        field.fill("last email from Maren");
        session.byTestId("answer").getByText("Maren Voss").press("Enter");
        assertThat(sentence).hasText("Your last email from Maren Voss was on 5 April 2019.");
        assertThat(session.byTestId("evidence").locator("a")).hasText("Maren Voss Email · Honey 5 Apr 2019");
        assertThat(results).hasCount(0);
        field.fill("how many steps in 2019");
        assertThat(sentence).containsText("There is no data");
        assertThat(results).hasCount(1);
    }

    private static void awaitLateAnswer(BrowserSession session) {
        session.go("#/search").page.route("**/api/search?*", route -> {
            var body = new JsonObject(route.fetch().text());
            JsonObject question = JsonObject.of("operation", "count", "subject", "countries");
            body.put("unanswered", JsonObject.of("reason", "late", "interpretation", question))
                    .remove("answer");
            route.fulfill(new Route.FulfillOptions().setBody(body.encode()));
        });
        session.page.locator("input[type=search]:visible").fill("how many countries");
        assertThat(session.page.getByTestId("answer-sentence")).hasText("You visited 2 countries.");
    }

    private static void awaitLateQuestionAndSeeFailures(BrowserSession session) {
        session.go("#/search");
        Locator field = session.page.locator("input[type=search]:visible");
        session.page.route("**/api/search?*", route -> {
            var body = new JsonObject(route.fetch().text());
            String url = route.request().url();
            if (url.contains("spend") || !url.contains("wait=true")) {
                String code = url.contains("spend") ? "result-too-large" : "late";
                body.put("answer_problem", JsonObject.of("code", code, "detail", "Raise LAKE_HEAP."));
                Stream.of("answer", "unanswered").forEach(body::remove);
            }
            route.fulfill(new Route.FulfillOptions().setBody(body.encode()));
        });
        session.page.route("**/api/search/quotes", route -> route.fulfill(new Route.FulfillOptions().setStatus(500)));
        field.fill("how many countries");
        assertThat(session.byTestId("answer-sentence")).hasText("You visited 2 countries.");
        field.fill("how much did I spend");
        assertThat(session.byTestId("answer-problem")).containsText("Raise LAKE_HEAP.");
        assertThat(session.byTestId("quotes-problem")).isVisible();
    }

    private static void chooseAnAnchor(BrowserSession session) {
        session.go("#/search");
        Locator sentence = session.page.getByTestId("answer-sentence");
        session.page.locator("input[type=search]:visible").fill("how many films did I watch after my episode of Dark");
        assertThat(sentence).hasText("Which one do you mean?");
        Locator choices = session.byTestId("answer").locator("button.chip");
        assertThat(choices)
                .hasText(
                        new String[] {"Dark: Season 1: Lies, 14 April 2019", "Dark: Season 1: Secrets, 13 April 2019"});
        choices.last().press("Enter");
        assertThat(sentence).hasText("You watched 1 film after your episode of “Dark”.");
        assertThat(session.byTestId("anchor")).hasText("Refers to: Dark: Season 1: Secrets, 13 April 2019");
        session.checkPage("answer-anchor");
        session.byTestId("anchor").locator("a").click();
        session.page.waitForURL("**/day/2019-04-13?entry=*");
    }

    private static void compareSidesAndNameTitles(BrowserSession session) throws IOException {
        session.go("#/search");
        Locator field = session.page.locator("input[type=search]:visible");
        Locator sentence = session.page.getByTestId("answer-sentence");
        Locator rows = session.page.getByTestId("answer-rows").locator("a");
        field.fill("Where did I spend more days, Prague or Leipzig?");
        assertThat(sentence).hasText("The number was higher in Leipzig (12 days) than in Prague (3 days).");
        assertThat(rows).hasText(new String[] {"In Prague 3 days", "In Leipzig 12 days"});
        assertThat(rows.first()).hasCSS("--share", "25%");
        session.checkPage("answer-comparison");
        Download csv = session.page.waitForDownload(
                () -> session.button("Download CSV").click());
        assertTrue(Files.readString(csv.path()).contains("Prague,3,day"));

        field.fill("how many episodes of Dark did I watch");
        assertThat(sentence).hasText("You watched 2 episodes of “Dark”.");
        field.fill("what was the last film I watched");
        assertThat(sentence).hasText("Your last film was on 15 April 2019: <b>Arrival</b>.");
        session.byTestId("answer").getByText("15 Apr 2019").click();
        session.page.waitForURL("**/day/2019-04-15?entry=*");
    }

    private static void askWithMistakes(BrowserSession session) {
        session.go("#/search");
        Locator field = session.page.locator("input[type=search]:visible");
        Locator card = session.page.getByTestId("not-understood");
        field.fill("how many countires did I visit");
        assertThat(session.byTestId("corrected-question")).hasText("Read as: how many countries did I visit");
        session.byTestId("word-search").click();
        assertThat(session.page.getByTestId("notices")).not().containsText("countries");

        field.fill("how many countries did I visit barefoot");
        assertThat(card).containsText("The word “barefoot” could not be understood");
        session.checkPage("not-understood");
        card.locator("a").press("Enter");
        assertThat(session.byTestId("answer-sentence")).hasText("You visited 2 countries.");
        assertThat(card).hasCount(0);
    }

    private static void listDaysPerCountryAndVisits(BrowserSession session) throws IOException {
        session.go("#/life");
        Locator rows = session.page.getByTestId("answer-rows").locator("a");
        session.page.locator("h1 a").click();
        assertThat(rows).hasText(new String[] {"Germany 12 days", "Czechia 3 days"});
        session.checkPage("countries");
        Download csv = session.page.waitForDownload(
                () -> session.button("Download CSV").click());
        assertTrue(Files.readString(csv.path()).contains("Germany,12,day,DE"));

        session.go("#/places/DE.Leipzig").byTestId("place").click();
        session.button("Show all 13").click();
        assertThat(rows.nth(10)).isFocused();
        assertThat(rows.last()).hasAttribute("href", "#/day/2019-04-01");
        assertThat(session.page.locator(".lead a")).hasAttribute("href", "#/day/2019-04-12");
        session.page.locator(".years svg").click();
        session.page.waitForURL("**/day/2019-04-12");
    }
}
