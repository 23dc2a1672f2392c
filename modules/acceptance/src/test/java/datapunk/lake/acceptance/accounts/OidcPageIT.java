package datapunk.lake.acceptance.accounts;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static datapunk.lake.acceptance.accounts.OidcProviderProcess.logIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.RequestOptions;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Chromium;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Sign-in through a real OpenID Connect provider. All of its users have the same email address. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integrity")
class OidcPageIT extends BrowserTestCase {
    private static final String SIGN_IN = "Sign in with Home ID";
    private static final String LINK = "Link Home ID";
    private static final String NOT_LINKED = "is not linked to this lake";

    private OidcProviderProcess provider;
    private ShardedLakes lakes;
    private int otherPort;

    @BeforeAll
    @Override
    protected void startLake(@TempDir Path data) {
        Chromium.shared(); // Skips the class if there is no browser.
        int port = FreePorts.one();
        otherPort = FreePorts.one();
        provider = new OidcProviderProcess(port, otherPort);
        lakes = new ShardedLakes(data, provider.settings(port));
        lake = lakes.coordinator();
        provider.run("start");
    }

    @AfterAll
    @Override
    protected void stopLake() {
        if (provider != null) {
            provider.close();
        }
        if (lakes != null) {
            lakes.close();
        }
    }

    @AfterEach
    void repairProvider() {
        provider.run("fault none");
    }

    private BrowserSession openTab(Screen screen) {
        return open(screen).expecting("asked elsewhere: " + provider.origin()).expecting("Failed to load resource");
    }

    /** Sends a request from outside the page, with the provider's cookies but without the page's session. */
    private APIResponse send(BrowserSession tab, String bearer, String request, JsonObject body) {
        String[] parts = request.split(" ", 2);
        var options = RequestOptions.create()
                .setMethod(parts[0])
                .setHeader("Authorization", "Bearer " + bearer)
                .setData(body.encode());
        return tab.page.request().fetch(lake.url() + "/api/" + parts[1], options);
    }

    private JsonObject get(BrowserSession tab, String bearer, String path) {
        return read(200, send(tab, bearer, "GET " + path, new JsonObject()));
    }

    private static JsonObject read(int status, APIResponse response) {
        assertEquals(status, response.status(), response.text());
        return new JsonObject(response.text());
    }

    private static void assertRefused(int status, String code, APIResponse response) {
        assertEquals(code, read(status, response).getString("code"));
    }

    private static JsonObject createSecret() {
        return JsonObject.of("secret", UUID.randomUUID() + "-" + UUID.randomUUID());
    }

    /** Goes through a flow without the page, and returns the body that completes it. */
    private JsonObject authorize(BrowserSession tab, String bearer, String purpose, String user) {
        JsonObject flow = createSecret();
        String url = read(200, send(tab, bearer, "POST oidc/" + purpose + "/start", flow))
                .getString("url");
        while (!url.startsWith(lake.url() + "/")) {
            var options = RequestOptions.create().setMaxRedirects(0);
            APIResponse response = url.contains("/login/")
                    ? tab.page.request().post(url, options.setData("user=" + user))
                    : tab.page.request().get(url, options);
            assertEquals(303, response.status(), response.text());
            url = URI.create(url).resolve(response.headers().get("location")).toString();
        }
        for (String parameter : URI.create(url).getQuery().split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            flow.put(pair[0], pair[1]);
        }
        return flow;
    }

    private String openSession(BrowserSession tab, String token) {
        return read(200, send(tab, "", "POST session", JsonObject.of("token", token)))
                .getString("secret");
    }

    /** Adds a member who links the provider's user of the same name, and returns the member's session. */
    private String addLinkedMember(BrowserSession tab, String name) {
        String session =
                openSession(tab, lakes.add(name).getJsonObject("invitation").getString("code"));
        read(200, send(tab, session, "POST oidc/link", authorize(tab, session, "link", name)));
        return session;
    }

    private void acceptInvitation(BrowserSession tab, LakeUnderTest home, String name) {
        tab.page.navigate(home.url() + "/#invitation="
                + lakes.add(name).getJsonObject("invitation").getString("code"));
        tab.button("Accept invitation").click();
    }

    private static String awaitAccountName(BrowserSession tab) {
        tab.byTestId("empty").waitFor();
        return (String) tab.page.evaluate("""
                async () => {
                  const headers = { Authorization: `Bearer ${localStorage.getItem('lake-session')}` }
                  return (await (await fetch('/api/session', { headers })).json()).account.name
                }""");
    }

