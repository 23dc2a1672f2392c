package datapunk.lake.acceptance.shards;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The Cluster page, the Accounts page and signing in, on two real shards. */
class ShardsPageIT extends ShardedBrowserTestCase {
    private static final String REGIONS = """
            {'kind':'region','regions':[{'shard':'eu','countries':['DE','FR']},{'shard':'main','countries':['GB'],
             'area':{'type':'Polygon','coordinates':[[[-25,63],[-13,63],[-13,67],[-25,67],[-25,63]]]}}]}""";

    private String euUrl() {
        return lakes.get("eu").url();
    }

    /** A tab that may also visit the other shard. */
    private BrowserSession openOnBoth(Screen screen) {
        return open(screen).expecting("asked elsewhere: " + euUrl() + "/");
    }

    private static BrowserSession signIn(BrowserSession session, LakeUnderTest shard) {
        session.page.navigate(shard.link());
        session.byTestId("empty").waitFor();
        return session;
    }

    private static void enterToken(BrowserSession session, String token) {
        session.page.getByLabel("Access token").fill(token);
        session.page.keyboard().press("Enter");
    }

    private static void check(BrowserSession session, String name) {
        session.assertAccessible();
        assertEquals(
                0,
                session.number(
                        "() => (p => p.scrollWidth - p.clientWidth)(document.querySelector('.page') ?? document.querySelector('main'))"));
        session.screenshot(name);
    }

    private static Locator account(BrowserSession session, String name) {
        return session.page.getByTestId("account").filter(new Locator.FilterOptions().setHasText(name));
    }

    private String inviteOnEu(String name) {
        lakes.placeOn("eu");
        return lakes.add(name).getJsonObject("invitation").getString("code");
    }

    @Test
    void theClusterPageShowsTheShardsAndEachStrategy() {
        lakes.setStrategy("{'kind':'hash'}");
        try (BrowserSession session = signIn(open(Screen.DESKTOP), lake)) {
            session.go("#/cluster").awaitText("This shard runs on one machine");
            assertThat(session.page.locator("tr[data-shard=main]")).containsText("Coordinator · This shard");
            String eu = session.page.locator("tr[data-shard=eu]").innerText();
            assertTrue(eu.matches("(?s).*" + euUrl() + ".*\\s\\d+\\s+[\\d.]+.MB\\s+\\S+"), eu);
            session.awaitText("50% of new accounts");

            lakes.setStrategy(
                    "{'kind':'range','ranges':[{'shard':'main','from':1,'to':500},{'shard':'eu','from':501}]}");
            session.go("#/about").go("#/cluster").awaitText("Accounts 1 to 500");
            session.awaitText("Accounts from 501");

            lakes.setStrategy(REGIONS);
            session.go("#/about").go("#/cluster").awaitText("France, Germany");
            session.awaitText("United Kingdom, 1 polygon");
            session.page.locator("[aria-busy=false] canvas[data-discs='3']").waitFor();
            assertThat(session.page.locator("path[data-shard=main]")).isVisible();
            session.byTestId("regions").scrollIntoViewIfNeeded();
            check(session, "shards-desktop");
            session.page.setViewportSize(Screen.PHONE.width(), Screen.PHONE.height());
            session.byTestId("regions").scrollIntoViewIfNeeded();
            check(session, "shards-phone");
        }
    }

    @Test
    void theCoordinatorAddsMembersByTheirHomeAndOtherShardsPointToIt() {
        lakes.setStrategy(REGIONS);
        try (BrowserSession session = signIn(openOnBoth(Screen.PHONE).expecting("status of 409"), lake)) {
            session.go("#/accounts").page.getByPlaceholder("Name").fill("Anna");
            Locator home = session.page.getByLabel("Home");
            assertThat(home).hasAttribute("required", "");
            home.selectOption("JP");
            session.button("Add member").click();
            session.awaitText("No region contains the home JP");
            home.selectOption("DE");
            session.button("Add member").click();
            assertThat(session.byTestId("invitation")).containsText(euUrl() + "/#invitation=");
            assertThat(account(session, "Anna")).containsText("On shard eu");

            session.page.getByPlaceholder("Name").fill("Björk");
            home.selectOption("position");
            session.page.getByLabel("Latitude").fill("64.1");
            session.page.getByLabel("Longitude").fill("-21.9");
            check(session, "shards-accounts-phone");
            session.page.keyboard().press("Enter");
            assertThat(account(session, "Björk")).containsText("On shard main");

            signIn(session, lakes.get("eu")).page.navigate(euUrl() + "/#/accounts");
            assertThat(session.byTestId("coordinator")).containsText("Add new members on the coordinator");
            assertEquals(0, session.page.locator("main form").count());
            assertThat(account(session, "Anna")).containsText("On shard eu");
            check(session, "shards-accounts-other");
        }
    }

