package datapunk.lake.acceptance.security;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import org.junit.jupiter.api.Test;

/** The audit log, and the expiry of API keys. */
class AuditPageIT extends BrowserTestCase {
    AuditPageIT() {
        super(With.TOKEN, With.CURRENT_DATE);
    }

    @Test
    void aKeyThatExpiresIsListedAndRecorded() {
        lake.database().execute("""
                insert into audit_entry (shard_key, at, action, actor, address, browser, subject, count)
                select 1, now() - n * interval '1 day', 'sign-in-failed', 'unknown',
                       '2001:db8:85a3:8d3:1319:8a2e:370:' || n, 'curl', 'password', n
                from generate_series(1, 60) n
                """);
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.page.navigate(lake.link());
            Locator form = session.awaitIdle().go("#/settings/connections").byTestId("api-keys");
            form.locator("summary").click();
            form.getByLabel("Name").fill("Assistant");
            form.getByText("Emails").click();
            form.getByLabel("Expires").selectOption("30");
            session.checkPage("key-expiry-desktop");
            session.button("Create key").click();
            assertThat(session.byTestId("api-key")).containsText("Expires ");
            lake.database().execute("update api_key set expires = now() - interval '1 day'");
            session.page.reload();
            assertThat(session.byTestId("api-key")).containsText("Expired ");

            session.go("#/settings/account").page.getByLabel("View: Audit log").press("Enter");
            Locator entries = session.page.getByTestId("audit-entry");
            assertThat(entries).hasCount(50);
            assertThat(entries.first()).containsText("API key created Assistant");
            assertThat(entries.nth(1)).containsText("Signed in with a link");
            session.checkPage("audit-desktop");

            session.page.setViewportSize(Screen.PHONE.width(), Screen.PHONE.height());
            session.checkPage("audit-phone");
            session.button("Failed sign-ins").click();
            assertThat(entries.first()).containsText("Sign-in failed");
            session.button("Show older entries").press("Enter");
            assertThat(entries).hasCount(60);
            assertThat(entries.nth(50)).isFocused();
            assertThat(entries.last()).containsText("with a password, 60 times");

            session.button("Exports").click();
            assertThat(session.byTestId("audit-empty")).hasText("Nothing has been recorded in this category.");
        }
    }
}