    @Test
    void aMemberLinksByInvitationSignsInAndUnlinks() {
        try (BrowserSession phone = openTab(Screen.PHONE);
                BrowserSession desktop = openTab(Screen.DESKTOP)) {
            acceptInvitation(phone, lake, "Ann");
            phone.button("Continue without a password").click();
            String token = phone.byTestId("new-token").locator("code").textContent();
            phone.button("Choose a password").click();
            phone.button(LINK).waitFor();
            phone.checkPage("oidc-invitation-phone");
            phone.button(LINK).click();
            logIn(phone, "ann");
            phone.awaitText("You can now sign in with Home ID as ann.");
            assertThat(phone.byTestId("new-token")).containsText(token);
            phone.checkPage("oidc-linked-phone");

            desktop.go("#/settings/account").button(SIGN_IN).waitFor();
            desktop.checkPage("oidc-sign-in-desktop");
            desktop.button(SIGN_IN).click();
            logIn(desktop, "namesake");
            desktop.awaitText(NOT_LINKED);
            assertEquals(lake.url() + "/oidc-callback", desktop.page.url());
            desktop.checkPage("oidc-failed-desktop");

            desktop.page.context().clearCookies();
            desktop.page.getByText("Back").click();
            desktop.button(SIGN_IN).click();
            logIn(desktop, "ann");
            assertThat(desktop.byTestId("oidc-identity")).containsText("Last used");
            desktop.button(LINK).scrollIntoViewIfNeeded();
            desktop.checkPage("oidc-settings-desktop");

            String other = read(200, send(phone, "", "POST oidc/sign-in", authorize(phone, "", "sign-in", "ann")))
                    .getString("secret");
            desktop.button("Unlink: ann").click();
            desktop.byTestId("confirm").click();
            desktop.awaitText("Link your account at Home ID");
            assertRefused(401, "token-unknown", send(phone, other, "GET session", new JsonObject()));
            assertEquals(
                    2, get(phone, token, "sessions").getJsonArray("sessions").size());
            assertRefused(
                    401, "identity-unknown", send(phone, "", "POST oidc/sign-in", authorize(phone, "", "sign-in", "")));
        }
    }

    @Test
    void onlyARecentSessionLinksAnIdentity() {
        try (BrowserSession tab = openTab(Screen.PHONE)) {
            String session = addLinkedMember(tab, "bea");
            JsonObject begun = authorize(tab, session, "link", "bea");
            JsonObject second = authorize(tab, session, "link", "bea");
            String administrator = openSession(tab, lake.token());
            JsonObject taken = authorize(tab, administrator, "link", "bea");
            assertRefused(409, "identity-taken", send(tab, administrator, "POST oidc/link", taken));
            // A session from the future was opened before the clock was set back, so its age is unknown.
            lake.database().execute("update session set created = now() + interval '1 day'");
            assertRefused(403, "sign-in-stale", send(tab, session, "POST oidc/link/start", createSecret()));
            assertRefused(403, "sign-in-stale", send(tab, session, "POST oidc/link", second));
            ageSessions();
            assertRefused(403, "sign-in-stale", send(tab, session, "POST oidc/link", begun));
            assertRefused(403, "sign-in-stale", send(tab, lake.token(), "POST oidc/link/start", createSecret()));
        }
    }

    private void ageSessions() {
        lake.database().execute("update session set created = now() - interval '16 minutes'");
    }

    @Test
    @Tag("slow")
    void settingsExplainWhyLinkingFailsUntilItSucceeds() {
        try (BrowserSession tab = openTab(Screen.PHONE)) {
            addLinkedMember(tab, "hal");
            tab.page.navigate(lake.link());
            tab.byTestId("empty").waitFor();
            ageSessions();
            tab.go("#/settings/account").button(LINK).click();
            tab.button("Sign in again").scrollIntoViewIfNeeded();
            tab.checkPage("oidc-stale-phone");
            tab.button("Sign in again").click();
            tab.page.getByLabel("Access token").fill(lake.token());
            tab.page.keyboard().press("Enter");
            tab.button(LINK).click();
            tab.button("Cancel").click();
            tab.awaitText("The sign-in was cancelled");
            tab.button("Try again").click();
            logIn(tab, "hal");
            tab.awaitText("already linked to another account");
            tab.page.context().clearCookies();
            tab.button("Try again").click();
            logIn(tab, "admin");
            assertThat(tab.byTestId("oidc-identity")).containsText("admin");
        }
    }

    @Test
    void aFaultyTokenIsRefusedAndANewKeyIsAccepted() {
        try (BrowserSession tab = openTab(Screen.PHONE)) {
            addLinkedMember(tab, "cem");
            var reasons = new LinkedHashMap<String, String>();
            reasons.put("issuer", "has the wrong issuer");
            reasons.put("audience", "has the wrong audience");
            reasons.put("signature", "has no valid signature");
            reasons.put("nonce", "has the wrong nonce");
            reasons.put("expiry", "has expired");
            Locator start = tab.go("").button(SIGN_IN).or(tab.button("Try again"));
            reasons.forEach((fault, reason) -> {
                provider.run("fault " + fault);
                start.click();
                tab.awaitText("The provider's ID token " + reason);
            });
            tab.checkPage("oidc-failed-phone");

            provider.run("rotate");
            provider.run("fault retired-key");
            start.click();
            tab.awaitText("has no valid signature");
            assertEquals(0, tab.number("() => localStorage.getItem('lake-session')?.length ?? 0"));
            provider.run("fault none");
            start.click();
            assertEquals("cem", awaitAccountName(tab));
        }
    }

