package datapunk.lake.acceptance.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.WaitForSelectorState;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AccountClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The administrator invites, disables, resets and deletes a member, who uses the lake on a phone. */
@Tag("integrity")
class AccountsPageIT extends BrowserTestCase {
    private static final String REFUSED = "status of 401";
    private static final String SOCKET_REFUSED = "HTTP Authentication failed";
    private static final String NAME = "Zoë <b>*";

    AccountsPageIT() {
        super(With.TOKEN);
    }

    private BrowserSession openAsAdministrator(Screen screen) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        session.byTestId("empty").waitFor();
        return session;
    }

    private static String shownValue(BrowserSession session, String testId) {
        return session.byTestId(testId).locator("code").textContent();
    }

    @Test
    void aMemberIsInvitedDisabledAndReset() {
        try (BrowserSession admin = openAsAdministrator(Screen.DESKTOP).expecting("status of 409");
                BrowserSession phone = open(Screen.PHONE).expecting(REFUSED).expecting(SOCKET_REFUSED)) {
            admin.go("#/accounts").page.getByPlaceholder("Name").fill("owner");
            admin.page.keyboard().press("Enter");
            admin.awaitText("An account with that name already exists.");
            admin.page.getByPlaceholder("Name").fill(NAME);
            admin.button("Add member").click();
            String link = shownValue(admin, "invitation");
            admin.awaitText("Invited · Link valid until");
            admin.checkPage("accounts-desktop");

            phone.page.navigate(link);
            phone.button("Accept invitation").waitFor();
            phone.checkPage("invitation-phone");
            phone.button("Accept invitation").click();
            phone.button("Continue without a password").click();
            String token = shownValue(phone, "new-token");
            phone.page.reload();
            phone.button("Continue without a password").click();
            assertEquals(token, shownValue(phone, "new-token"));
            phone.checkPage("invitation-token-phone");
            phone.button("I have saved it").click();
            phone.byTestId("empty").waitFor();
            assertFalse(phone.page
                    .evaluate("() => JSON.stringify([{...localStorage}, {...sessionStorage}])")
                    .toString()
                    .contains(token));

            admin.button("Disable: " + NAME).click();
            phone.awaitText("This account is disabled.");
            admin.button("Undo").click();
            admin.awaitText("Enabled " + NAME);
            phone.page.getByLabel("Access token").fill(token);
            phone.button("Sign in").click();
            phone.byTestId("empty").waitFor();

            admin.button("Done").click();
            admin.button("Reset access: " + NAME).click();
            admin.byTestId("confirm").click();
            admin.byTestId("invitation").waitFor();
            phone.page.getByLabel("Access token").waitFor();
            phone.page.navigate(link);
            phone.button("Accept invitation").click();
            phone.awaitText("This invitation has already been used or has expired.");
        }
    }

    private void deleteOnceTheNameIsTyped(BrowserSession session) {
        session.button("Delete: Cleo").click();
        session.awaitText("0 points and 0 measurements");
        session.page.getByLabel("Type the member’s name").fill("Cle");
        session.page.keyboard().press("Enter");
        assertTrue(session.byTestId("confirm").isDisabled());
        session.checkPage("accounts-delete-phone");
        session.page.keyboard().type("o");
        session.page.keyboard().press("Enter");

        Locator row = session.byTestId("account").filter(new Locator.FilterOptions().setHasText("Cleo"));
        session.awaitText("Cleo is being deleted.");
        lake.database().execute("update account set deleted = deleted - interval '10 seconds'");
        row.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    }

    @Test
    void aMemberIsDeletedOnAPhoneAndAnotherSeesNoSystemPages() {
        try (var client = lake.newClient();
                BrowserSession session = openAsAdministrator(Screen.PHONE)) {
            String link = new AccountClient(client)
                    .add("Ben", Duration.ofHours(1))
                    .getJsonObject("invitation")
                    .getString("code");
            new AccountClient(client).add("Cleo", Duration.ofHours(1));
            session.go("#/accounts").checkPage("accounts-phone");
            deleteOnceTheNameIsTyped(session);

            session.page.navigate(lake.url() + "/#invitation=" + link);
            session.awaitText("This browser is signed in as owner.");
            session.button("Accept invitation").click();
            session.button("Continue without a password").click();
            session.button("I have saved it").click();
            session.byTestId("empty").waitFor();

            // Any request for an administrator's route would fail the test with its status.
            session.go("#/settings/account").awaitText("Your account");
            session.checkPage("settings-member-phone");
            List<String> pages =
                    List.of("status", "accounts", "alerts", "pipeline", "traces", "indexes", "cache", "cluster");
            session.byTestId("menu-more").click();
            session.page.locator("nav.tabs").getByText("Sign out").waitFor();
            pages.forEach(page -> assertEquals(
                    0, session.page.locator("a[href='#/" + page + "']").count(), page));
            pages.forEach(page -> session.go("#/" + page).awaitText("Only the administrator can open this page."));
        }
    }
}
