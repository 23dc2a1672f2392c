package datapunk.lake.acceptance.people;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.sample.picture.Landscape;
import datapunk.lake.sample.picture.Scenery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One person across a contact card, an email, two chats and a photo, and the edits that link them. */
@Tag("smoke")
class PeoplePageIT extends BrowserTestCase {
    private static final String CONTACTS = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Maren Holm
            EMAIL:maren@example.org
            END:VCARD
            BEGIN:VCARD
            VERSION:3.0
            FN:Apiary <b>North</b>
            NOTE:Keeps bees
            END:VCARD
            """;
    private static final String MAILBOX = """
            From maren@example.org Fri May 03 10:00:00 2019
            From: Maren Holm <maren@example.org>
            To: robin@example.org
            Date: Fri, 3 May 2019 10:00:00 +0000
            Message-ID: <1@example.org>
            Subject: Honey

            It is ready.
            """;
    private static final String CHAT = """
            14/05/2022, 09:00 - Maren Holm: Are you coming?
            14/05/2022, 09:01 - Robin: Yes
            14/05/2022, 09:02 - Maren Holm: Bring a jar
            """;
    private static final String GROUP = """
            15/05/2022, 09:00 - Maren: We start at ten
            15/05/2022, 09:01 - Robin: I will be there
            15/05/2022, 09:02 - Old phone: With a map
            """;
    private static final String SIDECAR = """
            {"title": "summit.png", "photoTakenTime": {"timestamp": "1620900000"}, "people": [{"name": "Maren Holm"}]}
            """;

    PeoplePageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("contacts.vcf"), CONTACTS);
        Files.writeString(folder.resolve("mail.mbox"), MAILBOX);
        Files.writeString(folder.resolve("WhatsApp Chat with Maren Holm.txt"), CHAT);
        Files.writeString(folder.resolve("WhatsApp Chat with Hikers.txt"), GROUP);
        Files.write(folder.resolve("summit.png"), Landscape.png(1_620_900_000, 7.9, Scenery.MOUNTAINS, 0));
        Files.writeString(folder.resolve("summit.png.json"), SIDECAR);
        load(folder);
    }

    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator alias(BrowserSession session, String text) {
        return session.page.getByTestId("alias").filter(new Locator.FilterOptions().setHasText(text));
    }

    @Test
    void aPersonJoinsAllSourcesAndFollowsEdits() {
        try (BrowserSession session = open(Screen.DESKTOP, "#/people?sort=frequent")) {
            assertThat(session.byTestId("contact")).containsText("5 records · last contact 14 May 2022");
            session.go("#/day/2022-05-14").byTestId("day-person").click();
            Locator records = session.page.getByTestId("find");
            assertThat(records).containsText(new String[] {"3 chat messages", "summit.png", "Honey"});
            assertThat(session.byTestId("person-dates")).containsText("3 May 2019");
            assertThat(session.byTestId("person-chats")).containsText("Bring a jar");
            session.checkPage("person");
            session.button("2019: 1 email").press("Enter");
            assertThat(records).hasCount(1);
            session.byTestId("photo-results").locator("button").click();
            session.byTestId("photo-people").getByText("Maren Holm").click();
            assertThat(records).hasCount(3);

            alias(session, "Photos · 1 record · matched by name")
                    .getByText("Not this person")
                    .click();
            assertThat(records).hasCount(2);
            session.button("Undo").click();
            assertThat(records).hasCount(3);
            session.button("Link").click();
            assertThat(records.first()).containsText("We start at ten");
            session.button("Merge with…").click();
            session.byTestId("merge-dialog").getByText("Apiary <b>North</b>").click();
            assertThat(session.byTestId("person-details")).containsText("Keeps bees");
            session.go("#/settings/history").awaitText("Linked as one person: Maren Holm, Apiary <b>North</b>");
        }
    }

    @Test
    void theAccountKeepsOwnNamesIncludingOneFromTheBrowser() {
        try (BrowserSession session = open(Screen.PHONE, "#/people")) {
            assertThat(session.page.getByText("still being indexed")).hasCount(0);
            session.page.evaluate("localStorage.setItem('lake-chat-names', 'Old phone')");
            session.go("#/chats").awaitText("Hikers").click();
            Locator own = session.page.locator(".message.own");
            assertThat(own).hasCount(2);
            String group = session.hash();
            session.go("#/people").byTestId("people-you").click();
            alias(session, "Old phone").getByText("This is not me").click();
            assertThat(alias(session, "Old phone")).hasCount(0);
            session.byTestId("own-alias").fill("Robin@example.org");
            session.page.keyboard().press("Enter");
            assertThat(alias(session, "robin@example.org")).containsText("linked by you");
            session.checkPage("person-you");
            session.go(group);
            assertThat(own).containsText("I will be there");
        }
    }
}
