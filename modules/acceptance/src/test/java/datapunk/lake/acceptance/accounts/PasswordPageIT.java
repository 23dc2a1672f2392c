package datapunk.lake.acceptance.accounts;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AccountClient;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member chooses, uses, changes, forgets and removes a password. */
@Tag("integrity")
@Tag("smoke")
class PasswordPageIT extends BrowserTestCase {
    private static final String NAME = "Zoë <b>*";
    private static final String FIRST = "correct horse battery";
    private static final String SECOND = "another long password";

    PasswordPageIT() {
        super(With.TOKEN);
    }

    private static void choose(BrowserSession session, String password, String repeated) {
        session.page.getByLabel("New password").fill(password);
        session.page.getByLabel("Repeat the password").fill(repeated);
        session.page.keyboard().press("Enter");
    }

    private static void enter(BrowserSession session, String password) {
        session.page.getByLabel("Name").fill(NAME);
        session.page.getByLabel("Password").fill(password);
        session.page.keyboard().press("Enter");
    }

    /** Password managers find the fields of a form by these values of the HTML standard. */
    private static void assertAutocomplete(BrowserSession session, String... expected) {
        assertEquals(
                List.of(expected),
                session.page
                        .locator("form[method=post] input")
                        .evaluateAll("all => all.map(input => input.autocomplete)"));
    }

    private String link(JsonObject invited) {
        return lake.url() + "/#invitation="
                + invited.getJsonObject("invitation").getString("code");
    }

    @Test
    void aPasswordIsChosenUsedChangedReplacedAndRemoved() {
        try (var client = lake.newClient();
                BrowserSession session =
                        open(Screen.PHONE).expecting("status of 401").expecting("status of 403")) {
            var accounts = new AccountClient(client);
            acceptInvitation(session, link(accounts.add(NAME, Duration.ofHours(1))));
            signOutAndIn(session);
            change(session);

            session.page.navigate(link(accounts.invite(NAME, Duration.ofHours(1))));
            session.button("Accept invitation").click();
            session.awaitText("Choose a new password");
            session.page.reload();
            choose(session, FIRST, FIRST);
            session.button("Open the lake").click();
            session.byTestId("empty").waitFor();

            session.go("#/settings/account").button("Remove password").click();
            session.page.getByLabel("Current password").fill(FIRST);
            session.page.keyboard().press("Enter");
            session.awaitText("No password");
            session.button("Sign out").click();
            assertThat(session.page.getByLabel("Access token")).isFocused();
        }
    }

    private static void acceptInvitation(BrowserSession session, String link) {
        session.page.navigate(link);
        session.button("Accept invitation").click();
        assertThat(session.page.getByLabel("New password")).isFocused();
        assertAutocomplete(session, "username", "new-password", "new-password");
        session.checkPage("password-invitation-phone");
        choose(session, FIRST, SECOND);
        session.awaitText("The two passwords differ.");
        // No button leaves the page while it has a password that is not saved.
        assertThat(session.page.locator("main button")).hasText(new String[] {"Save password"});
        assertThat(session.byTestId("new-token")).hasCount(0);
        choose(session, FIRST, FIRST);
        session.awaitText("Sign in with the name " + NAME + ".");
        assertThat(session.byTestId("new-token")).isVisible();
        session.checkPage("password-saved-phone");
        session.button("Open the lake").click();
        session.byTestId("empty").waitFor();
    }

    private static void signOutAndIn(BrowserSession session) {
        session.go("#/settings/account").button("Sign out").click();
        // Until the server has ended the session, the settings are shown, and they also have a field for a name.
        session.button("Use an access token").waitFor();
        enter(session, SECOND);
        session.awaitText("The name or password is wrong.");
        assertAutocomplete(session, "username", "current-password");
        session.checkPage("password-sign-in-phone");
        enter(session, FIRST);
        session.byTestId("password").waitFor();
        assertFalse(session.page
                .evaluate("() => JSON.stringify([{...localStorage}, {...sessionStorage}, location.href])")
                .toString()
                .contains("horse"));
    }

    private static void change(BrowserSession session) {
        session.button("Change password").click();
        Locator current = session.page.getByLabel("Current password");
        current.fill(SECOND);
        assertAutocomplete(session, "username", "current-password", "new-password", "new-password");
        choose(session, SECOND, SECOND);
        session.awaitText("The current password or access token is wrong.");
        session.checkPage("password-change-phone");
        current.fill(FIRST);
        session.page.keyboard().press("Enter");
        session.awaitText("Password saved");
        assertThat(session.button("Change password")).isFocused();
    }
}
