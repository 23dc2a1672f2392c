package datapunk.lake.acceptance.mail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading email and contacts. A local server stands in for the sender's, and records every request. */
@Tag("integrity")
class MailPageIT extends BrowserTestCase {
    private static final String HOSTILE = """
            <link rel="stylesheet" href="SERVER/link"><style>@import "SERVER/import";</style>
            <script src="SERVER/script"></script><script>parent.document.title = 'ran'; fetch('SERVER/fetch')</script>
            <img src="SERVER/pixel" onerror="fetch('SERVER/error')"><p style="background: url(SERVER/css)">Spring sale</p>
            <svg><image href="SERVER/svg"/></svg><iframe src="SERVER/frame"></iframe>
            <form action="SERVER/form"><input type="image" src="SERVER/input"></form>
            """;
    private static final String MAILBOX = """
            From a@example.org Mon Jan  1 00:00:00 2018
            Message-ID: <1@example.org>
            From: Me <me@example.org>
            To: maren@example.org
            Date: 1 May 2020 12:00:00 +0000
            Subject: Honey <b>order</b>
            X-Gmail-Labels: Sent

            Two jars, please.

            From a@example.org Mon Jan  1 00:00:00 2018
            Message-ID: <2@example.org>
            In-Reply-To: <1@example.org>
            From: Maren <MAREN@example.org>
            To: Me <me@example.org>
            Date: 2 May 2020 12:00:00 +0000
            Subject: Re: Honey <b>order</b>
            X-Gmail-Labels: Inbox,Opened,Shopping

            They are ready.
            > Hello
            > Maren,
            > two jars,
            > of the dark one.

            From a@example.org Mon Jan  1 00:00:00 2018
            Message-ID: <4@example.org>
            From: Pills <pills@example.org>
            Date: 4 May 2020 12:00:00 +0000
            Subject: More hair
            X-Gmail-Labels: Spam
            Content-Type: text/html

            <img src="SERVER/hair" alt="Before and after" width="200" height="100"><img src="SERVER/dot" width="1" height="1">

            From a@example.org Mon Jan  1 00:00:00 2018
            Message-ID: <3@example.org>
            From: Shop <shop@example.org>
            Date: 3 May 2020 12:00:00 +0000
            Subject: Newsletter
            Content-Type: multipart/related; boundary=b

            --b
            Content-Type: text/html

            %s<img src="cid:logo" alt="Logo" width="40"><p>Pass<b>word:</b> hunter2x9</p><a href="SERVER/clicked">Visit us</a>
            --b
            Content-Type: image/png
            Content-ID: <logo>
            Content-Transfer-Encoding: base64

            iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==
            --b
            Content-Disposition: attachment; filename=prices.txt

            Honey 7
            --b--
            """.formatted(HOSTILE);
    private static final String CONTACTS = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Maren Holm
            EMAIL:maren@example.org
            NOTE:Keeps bees
            END:VCARD
            BEGIN:VCARD
            VERSION:3.0
            FN:Ben
            END:VCARD
            """;
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART:20200504T100000Z
            SUMMARY:Collect the honey
            ATTENDEE:mailto:Maren@example.org
            END:VEVENT
            END:VCALENDAR
            """;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer sender;

    MailPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        sender = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sender.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getPath() + " "
                    + exchange.getRequestHeaders().getFirst("Referer"));
            byte[] image =
                    "<svg xmlns='http://www.w3.org/2000/svg' width='3' height='2'/>".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "image/svg+xml");
            exchange.sendResponseHeaders(200, image.length);
            exchange.getResponseBody().write(image);
            exchange.close();
        });
        sender.start();
        try (BrowserSession session = open(Screen.PHONE, "#/mail")) {
            session.awaitText("No emails yet");
            session.go("#/people").awaitText("No people yet");
        }
        Files.writeString(folder.resolve("mail.mbox"), withServer(MAILBOX));
        Files.writeString(
                folder.resolve("flo.mbox"), letter(1, "me", "Flo") + letter(2, "Flo", "me") + letter(3, "me", "Flo"));
        Files.writeString(folder.resolve("contacts.vcf"), CONTACTS);
        Files.writeString(folder.resolve("calendar.ics"), CALENDAR);
        load(folder);
        new LakeHttp(lake).post("/api/items/trash/restore", JsonObject.of("kind", "message"));
        lake.settle();
    }

    @AfterAll
    void stopSender() {
        sender.stop(0);
    }

    /** An email in the trash, so that it is in no list. */
    private static String letter(int day, String from, String to) {
        return """
                From a@example.org Mon Jan  1 00:00:00 2018
                From: %s <%1$s@example.org>
                To: %s@example.org
                Date: %d Apr 2020 12:00:00 +0000
                Subject: A letter
                X-Gmail-Labels: Trash

                """.formatted(from, to, day);
    }

    private String withServer(String text) {
        return text.replace("SERVER", "http://127.0.0.1:" + sender.getAddress().getPort());
    }

    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator rows(BrowserSession session) {
        return session.page.getByTestId("thread-row");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aThreadLeadsToItsSenderAndTheirAppointment(boolean phone) {
        try (BrowserSession session = open(phone ? Screen.PHONE : Screen.DESKTOP, "#/life")) {
            session.byTestId("recent-mail").getByText("All email").click();
            if (phone) {
                session.byTestId("mail-label").selectOption("Inbox");
            } else {
                session.byTestId("mail-labels").getByText("Inbox").click();
            }
            assertThat(rows(session)).hasCount(1);
            session.assertAccessible();

            rows(session).click();
            assertThat(session.page.locator("h1")).hasText("Honey <b>order</b>");
            assertThat(session.page.getByTestId("message")).hasCount(2);
            Locator quotation = session.byTestId("mail-text").locator("blockquote");
            session.byTestId("mail-text").waitFor();
            assertThat(quotation).isHidden();
            session.awaitText("Quoted text").click();
            assertThat(quotation).isVisible();
            session.assertAccessible();

            session.page.locator("article.open .from a").click();
            assertThat(session.page.locator("h1")).hasText("Maren Holm");
            assertThat(session.byTestId("person-details")).containsText("Keeps bees");
            session.awaitText("Email threads").click();
            assertThat(rows(session)).hasCount(1);
            assertThat(session.byTestId("mail-person")).hasValue("Maren Holm");
            session.page.goBack();
            Locator appointment = session.awaitText("Collect the honey");
            session.assertAccessible();
            appointment.click();
            assertThat(session.byTestId("entry-card").locator("h2")).hasText("Collect the honey");
        }
    }

    @Test
    void htmlRequestsNothingUntilALinkIsClickedAndCorrespondentsHavePages() throws IOException {
        requests.clear();
        try (BrowserSession session = open(Screen.PHONE, "#/mail")) {
            rows(session).first().click();
            // The sandbox also blocks the listeners that Playwright adds to the frame.
            session.expecting("Blocked script execution in 'about:srcdoc'");
            FrameLocator mail = session.page.frameLocator("iframe");
            assertThat(mail.getByAltText("Logo")).hasJSProperty("naturalWidth", 1);
            assertThat(mail.locator("script, [onerror], svg, iframe, form, link"))
                    .hasCount(0);
            assertThat(mail.locator("body")).containsText("Password: •••");
            assertThat(session.byTestId("mail-notices")).containsText("2 remote images were blocked");
            for (Screen screen : List.of(Screen.DESKTOP, Screen.PHONE)) {
                session.showOn(screen).assertAccessible();

                Download download = session.page.waitForDownload(
                        () -> session.byTestId("attachment").click());
                assertEquals(
                        "prices.txt Honey 7", download.suggestedFilename() + " " + Files.readString(download.path()));
            }
            assertEquals(List.of(), requests);

            Page opened = session.page
                    .context()
                    .waitForPage(() -> mail.getByText("Visit us").click());
            opened.waitForURL("**/clicked");
            assertEquals(true, opened.evaluate("() => opener === null"));
            assertEquals("/clicked null", requests.getFirst());
            opened.close();

            aFrequentCorrespondentWithoutACardHasAPage(session);
        }
    }

    @Test
    void spamIsShownOnlyWhenChosenAndItsImagesOnlyOnRequest() {
        requests.clear();
        try (BrowserSession session = open(Screen.DESKTOP, "#/mail")) {
            session.expecting("Blocked script execution").expecting("asked elsewhere");
            assertThat(rows(session)).hasCount(2);
            assertThat(rows(session).locator(".label")).hasText(new String[] {"Shopping"});
            assertThat(session.byTestId("mail-labels").locator("bdi"))
                    .hasText(new String[] {"All email", "Inbox", "Sent", "Spam", "Trash", "Shopping"});
            session.assertAccessible();
            session.byTestId("mail-labels").getByText("Spam").click();
            session.awaitText("More hair").click();
            FrameLocator mail = session.page.frameLocator("iframe");
            assertThat(mail.locator(".blocked.visible")).hasText("Before and after");
            assertEquals(List.of(), requests);

            session.awaitText("Show images").click();
            assertThat(mail.getByAltText("Before and after")).hasJSProperty("naturalWidth", 3);
            assertEquals(List.of("/hair null"), requests);

            session.page.keyboard().press("Escape");
            rows(session).click();
            assertThat(mail.locator(".blocked.visible")).hasText("Before and after");
            assertEquals(List.of("/hair null"), requests);
        }
    }

    private static void aFrequentCorrespondentWithoutACardHasAPage(BrowserSession session) {
        session.go("#/people");
        assertThat(session.page.getByTestId("correspondent")).containsText("Flo flo@example.org 3 records");
        session.assertAccessible();
        session.byTestId("correspondent").click();
        assertThat(session.page.locator("h1")).hasText("Flo");
    }

    @Test
    void theFrameAloneStopsHtmlThatWasNotSanitised() {
        requests.clear();
        try (BrowserSession session = open(Screen.DESKTOP, "#/mail")) {
            session.expecting("Content Security Policy").expecting("sandboxed").expecting("asked elsewhere");
            session.page.route(
                    "**/api/mail/messages/*",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("application/json")
                            .setBody(new JsonObject(route.fetch().text())
                                    .put("html", withServer(HOSTILE))
                                    .encode())));
            rows(session).first().click();
            assertThat(session.page.frameLocator("[data-testid=mail-html]").locator("form"))
                    .isAttached();
            session.awaitTrue("() => document.querySelector('iframe').contentDocument.readyState === 'complete'");
            assertEquals("Emails · Datapunk Lake", session.page.title());
            assertEquals(List.of(), requests);
        }
    }

    @Test
    @Tag("slow")
    void searchResultsAndFiltersLeadToEmailsAndContacts() {
        try (BrowserSession session = open(Screen.DESKTOP, "#/search?find=newsletter")) {
            session.byTestId("find").click();
            session.byTestId("mail-actions").locator("a").click();
            session.byTestId("entry-card").getByText("Open email").click();
            assertThat(session.page.locator("h1")).hasText("Newsletter");
            session.page.keyboard().press("Escape");
            assertThat(rows(session)).hasCount(2);
            session.byTestId("mail-person").fill("holm");
            session.page.keyboard().press("Enter");
            assertThat(rows(session)).hasCount(1);
            session.byTestId("mail-since").fill("2020-05-03");
            session.awaitText("No emails match");

            session.go("#/search?find=bees").byTestId("find").click();
            session.awaitText("All people").click();
            assertThat(session.page.getByTestId("contact")).hasCount(2);
            session.byTestId("people-search").fill("mar");
            assertThat(session.page.getByTestId("contact")).hasCount(1);
            session.assertAccessible();
        }
    }
}
