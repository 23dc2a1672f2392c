package datapunk.lake.acceptance.sharing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.FamilyClient;
import datapunk.lake.app.client.LakeClient;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The administrator opts in to the family map on a phone, and sees a member come and go. */
@Tag("integrity")
class FamilyPageIT extends BrowserTestCase {
    private static final String NAME = "Zoë <b>*";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    FamilyPageIT() {
        super(With.TOKEN, With.CURRENT_DATE);
    }

    private LakeClient addMember(LakeClient administrator) {
        var accounts = new AccountClient(administrator);
        String code = accounts.add(NAME, Duration.ofHours(1))
                .getJsonObject("invitation")
                .getString("code");
        return new LakeClient(URI.create(lake.url()), accounts.acceptInvitation(code));
    }

    /** Adds a device that sends one position of this age. */
    private static void addDevice(BrowserSession session, LakeClient account, String name, Duration age, int battery) {
        String key = account.devices("POST", "", JsonObject.of("name", name, "app", "api"))
                .getString("key");
        var point = JsonObject.of("time", Instant.now().minus(age).toString(), "lon", 12.5683, "battery", battery)
                .put("lat", 55 + battery / 100.0);
        session.push(key, point.encode());
    }

    /** Makes the page ask at once, as it does when its tab comes back. */
    private static void returnToTab(BrowserSession session) {
        session.page.evaluate("() => document.dispatchEvent(new Event('visibilitychange'))");
    }

    @Test
    void membersAreShownOnlyWhileBothShareAndTheServerConfirmsIt() {
        try (LakeClient administrator = lake.newClient();
                LakeClient member = addMember(administrator);
                BrowserSession session = open(Screen.PHONE).expecting("ERR_")) {
            Locator rows = session.page.getByTestId("member");
            Locator markers = session.page.getByTestId("other-dot");
            session.page.clock().install();
            session.page.navigate(lake.link());
            session.byTestId("empty").waitFor();
            session.go("#/family").awaitText("Your history is never shared.");
            session.awaitText("You have no device that sends its location");
            session.checkPage("family-off-phone");
            session.button("Share my position").click();
            session.awaitText("Nobody else is sharing.");
            assertThat(rows).containsText("No position yet");

            addDevice(session, administrator, "Tablet", Duration.ofMinutes(10), 55);
            addDevice(session, administrator, "Pixel", Duration.ZERO, 80);
            addDevice(session, member, "Pixel", Duration.ofHours(3), 7);
            new FamilyClient(member).join(Optional.empty());
            returnToTab(session);
            Locator other = rows.filter(new Locator.FilterOptions().setHasText(NAME));
            assertThat(other).containsText("Out of date 3 hours ago");
            assertThat(other).containsText("Battery 7%");
            assertThat(session.page.getByTitle(NAME + ", 3 hours ago")).hasText("ZB");
            new AccountClient(member).setDisplayName("Kim Lee");
            returnToTab(session);
            assertThat(other).containsText("Kim Lee");
            assertThat(session.page.getByTitle("Kim Lee")).hasText("KL");
            session.awaitText("Battery 80%");
            session.page.getByLabel("Device to share").selectOption("tablet");
            session.awaitText("Battery 55%");
            session.checkPage("family-phone");

            session.page.route("**/api/family", route -> route.abort());
            returnToTab(session);
            session.awaitText("Positions are hidden");
            assertEquals(0, rows.count() + markers.count());
            session.page.unroute("**/api/family");
            returnToTab(session);
            assertThat(markers).hasCount(2);

            new FamilyClient(member).leave();
            session.page.clock().fastForward(POLL_INTERVAL.toMillis());
            assertThat(markers).hasCount(1);
            assertThat(other).hasCount(0);
            session.button("Stop sharing").click();
            assertThat(markers).hasCount(0);
            assertFalse(new FamilyClient(administrator).read().getBoolean("sharing"));
        }
    }
}
