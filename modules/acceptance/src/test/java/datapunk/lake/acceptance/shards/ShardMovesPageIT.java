package datapunk.lake.acceptance.shards;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClient;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real moves between two shards, as the administrator and a member see them. */
@Tag("integrity")
class ShardMovesPageIT extends ShardedBrowserTestCase {
    private static void check(BrowserSession session, String name) {
        session.assertAccessible();
        assertEquals(0, session.number("() => (p => p.scrollWidth - p.clientWidth)(document.querySelector('.page'))"));
        session.screenshot(name);
    }

    private static Locator findMove(BrowserSession session, String name) {
        return session.page.getByTestId("move").filter(new Locator.FilterOptions().setHasText(name));
    }

    private static int readId(JsonObject added) {
        return added.getJsonObject("account").getInteger("id");
    }

    @Test
    @Tag("slow")
    void theAdministratorPlansRebalancesAndAborts() throws SQLException {
        lakes.placeOn("main");
        lakes.add("Anna");
        lakes.add("Ben");
        lakes.add("Cleo");
        int blocked = readId(lakes.add("Dora"));
        lake.database()
                .execute("insert into watched_folder (shard_key, path, place) values (" + blocked
                        + ", '/srv/photos', 'other')");
        lakes.placeOn("eu");
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.page.navigate(lake.link());
            session.byTestId("empty").waitFor();
            session.go("#/cluster").button("Show plan").click();
            assertThat(session.byTestId("plan")).containsText("3 accounts can move");
            assertThat(session.byTestId("plan")).containsText("Dora cannot move:");
            session.byTestId("moves").scrollIntoViewIfNeeded();
            check(session, "moves-plan-desktop");
            session.page.setViewportSize(Screen.PHONE.width(), Screen.PHONE.height());
            session.button("Rebalance").scrollIntoViewIfNeeded();
            check(session, "moves-plan-phone");

            try (var lock = new TableLock(lakes.get("eu").database())) {
                session.button("Rebalance").click();
                session.awaitText("Move 3 accounts?");
                session.byTestId("confirm").click();
                lock.awaitLoad();
                assertThat(findMove(session, "Anna")).containsText("Copying and verifying records");
                session.awaitText("0 of 3 moved");
                session.button("Abort: Cleo").press("Enter");
                assertThat(findMove(session, "Cleo")).containsText("Aborted");
                findMove(session, "Cleo").scrollIntoViewIfNeeded();
                check(session, "moves-running-phone");
                session.page.setViewportSize(Screen.DESKTOP.width(), Screen.DESKTOP.height());
                findMove(session, "Cleo").scrollIntoViewIfNeeded();
                check(session, "moves-running-desktop");
            }
            assertThat(findMove(session, "Ben")).containsText("Writes paused for");
            session.awaitText("2 of 3 moved");
            assertEquals(0, session.byTestId("moves").locator("button").count());
        }
    }

    @Test
    void aMemberFollowsTheAccountWithoutSigningInAgain() throws Exception {
        lakes.placeOn("main");
        JsonObject added = lakes.add("Emil");
        String token = acceptInvitation(added);
        String home = lakes.get("eu").url();
        try (BrowserSession open = signIn(Screen.PHONE, token);
                BrowserSession later = signIn(Screen.DESKTOP, token)) {
            addDevices(token);
            String secret = (String) open.page.evaluate("() => localStorage.getItem('lake-session')");
            List<String> addresses = new ArrayList<>();
            open.page.onFrameNavigated(frame -> addresses.add(frame.url()));
            later.page.navigate("about:blank");
            open.go("#/devices/phone").awaitText("Last message");
            long move;
            try (var lock = new TableLock(lakes.get("eu").database())) {
                move = lakes.queueMove(readId(added), "eu");
                lock.awaitLoad();
                open.page.getByText("Someone else").click();
                open.awaitText("Your account is being moved to another server. Nothing was changed.");
                open.page.evaluate("() => { location.hash = '#/places' }"); // This page does not poll.
            }
            lakes.awaitStep(move, "cleanup");

            assertThat(open.byTestId("moved"))
                    .containsText(
                            "Your account is stored at " + URI.create(home).getAuthority());
            open.assertAccessible();
            open.screenshot("moved-open-tab-phone");
            open.button("Continue there").click();
            open.awaitText("Please update your bookmarks.");
            assertThat(open.page).hasURL(home + "/#/places");
            assertFalse(String.join(" ", addresses).contains(secret));
            open.page.evaluate("() => { location.hash = '#/devices' }");
            open.awaitText("This device must be set up again.");
            assertThat(open.byTestId("other-shard")).containsText("still sends through the shard main");
            check(open, "moved-devices-phone");

            later.page.navigate(lake.url() + "/#/devices");
            later.awaitText("Please update your bookmarks.");
            assertThat(later.page).hasURL(home + "/#/devices");
            later.awaitText("This device must be set up again.");
            check(later, "moved-devices-desktop");

            // The session has left the old address, so an old bookmark offers a link.
            open.page.navigate(lake.url() + "/#/devices/phone");
            open.page
                    .locator("a", new Page.LocatorOptions().setHasText("Continue there"))
                    .click();
            assertThat(open.byTestId("other-shard")).containsText("Change the address in its app");
            assertThat(open.page).hasURL(home + "/#/devices/phone");
        }
    }

    private BrowserSession signIn(Screen screen, String token) {
        BrowserSession session = open(screen)
                .expecting("asked elsewhere: " + lakes.get("eu").url() + "/")
                .expecting("status of 400")
                .expecting("status of 401")
                .expecting("status of 503")
                .expecting("WebSocket");
        session.go("").page.getByLabel("Access token").fill(token);
        session.page.keyboard().press("Enter");
        session.byTestId("empty").waitFor();
        return session;
    }

    private String acceptInvitation(JsonObject added) {
        try (var client = lake.newClient()) {
            return new AccountClient(client)
                    .acceptInvitation(added.getJsonObject("invitation").getString("code"));
        }
    }

    /** ShardDevicesIT connects to a real broker. Here, only the page is of interest. */
    private void addDevices(String token) throws Exception {
        try (var member = new LakeClient(URI.create(lake.url()), token);
                var http = HttpClient.newHttpClient()) {
            String key =
                    member.devices("POST", "", JsonObject.of("name", "Phone")).getString("key");
            var point = HttpRequest.newBuilder(URI.create(lake.url() + "/in/" + key + "?lat=52.5&lon=13.4"));
            assertEquals(
                    200, http.send(point.build(), BodyHandlers.discarding()).statusCode());
            member.devices("POST", "", JsonObject.of("name", "Tablet"));
        }
        lake.database().execute("update live_device set mqtt = true where id = 'tablet'");
    }
}
