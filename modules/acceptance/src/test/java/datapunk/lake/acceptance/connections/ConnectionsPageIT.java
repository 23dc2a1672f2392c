package datapunk.lake.acceptance.connections;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.MockAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
            session.awaitText("No secure connection to");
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
            form.locator("[maxlength=\"100\"]").fill("Mine");
            lake.database().execute("update connection set name = 'Theirs'");
            password.press("Enter");
            assertThat(session.byTestId("conflict")).containsText("Theirs");
            assertEquals(
                    0,
                    session.number("() => JSON.stringify(localStorage).split('" + Dovecot.PASSWORD + "').length - 1"));
            session.button("Replace with mine").click();
            assertThat(row).not().hasAttribute("data-state", "failed");

            session.button("Remove").click();
            row.getByTestId("confirm").click();
            assertThat(row).hasAttribute("data-state", "removed");
            assertThat(row.locator("button:visible")).hasText("Remove its data");
        }
    }

    @Test
    void anOutlookMailboxSignsInWithACodeAndAgainOnceThatHasExpired() throws IOException {
        try (var server = Dovecot.acceptTokens();
                var authority = new MockAuthority();
                BrowserSession session = open(Screen.PHONE)) {
            authority.setLifetime(200);
            deliver(server, "INBOX", "Honey");
            deliver(server, "Junk Email", "Prize");
            session.page.navigate(lake.link());
            session.awaitIdle()
                    .go("#/settings/connections")
                    .button("Add a connection")
                    .click();
            Locator form = session.byTestId("connection-form");
            form.getByLabel("Provider").selectOption("outlook.office365.com");
            form.getByLabel("Server address").fill(server.url());
            form.getByLabel("User name").fill("nora");
            form.getByLabel("Client ID").fill(MockAuthority.CLIENT_ID);
            form.getByLabel("Name of the connection").fill("Outlook");
            session.awaitText("More options").click();
            form.getByLabel("Tenant").fill(authority.url());
            form.getByLabel("Trusted certificate")
                    .fill(Files.readString(server.keys().certificate()));
            form.getByLabel("Allow unencrypted").check();
            form.getByLabel("Client ID").press("Enter");
            assertThat(session.awaitText(MockAuthority.USER_CODE)).isInViewport();
            session.checkPage("connection-sign-in");
            authority.approve("nora");
            Locator row = session.page.getByLabel("Outlook", new Page.GetByLabelOptions().setExact(true));
            assertThat(row).hasAttribute("data-state", "synced");
            row.getByText("1 of 1 fetched · Left out: 1 in spam").click();
            session.checkPage("connection-counts");

            authority.revoke();
            row.getByText("Sync now").click();
            assertThat(row).hasAttribute("data-state", "failed");
            session.checkPage("connection-expired");
            session.button("Sign in again").click();
            authority.approve("nora");
            session.button("Sign in and connect").click();
            assertThat(row).hasAttribute("data-state", "synced");
        } finally {
            lake.database().execute("delete from connection where name = 'Outlook'");
        }
    }

    @Test
    void anErrorHasOneReasonAndItsSwitchAndImportedPhonesArePastDevices(@TempDir Path folder) throws IOException {
        load(Files.writeString(folder.resolve("Records.json"), """
                {"locations": [{"latitudeE7": 520000000, "longitudeE7": 50000000, "deviceTag": 77, "timestamp": "2019-05-01T12:00:00Z"}]}"""));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try (BrowserSession session = open(Screen.PHONE).expecting("Failed to load resource")) {
            session.page.navigate(lake.link());
            session.awaitIdle().go("#/settings/connections");
            assertThat(session.page.locator("section:has(> h2:text-is('Past devices')) li"))
                    .containsText("77");
            assertThat(session.page.locator("section:has(> h2:text-is('Devices')) li"))
                    .hasCount(0);
            session.awaitText("Past devices").scrollIntoViewIfNeeded();
            session.checkPage("past-devices");

            session.button("Add a connection").click();
            Locator form = session.byTestId("connection-form");
            form.getByLabel("Type").selectOption("ics");
            form.getByLabel("Address of the calendar")
                    .fill("http://127.0.0.1:" + server.getAddress().getPort() + "/gone.ics");
            Locator allow = form.getByLabel("Allow unencrypted");
            assertThat(allow).isHidden();
            session.button("Test").click();
            assertThat(form.getByTestId("connection-problem")).containsText("or allow unencrypted connections.");
            allow.check();
            session.checkPage("connection-unencrypted");
            session.button("Test").click();
            assertThat(form.getByTestId("connection-problem")).hasText("The server has nothing at this address.");
        } finally {
            server.stop(0);
        }
    }

    private static void deliver(Dovecot server, String mailbox, String subject) throws IOException {
        String email =
                "From: a@example.org\nMessage-ID: <%s@example.org>\nDate: 1 May 2019 12:00:00 +0000\nSubject: %<s\n\nJars\n"
                        .formatted(subject);
        server.deliver("nora", mailbox, email.getBytes(UTF_8), Instant.parse("2019-05-01T12:00:00Z"));
    }
}
