package datapunk.lake.acceptance.mail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.sample.picture.Landscape;
import datapunk.lake.sample.picture.Scenery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading chats: a long one from WhatsApp, a group with attachments, and the SMS and calls of a contact. */
@Tag("integrity")
class ChatsPageIT extends BrowserTestCase {
    private static final int LENGTH = 1000;
    private static final String GROUP = """
            13/05/2021, 09:00 - Ada created group "Hikers"
            13/05/2021, 09:01 - Ada: IMG-20210513-WA0001.png (file attached)
            The <b>summit</b>
            13/05/2021, 09:02 - Ben: <Media omitted>
            13/05/2021, 09:03 - Ben: location: https://maps.google.com/?q=46.5123,7.9123
            13/05/2021, 09:04 - Noa: שלום, מה שלומך?
            13/05/2021, 18:05 - Ada: The route is at https://example.org/route.
            """;
    private static final String SMS = """
            <smses count="2">
              <sms address="+41791234567" date="1620900000000" type="1" body="The honey is ready" contact_name="Maren" />
              <sms address="+41791234567" date="1620900060000" type="2" body="Two jars, please" contact_name="Maren" />
            </smses>
            """;
    private static final String CALLS = """
            <calls count="1"><call number="+41791234567" duration="125" date="1620903600000" type="2" contact_name="Maren" /></calls>
            """;
    private static final String NUMBERS =
            "() => [...document.querySelectorAll('[data-message]')].map(row => Number(/Number (\\d+)\\./.exec(row.textContent)[1]))";

    ChatsPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.PHONE, "#/chats")) {
            session.awaitText("How to export your chats").click();
            assertThat(session.awaitText("Include media")).isInViewport();
        }
        Files.writeString(folder.resolve("WhatsApp Chat with Ada.txt"), longChat(LENGTH));
        Files.writeString(folder.resolve("WhatsApp Chat with Hikers.txt"), GROUP);
        Files.write(folder.resolve("IMG-20210513-WA0001.png"), Landscape.png(1_620_900_000, 7.9, Scenery.MOUNTAINS, 0));
        Files.writeString(folder.resolve("sms.xml"), SMS);
        Files.writeString(folder.resolve("calls.xml"), CALLS);
        Files.writeString(
                folder.resolve("maren.vcf"),
                "BEGIN:VCARD\nVERSION:3.0\nFN:Maren Holm\nTEL:+41 79 123 45 67\nEND:VCARD\n");
        load(folder);
    }

    /** Four messages share each minute, and forty each day from 13 January 2020 on. */
    private static String longChat(int length) {
        var format = DateTimeFormatter.ofPattern("dd/MM/yyyy, HH:mm");
        var start = LocalDateTime.of(2020, 1, 13, 12, 0);
        return IntStream.range(0, length)
                .mapToObj(i -> format.format(start.plusDays(i / 40).plusMinutes(i % 40 / 4))
                        + (i % 3 == 0 ? " - Robin" : " - Ada") + ": Number " + i + "." + " And so on.".repeat(i % 11)
                        + "\n")
                .collect(Collectors.joining());
    }

    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator message(BrowserSession session, int number) {
        return session.byTestId("messages").getByText("Number " + number + ".");
    }

    /** Scrolls to an end of the loaded messages, and checks that the next page leaves the visible ones where they are. */
    private static List<?> turnPage(BrowserSession session, boolean isUpward) {
        var held = new ArrayList<Route>();
        Pattern pages = Pattern.compile("(before|after)=");
        session.page.route(pages, held::add);
        session.byTestId("messages").evaluate("(list, up) => list.scrollTop = up ? 0 : list.scrollHeight", isUpward);
        session.page.waitForCondition(() -> !held.isEmpty());
        List<?> before = (List<?>) session.page.evaluate(NUMBERS);
        Locator edge = message(session, (Integer) (isUpward ? before.getFirst() : before.getLast()));
        double y = edge.boundingBox().y;
        held.getFirst().resume();
        session.page.waitForSelector("[data-testid=messages][aria-busy=false]");
        session.page.unroute(pages);
        assertEquals(y, edge.boundingBox().y, 1.5);
        List<?> after = (List<?>) session.page.evaluate(NUMBERS);
        assertTrue(after.size() <= 400, after.size() + " messages");
        assertEquals(
                IntStream.rangeClosed((Integer) after.getFirst(), (Integer) after.getLast())
                        .boxed()
                        .toList(),
                after);
        return after;
    }

    @Test
    void aLongChatScrollsInOrderAndKeepsItsPlace(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP, "#/chats?q=ada")) {
            session.byTestId("conversation-row").click();
            assertThat(message(session, LENGTH - 1)).isInViewport();
            for (int i = 0; i < 4; i++) {
                turnPage(session, true);
            }
            assertThat(message(session, LENGTH - 1)).hasCount(0);
            assertTrue(turnPage(session, false).contains(LENGTH - 1));

            session.page.keyboard().press("Home");
            assertThat(message(session, 0)).isInViewport();
            session.byTestId("chat-date").fill("2020-01-23");
            assertThat(message(session, 400)).isInViewport();
            String at = session.page
                    .locator("[data-message]")
                    .filter(new Locator.FilterOptions().setHas(session.page.getByText("Number 400.")))
                    .getAttribute("data-message");
            session.page.waitForURL(Pattern.compile("at=" + at));
            session.page.reload();
            assertThat(message(session, 400)).isInViewport();

            double y = message(session, 400).boundingBox().y;
            load(Files.writeString(folder.resolve("WhatsApp Chat with Ada.txt"), longChat(LENGTH + 1)));
            session.awaitText("1,001 messages");
            session.page.waitForSelector("[data-testid=messages][aria-busy=false]");
            assertEquals(y, message(session, 400).boundingBox().y, 1.5);
            session.button("Go to latest message").click();
            assertThat(message(session, LENGTH)).isInViewport();
            session.byTestId("messages").press("Escape");
            assertThat(session.byTestId("conversation-row")).isFocused();
            assertEquals("#/chats?q=ada", session.hash());
        }
    }

    @Test
    void aGroupIsReadHiddenAndDeletedOnAPhone() {
        try (BrowserSession session = open(Screen.PHONE, "#/day/2021-05-13")) {
            aDayListsEachConversationOnceAndOpensIt(session);
            wholeConversationsAreHiddenOrDeletedWithTheirPictures(session);
        }
    }

    private static void aDayListsEachConversationOnceAndOpensIt(BrowserSession session) {
        Locator lines = session.page.getByTestId("day-conversation");
        assertThat(lines).containsText(new String[] {
            "Hikers (WhatsApp): 6 messages, until", "Maren (SMS): 2 messages, 1 call, until"
        });
        assertThat(lines).hasCount(2);
        lines.first().click();
        assertThat(session.page.locator("[data-testid=bubble][aria-current]")).containsText("created group");
        Locator messages = session.byTestId("messages");
        session.awaitText("The <b>summit</b>");
        session.awaitText("Not in the export");
        assertThat(session.awaitText("Shared location"))
                .hasAttribute("href", "#/map@7.9123,46.5123,15?pin=7.9123,46.5123");
        assertThat(messages.getByText("https://example.org/route")).hasAttribute("href", "https://example.org/route");
        assertThat(session.awaitText("שלום")).hasCSS("direction", "rtl");
        session.byTestId("chat-picture").locator("img").waitFor();
        session.checkPage("chat-group");
        session.button("18:05, show actions").click();
        session.button("This is me").click();
        assertThat(session.page.locator(".own")).hasCount(2);
        session.byTestId("hide-item").click();
        session.awaitText("5 messages");
        session.button("Undo").click();
        messages.getByText("The route is at").waitFor();
        session.byTestId("chat-picture").click();
        session.byTestId("viewer").waitFor();
        session.page.goBack();
        assertThat(session.byTestId("viewer")).hasCount(0);
        session.page.goBack();
        assertThat(lines).hasCount(2);
    }

    /** The page learns of the change before its request is answered. Reloading the conversation then would give 404. */
    private static void confirmWithLateResponse(BrowserSession session) {
        List<Route> held = new ArrayList<>();
        session.page.route("**/api/items/delete", held::add);
        session.byTestId("confirm").click();
        session.page.waitForCondition(() -> !held.isEmpty());

        List<String> started = new ArrayList<>();
        Set<String> awaited = new HashSet<>(Set.of("/api/summary", "/api/life", "/api/imports", "/api/live/devices"));
        session.page.onRequest(request -> started.add(request.url()));
        session.page.onRequestFinished(request -> awaited.removeIf(request.url()::contains));
        APIResponse response = held.getFirst().fetch();
        session.page.waitForCondition(awaited::isEmpty);
        session.page.evaluate("() => new Promise(done => requestAnimationFrame(() => setTimeout(done)))");
        assertEquals(
                List.of(),
                started.stream().filter(url -> url.contains("/api/chats/")).toList());
        held.getFirst().fulfill(new Route.FulfillOptions().setResponse(response));
    }

    private void wholeConversationsAreHiddenOrDeletedWithTheirPictures(BrowserSession session) {
        session.go("#/chats");
        session.awaitText("Hikers").click();
        session.byTestId("hide-conversation").click();
        session.awaitText("Maren Holm");
        assertThat(session.page.getByText("Hikers")).hasCount(0);
        session.button("Undo").click();
        session.awaitText("Hikers").click();
        session.byTestId("open-delete-conversation").click();
        assertThat(session.byTestId("with-attachments")).isChecked();
        session.checkPage("delete-conversation");
        confirmWithLateResponse(session);
        session.awaitText("Deleted permanently.");
        assertEquals(
                "0",
                lake.database()
                        .queryText(
                                "select count(*) from stored_item where title = 'Hikers' or attributes ->> 'fileName' like 'IMG-%'"));
        session.go("#/settings/data");
        assertThat(session.byTestId("removed-item")).containsText("Conversation");
    }

    @Test
    void searchAndPeopleLeadToAConversation() {
        try (BrowserSession session = open(Screen.DESKTOP, "#/chats?service=sms")) {
            assertThat(session.page.getByTestId("conversation-row")).containsText(new String[] {"Maren Holm"});
            session.go("#/search?find=honey").awaitText("is ready").click();
            assertThat(session.page.locator("[data-testid=bubble][aria-current]"))
                    .containsText("The honey is ready");
            session.awaitText("Two jars, please");
            session.checkPage("chat-sms");
            session.page.locator("h1 a").click();
            Locator chats = session.byTestId("person-chats");
            assertThat(chats).containsText("2 messages, 1 call");
            assertThat(chats).containsText("Outgoing call, 2");
            session.checkPage("person-chats");
            session.expecting("404")
                    .go("#/chats/00000000-0000-0000-0000-000000000000")
                    .awaitText("Conversation not found.");
        }
    }
}
