package datapunk.lake.acceptance.sharing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner creates, previews and revokes share links, and edits privacy zones. Each test revokes its links. */
@Tag("integrity")
class SharingIT extends BrowserTestCase {
    private static final String NAME = "<b>Zoë</b> & *me*";
    private static final String HOME = "Utrecht";
    /** A page without HTTPS has no clipboard, so the test notes what the browser copies instead. */
    private static final String WITHOUT_HTTPS = """
            delete Navigator.prototype.clipboard
            addEventListener('copy', () => (window.copied = String(getSelection())))
            """;

    SharingIT() {
        super(With.CURRENT_DATE);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Path chat = Files.createDirectories(folder.resolve("WhatsApp Chat - Ada"));
        Files.writeString(
                chat.resolve("_chat.txt"), "[13/05/2021, 11:00:00] Ada: \u200e<attached: 00000001-view.jpg>\n");
        Files.write(
                chat.resolve("00000001-view.jpg"),
                TestPhoto.at("2021-05-13T10:00:00Z").bytes());
        Files.writeString(folder.resolve("weekends.csv"), listWeekendPoints());
        lake.load(SharedLife.writeLisbonTrip(folder));
    }

    /** Three more weeks at home, but with each weekend in Leiden and its Saturday afternoon in Haarlem. */
    private static String listWeekendPoints() {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        Instant monday = Instant.parse("2021-05-24T00:00:00Z");
        for (int quarter = 0; quarter < 21 * 96; quarter++) {
            int hour = quarter / 4 % 168;
            String position =
                    hour >= 132 && hour < 136 ? "52.38,4.64" : hour >= 114 && hour < 160 ? "52.16,4.49" : "52.09,5.12";
            csv.append(monday.plusSeconds(900L * quarter))
                    .append(',')
                    .append(position)
                    .append(",10\n");
        }
        return csv.toString();
    }

    private static Locator named(BrowserSession session, AriaRole role, String name) {
        return session.page.getByRole(role, new Page.GetByRoleOptions().setName(name));
    }

    private static String createLink(BrowserSession session) {
        session.button("Create link").click();
        return session.byTestId("share-url").textContent();
    }

    private APIResponse visit(BrowserSession session, String url) {
        var request = RequestOptions.create()
                .setHeader("Authorization", "Bearer " + URI.create(url).getFragment());
        return session.page.request().get(lake.url() + "/api/shared", request);
    }

    private static void revoke(BrowserSession session) {
        session.go("#/sharing").button("Revoke").click();
        session.byTestId("confirm").click();
        session.byTestId("no-links").waitFor();
    }

    @Test
    void aTripIsSharedWithAChosenPhotoAndRevoked() {
        try (BrowserSession session = open(Screen.DESKTOP).expecting("Failed to load resource")) {
            session.page.addInitScript(WITHOUT_HTTPS);
            session.go("#/trip/2021-05-10").button("Share this trip").click();
            assertThat(session.byTestId("share-summary")).containsText("Your privacy zones hide or shorten");
            session.page.getByLabel("Last day").fill("2021-05-09");
            session.awaitText("must not be before the first day");
            assertThat(session.button("Create link")).isDisabled();
            session.page.getByLabel("Last day").fill("2021-05-14");
            session.page.getByLabel("Title").fill(NAME);
            named(session, AriaRole.SWITCH, "Include photos").click();
            session.button("Select all").click();
            Locator fromChat = named(session, AriaRole.CHECKBOX, "Picture from a chat");
            session.awaitText("leaves out 1 picture from chats");
            assertThat(fromChat).not().isChecked();
            assertThat(named(session, AriaRole.SWITCH, "Show ")).isChecked();
            session.button("Select none").click();
            fromChat.press("Space");
            session.awaitText("1 of ");
            session.checkPage("share-dialog");

            session.button("Preview").click();
            assertThat(session.byTestId("preview").locator("h1")).hasText(NAME);
            assertThat(session.byTestId("preview")).containsText("1 photo");
            session.checkPage("share-preview");
            session.page.keyboard().press("Escape");

            String url = createLink(session);
            session.button("Copy link").click();
            session.awaitText("Copied");
            assertEquals(url, session.page.evaluate("() => window.copied"));
            session.checkPage("share-created");
            assertEquals(NAME, new JsonObject(visit(session, url).text()).getString("title"));

            named(session, AriaRole.LINK, "All share links").click();
            assertThat(session.byTestId("share-link")).containsText(NAME);
            assertThat(session.byTestId("share-link")).containsText("1 photo · No password");
            assertThat(session.byTestId("share-link")).containsText("includes 1 picture from chats");
            session.checkPage("sharing");
            revoke(session);
            Await.until("the link is refused", () -> visit(session, url).status() == 404);
        }
    }

