package datapunk.lake.acceptance.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.model.program.CommandName;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Signing in with the access token or a printed link, and signing out. */
@Tag("integrity")
class SignInIT extends BrowserTestCase {
    private static final String REFUSED = "status of 401";
    private static final String SOCKET_REFUSED = "HTTP Authentication failed";
    private static final String STORED =
            "() => JSON.stringify([{...localStorage}, {...sessionStorage}, document.cookie, history.state])";

    SignInIT() {
        super(With.TOKEN);
    }

    @Test
    void aFirstVisitIsExplainedOnEveryScreenAndNeedsTheRightToken() {
        try (BrowserSession session = open(Screen.DESKTOP).expecting(REFUSED)) {
            assertHintNamesTheCommandWithoutItsFolders(session);
            for (Screen screen : List.of(Screen.PHONE, Screen.PHONE.dark(), Screen.DESKTOP.light(), Screen.DESKTOP)) {
                session.showOn(screen).checkPage("sign-in-" + screen.width() + "-" + screen.scheme());
            }
            signInAfterAWrongToken(session);
        }
    }

    private void signInAfterAWrongToken(BrowserSession session) {

        session.page.getByLabel("Access token").fill("not-the-token");
        session.button("Sign in").click();
        session.awaitText("Invalid access token");
        session.page.getByLabel("Access token").fill(lake.token());
        session.button("Sign in").click();
        session.byTestId("empty").waitFor();
        String stored = (String) session.page.evaluate(STORED);
        assertFalse(stored.contains(lake.token()), "the browser keeps a session, not the token");
        assertEquals(List.of(), session.page.context().cookies(), "other ports would get a cookie too");
        session.page.reload();
        session.byTestId("empty").waitFor();
    }

    @Test
    void aLinkOpensOnlyTheFirstBrowserAndItsCodeLeavesTheAddress() {
        String link = lake.link();
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.page.navigate(link);
            session.byTestId("empty").waitFor();
            assertFalse(session.page.url().contains("code="), session.page::url);

            session.page.navigate("about:blank");
            session.expecting(REFUSED).page.navigate(link);
            session.byTestId("empty").waitFor();
        }
        try (BrowserSession other = open(Screen.PHONE).expecting(REFUSED)) {
            other.page.navigate(link);
            other.page.getByLabel("Access token").waitFor();
            for (Screen screen : List.of(Screen.PHONE, Screen.PHONE.dark(), Screen.DESKTOP, Screen.DESKTOP.light())) {
                other.showOn(screen).awaitText("This sign-in link is no longer valid");
                other.screenshot("link-used-" + screen.width() + "-" + screen.scheme());
            }
            assertFalse(other.page.url().contains("code="), other.page::url);
        }
    }

    @Test
    void aBrowserIsSignedOutFromAnotherAndNoticesItByItself() {
        try (BrowserSession phone = open(Screen.PHONE).expecting(REFUSED).expecting(SOCKET_REFUSED);
                BrowserSession desktop = open(Screen.DESKTOP).expecting(REFUSED).expecting(SOCKET_REFUSED)) {
            phone.page.navigate(lake.link());
            phone.byTestId("empty").waitFor();
            desktop.page.navigate(lake.link());
            desktop.byTestId("empty").waitFor();
            desktop.go("#/sessions").byTestId("browsers").waitFor();
            desktop.assertAccessible();
            desktop.screenshot("sessions-desktop");
            phone.go("#/sessions").byTestId("browsers").waitFor();
            phone.assertAccessible();
            phone.screenshot("sessions-phone");
            desktop.page
                    .locator("[data-testid=browsers] button:not([aria-label$='this browser'])")
                    .click();
            phone.page.getByLabel("Access token").waitFor();
            phone.page.navigate("about:blank");
            phone.page.navigate(lake.link());
            phone.byTestId("empty").waitFor();
            phone.go("#/sessions").button("Sign out of all browsers").click();
            phone.page.getByLabel("Access token").waitFor();
            desktop.page.getByLabel("Access token").waitFor();
        }
    }

    private static void assertHintNamesTheCommandWithoutItsFolders(BrowserSession session) {
        String before = CommandName.typed();
        System.setProperty(CommandName.PROPERTY, "java -jar /home/nora/lake.jar");
        try {
            session.go("").awaitText("run java -jar lake.jar link on the server");
            assertFalse(session.page.content().contains("nora"));
        } finally {
            System.setProperty(CommandName.PROPERTY, before);
        }
    }
}