    @Test
    void aCodeWorksOnceAndOnlyInItsOwnFlow() {
        try (BrowserSession tab = openTab(Screen.DESKTOP)) {
            tab.go("").button(SIGN_IN).click();
            tab.page.getByLabel("Provider user").waitFor();

            String session = addLinkedMember(tab, "dan");
            JsonObject signIn = authorize(tab, "", "sign-in", "dan");
            tab.page.navigate(lake.url() + "/oidc-callback?code=" + signIn.getString("code") + "&state="
                    + signIn.getString("state"));
            tab.awaitText("was not started in this tab");

            JsonObject link = authorize(tab, session, "link", "dan");
            assertRefused(400, "oidc-state-wrong", send(tab, session, "POST oidc/link", signIn));
            assertRefused(400, "oidc-state-wrong", send(tab, "", "POST oidc/sign-in", link));
            assertRefused(400, "oidc-state-wrong", send(tab, openSession(tab, lake.token()), "POST oidc/link", link));
            JsonObject mixed = signIn.copy().put("code", link.getString("code"));
            assertRefused(400, "oidc-code-refused", send(tab, "", "POST oidc/sign-in", mixed));
            assertRefused(400, "body-malformed", send(tab, "", "POST oidc/sign-in", mixed.put("secret", "short")));

            read(200, send(tab, "", "POST oidc/sign-in", signIn));
            assertRefused(400, "oidc-code-refused", send(tab, "", "POST oidc/sign-in", signIn));
        }
    }

    @Test
    void aDisabledMemberIsRefusedAndTheAuditLogSaysSo() {
        try (BrowserSession tab = openTab(Screen.DESKTOP)) {
            String session = addLinkedMember(tab, "eva");
            read(200, send(tab, "", "POST oidc/sign-in", authorize(tab, "", "sign-in", "eva")));
            lake.database().execute("update account set disabled = true where name = 'eva'");
            assertRefused(
                    401, "account-disabled", send(tab, "", "POST oidc/sign-in", authorize(tab, "", "sign-in", "eva")));
            lake.database().execute("update account set disabled = false where name = 'eva'");
            assertEquals(
                    2, get(tab, session, "sessions").getJsonArray("sessions").size());
            assertEquals(
                    List.of("identity-linked eva", "sign-in openid-connect", "sign-in-failed openid-connect"),
                    get(tab, session, "audit").getJsonArray("entries").stream()
                            .map(JsonObject.class::cast)
                            .map(entry -> entry.getString("action") + " " + entry.getString("subject"))
                            .filter(entry -> entry.matches("identity.*|.*openid.*"))
                            .sorted()
                            .toList());
        }
    }

    @Test
    void signInRecoversWhenTheProviderReturns() {
        try (BrowserSession tab = openTab(Screen.DESKTOP)) {
            addLinkedMember(tab, "fay");
            JsonObject begun = authorize(tab, "", "sign-in", "fay");
            IntSupplier start = () ->
                    send(tab, "", "POST oidc/sign-in/start", createSecret()).status();
            provider.run("stop");
            try {
                assertRefused(503, "oidc-unreachable", send(tab, "", "POST oidc/sign-in", begun));
                tab.go("");
                Await.until("the lake has noticed the outage", () -> start.getAsInt() == 503);
                tab.button(SIGN_IN).click();
                tab.awaitText("The provider cannot be reached.");
            } finally {
                provider.run("start");
            }
            Await.until("the lake reaches the provider", () -> start.getAsInt() == 200);
            tab.button(SIGN_IN).click();
            assertEquals("fay", awaitAccountName(tab));
        }
    }

    /** It runs last, because the other tests are about a lake without shards. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theWrongShardSendsTheBrowserToTheRightOne() {
        LakeUnderTest other = lakes.startStandalone("eu", provider.settings(otherPort));
        assertEquals(201, lakes.join("eu").statusCode());
        try (BrowserSession tab = openTab(Screen.DESKTOP).expecting("asked elsewhere: " + other.url())) {
            lakes.placeOn("main");
            String session = addLinkedMember(tab, "gus");
            lakes.move(get(tab, session, "session").getJsonObject("account").getInteger("id"), "eu");

            String administrator = openSession(tab, lake.token());
            JsonObject link = authorize(tab, administrator, "link", "gus");
            assertRefused(409, "identity-taken", send(tab, administrator, "POST oidc/link", link));

            tab.go("").button(SIGN_IN).click();
            assertEquals("gus", awaitAccountName(tab));
            assertTrue(tab.page.url().startsWith(other.url() + "/"), tab.page.url());
        }
    }
}