    @Test
    void aPlaceWhereTheUserOftenSleepsIsHiddenUnlessItIsSwitchedOn() {
        try (BrowserSession session = open(Screen.PHONE).expecting("ERR_FAILED")) {
            session.go("#/day/2021-06-05").button("Share this day").click();
            Locator flat =
                    session.byTestId("share-places").getByRole(AriaRole.SWITCH).first();
            assertThat(flat).hasAccessibleDescription(Pattern.compile("You often sleep here"));
            assertThat(flat).not().isChecked();
            session.awaitText("Places that visitors see: 1 of 2");
            session.checkPage("share-places-phone");
            flat.click();
            session.awaitText("Places that visitors see: 2 of 2");
            session.page.getByLabel("Title").fill("Draft");
            session.page.route("**/api/shares", Route::abort);
            session.button("Create link").click();
            session.awaitText("Not saved. Cannot reach");
            assertThat(session.button("Create link")).isEnabled();
            session.page.unroute("**/api/shares");
            session.page.keyboard().press("Escape");
            session.button("Share this day").click();
            assertThat(session.page.getByLabel("Title")).hasValue("Draft");
            assertThat(flat).not().isChecked();
            flat.click();
            flat.click();

            String view = visit(session, createLink(session)).text();
            assertTrue(view.contains("Haarlem"), view);
            assertFalse(view.contains("Leiden") || view.contains("4.49,"), view);
            assertThat(session.go("#/sharing").byTestId("share-link")).containsText("1 hidden place");
            revoke(session);
        }
    }

    @Test
    void zonesAreEditedAndALivePositionIsShared() {
        try (BrowserSession session = open(Screen.PHONE)) {
            aZoneThatALinkDependsOnIsTurnedOffOnlyAfterConfirmation(session);
            aZoneIsAddedByKeyboardChangedAndDeleted(session);
            theLivePositionOfADeviceIsShared(session);
        }
    }

    private void aZoneThatALinkDependsOnIsTurnedOffOnlyAfterConfirmation(BrowserSession session) {
        session.go("#/day/2021-05-03").button("Share this day").click();
        session.awaitText("everything on these days is inside your privacy zones");
        session.button("Preview").press("ArrowRight");
        session.page.getByLabel("Password").fill("correct horse");
        session.checkPage("share-dialog-phone");
        assertEquals(401, visit(session, createLink(session)).status());
        assertEquals("#/day/2021-05-03", session.hash());

        Locator home = named(session.go("#/zones"), AriaRole.SWITCH, HOME);
        session.checkPage("zones-phone");
        home.click();
        session.awaitText("You have 1 active link.");
        session.button("Cancel").click();
        assertThat(home).isChecked();
        home.click();
        session.byTestId("confirm").click();
        assertThat(home).not().isChecked();

        session.go("#/sharing").awaitText("a link can reveal where you live");
        session.checkPage("sharing-phone");
        session.button("Preview").click();
        assertThat(session.byTestId("preview")).containsText("Utrecht");
        session.button("Close preview").click();
        revoke(session);
        session.button("Share a day or trip").click();
        assertThat(session.byTestId("share-dialog")).containsText("a link can reveal where you live");
        session.byTestId("share-dialog").getByText("Edit privacy zones").click();
        home.click();
        assertThat(home).isChecked();
    }

    private static void aZoneIsAddedByKeyboardChangedAndDeleted(BrowserSession session) {
        session.showOn(Screen.DESKTOP.light());
        session.go("#/zones").button("Add a zone").press("Enter");
        session.page.keyboard().type(NAME);
        session.page.getByLabel("Latitude").fill("47.37");
        session.page.getByLabel("Longitude").fill("8.54");
        session.page.getByLabel("Radius").fill("450");
        session.page.keyboard().press("Enter");
        Locator row = named(session, AriaRole.LINK, NAME);
        assertThat(row).containsText("0.3");

        row.click();
        session.page.getByLabel("Name").fill("Hotel");
        session.byTestId("simple-map").click(new Locator.ClickOptions().setPosition(100, 100));
        assertTrue(Double.parseDouble(session.page.getByLabel("Latitude").inputValue()) > 47.37);
        session.checkPage("zone-form");
        session.button("Save").click();
        named(session, AriaRole.LINK, "Hotel").click();
        session.button("Delete").click();
        session.byTestId("confirm").click();
        assertThat(session.page.getByTestId("zone")).hasCount(1);

        named(session, AriaRole.LINK, HOME).click();
        session.awaitText("It can be turned off, but not deleted.");
        assertThat(session.page.getByLabel("Latitude")).hasCount(0);
    }

    private void theLivePositionOfADeviceIsShared(BrowserSession session) {
        session.showOn(Screen.PHONE.dark());
        String key = lake.client
                .devices("POST", "", JsonObject.of("name", "Pixel", "app", "api"))
                .getString("key");
        session.go("#/devices/pixel").button("Share live position").click();
        session.awaitText("Visitors would see no position right now");
        session.page.getByLabel("Expires after").selectOption("15");
        session.checkPage("share-live-phone");
        String url = createLink(session);
        var point = JsonObject.of("time", Instant.now().toString(), "lon", 12.57, "lat", 55.68);
        session.push(key, point.encode());
        Await.until("the position is shared", () -> visit(session, url).text().contains("55.68"));
        assertThat(session.go("#/sharing").byTestId("share-link")).containsText("Pixel");
        revoke(session);
    }
}
