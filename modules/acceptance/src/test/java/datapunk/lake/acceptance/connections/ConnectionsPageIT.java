package datapunk.lake.acceptance.connections;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Dovecot;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings of connections and the list of their imports, with a real mail server. */
@Tag("smoke")
class ConnectionsPageIT extends BrowserTestCase {
    ConnectionsPageIT() {
        super(With.TOKEN);
    }

    @Test
    void aMailboxIsConnectedRepairedAndRemoved() throws IOException {
        try (var server = new Dovecot();
                BrowserSession session = open(Screen.PHONE).expecting("Failed to load resource")) {
            deliver(server, "INBOX", "Honey");
            deliver(server, "Newsletters", "Wax");
            session.page.navigate(lake.link());
            session.awaitIdle().go("#/add").awaitText("Add a connection").click();
            session.button("Add a connection").click();
            Locator form = session.byTestId("connection-form");
            Locator password = form.locator("[type=password]");
            form.getByLabel("Server address").fill(server.url());
            form.getByLabel("User name").fill("nora");
            password.fill(Dovecot.PASSWORD);
            password.press("Enter");
            session.awaitText("The secure connection failed.");
            session.awaitText("More options").click();
            form.getByLabel("Trusted certificate")
                    .fill(Files.readString(server.keys().certificate()));
            session.button("Test and choose folders").click();
            form.getByLabel("Newsletters").uncheck();
            session.checkPage("connection-form");
            password.press("Enter");
            Locator row = session.byTestId("connection");
            assertThat(row).hasAttribute("data-state", "synced");
            session.awaitText("1 of 1 fetched").click();
            assertThat(row.getByText("INBOX: 1 of 1 fetched")).isVisible();
            assertEquals("{INBOX}", lake.database().queryText("select folders::text from connection"));

            lake.database().execute("update connection set key_id = 'lost'");
            row.getByText("1 import").click();
            session.byTestId("connection-imports").getByTestId("ledger").click();
            assertThat(session.byTestId("undo")).isEnabled();
            session.go("#/settings/connections")
                    .button("Enter the password again")
                    .click();
            password.fill(Dovecot.PASSWORD);
            password.press("Enter");
            assertThat(row).not().hasAttribute("data-state", "failed");

            session.button("Remove").click();
            row.getByTestId("confirm").click();
            assertThat(row).hasAttribute("data-state", "removed");
            assertThat(row.locator("button:visible")).hasText("Remove its data");
        }
    }

    private static void deliver(Dovecot server, String mailbox, String subject) throws IOException {
        String email =
                "From: a@example.org\nMessage-ID: <%s@example.org>\nDate: 1 May 2019 12:00:00 +0000\nSubject: %<s\n\nJars\n"
                        .formatted(subject);
        server.deliver("nora", mailbox, email.getBytes(UTF_8), Instant.parse("2019-05-01T12:00:00Z"));
    }
}