    @Test
    void aBrowserIsSentToItsShardWithItsCodeButNeverWithItsToken() {
        String code = inviteOnEu("Cleo");
        try (BrowserSession session =
                openOnBoth(Screen.PHONE).expecting("status of 421").expecting("status of 401")) {
            List<String> addresses = new ArrayList<>();
            session.page.onFrameNavigated(frame -> addresses.add(frame.url()));
            session.page.onRequest(request -> addresses.add(request.url()));

            session.page.navigate(lakes.get("eu").link().replace(euUrl(), lake.url()));
            session.byTestId("empty").waitFor();
            assertThat(session.page).hasURL(euUrl() + "/#/life");

            session.page.navigate(lake.url() + "/#invitation=" + code);
            session.button("Accept invitation").click();
            session.awaitText("Please accept the invitation here.");
            assertThat(session.page).hasURL(euUrl() + "/#invitation=" + code);
            session.button("Accept invitation").click();
            session.button("Continue without a password").click();
            String token = session.byTestId("new-token").locator("code").textContent();
            session.button("I have saved it").click();
            session.byTestId("empty").waitFor();

            enterToken(session.go(""), token);
            session.awaitText("Your account is stored at this address.");
            assertThat(session.page).hasURL(euUrl() + "/");
            check(session, "shards-sign-in-phone");
            enterToken(session, token);
            session.byTestId("empty").waitFor();
            assertFalse(String.join(" ", addresses).contains(token));
        }
    }

    @Test
    void aPasswordAtTheWrongAddressSignsInAtTheRightOne() {
        var eu = new MemberLake(lakes.get("eu"));
        String token = MemberLake.json(200, eu.signIn(inviteOnEu("Paul"))).getString("token");
        MemberLake.json(200, eu.setPassword(token, "correct horse battery"));
        try (BrowserSession session = openOnBoth(Screen.PHONE).expecting("status of 401")) {
            session.go("").button("Use a name and password").click();
            session.page.getByLabel("Name").fill("Paul");
            session.page.getByLabel("Password").fill("correct horse battery");
            session.button("Sign in").click();
            session.awaitText("Please update your bookmarks.");
            assertThat(session.page).hasURL(euUrl() + "/#/life");
            session.byTestId("empty").waitFor();
            // The other tests expect the form for a token.
            lakes.get("eu").database().execute("delete from account_password");
        }
    }

    @Test
    void anUnreachableShardIsShownAndItsTokensAreNotCalledWrong() {
        String token;
        try (var eu = lakes.get("eu").newClient()) {
            token = new AccountClient(eu).acceptInvitation(inviteOnEu("Dora"));
        }
        String link = lakes.get("eu").link().replace(euUrl(), lake.url());
        try (BrowserSession session = openOnBoth(Screen.DESKTOP)
                .expecting("status of 503")
                .expecting("status of 421")
                .expecting("status of 401")) {
            lakes.stop("eu");
            try {
                enterToken(session.go(""), token);
                assertThat(session.page.locator("#token-error")).containsText("cannot be checked right now");

                signIn(session, lake).go("#/cluster");
                assertThat(session.page.locator("tr[data-shard=eu]")).containsText("Unreachable");
                session.awaitText("The shard eu at " + euUrl() + " is unreachable.");
                check(session, "shards-unreachable");

                session.go("#/accounts").page.getByPlaceholder("Name").fill("Emil");
                session.button("Add member").click();
                assertThat(account(session, "Emil")).containsText("Not fully added");
                assertThat(account(session, "Dora")).containsText("Unreachable · On shard eu");
                assertEquals(0, account(session, "Dora").locator("button").count());
                check(session, "shards-accounts-unreachable");

                session.page.navigate(link);
                session.awaitText("cannot be checked right now");
            } finally {
                lakes.restart("eu");
                Await.until(
                        "eu is reachable",
                        () -> !lakes.administer("GET", "/api/shards", "").body().contains("unreachable"));
            }
            session.page.evaluate("() => { location.hash = '#/accounts' }");
            session.button("Finish adding: Emil").click();
            assertThat(session.byTestId("invitation")).containsText(euUrl());
            session.button("Try again").click();
            assertThat(session.page).hasURL(euUrl() + "/#/life");
            session.byTestId("empty").waitFor();
        }
    }
}
