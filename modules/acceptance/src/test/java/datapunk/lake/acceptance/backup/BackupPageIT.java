package datapunk.lake.acceptance.backup;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings › Backup in a new lake. */
@Tag("integrity")
class BackupPageIT extends BrowserTestCase {
    private static final String PASSWORD = "correct horse battery";

    BackupPageIT() {
        super(With.TOKEN);
        settings.put("LAKE_BACKUP_KEEP", "7");
    }

    @Test
    void theAdministratorConfirmsTheKeyBacksUpAndDeclinesASecondPlace(@TempDir Path folder) throws IOException {
        load(Files.writeString(folder.resolve("letter.txt"), "Dear Sam"));
        var members = new MemberLake(lake);
        String member = members.join("Emil").token();
        // Other parts can be degraded for a moment while the lake starts.
        Await.until(
                "only backups are degraded, which members do not see",
                () -> readHealth(member).equals("up")
                        && readHealth(lake.token()).equals("degraded"));
        assertEquals(200, members.send("", "GET", "/health/ready", "").statusCode());

        BrowserSession session = signInWithPassword(members);
        session.byTestId("backup-notice").getByText("Set up backup").click();
        assertThat(session.byTestId("backup-state")).containsText("Choose a second place");
        session.screenshot("backup-new");
        String key = confirmKey(session);

        session.button("Back up now").click();
        assertThat(session.byTestId("backup-contents")).containsText("Files kept in the lake");
        session.button("Do without a second place").click();
        session.byTestId("confirm").click();
        assertThat(session.byTestId("backup-state")).containsText("Backups stay in the data folder");
        session.checkPage("backup-declined");
        Await.until("the lake is up", () -> readHealth(lake.token()).equals("up"));

        String log = Await.value(
                "it is recorded",
                () -> Optional.of(members.send(lake.token(), "GET", "/api/audit", "")
                                .body())
                        .filter(entries -> entries.contains("backup-place-declined")));
        assertTrue(log.contains("recovery-key-shown"), log);
        assertFalse(log.contains(key));
    }

    private String readHealth(String token) {
        return MemberLake.json(200, new MemberLake(lake).send(token, "GET", "/api/health", ""))
                .getString("status");
    }

    /** Such a session never counts as confirmation. */
    private BrowserSession signInWithPassword(MemberLake members) {
        String name = MemberLake.json(200, members.setPassword(lake.token(), PASSWORD))
                .getString("name");
        String secret = MemberLake.json(200, members.signIn(name, PASSWORD)).getString("secret");
        assertEquals(
                "sign-in-stale",
                MemberLake.problem(403, members.send(secret, "PUT", "/api/backups/disk", "{\"id\":\"none\"}")));
        BrowserSession session = open(Screen.DESKTOP).expecting("403").expecting("400");
        session.page.addInitScript(
                "localStorage.setItem('lake-session', '%s'); localStorage.setItem('lake-account', '1')"
                        .formatted(secret));
        return session.go("#/settings");
    }

    private static String confirmKey(BrowserSession session) {
        session.button("Show key").click();
        type(session, "backup-password", "not the password");
        session.awaitText("The current password or access token is wrong.");
        type(session, "backup-password", PASSWORD);
        String key = session.byTestId("backup-key").innerText();
        session.checkPage("backup-key");
        session.button("I have saved it").click();
        type(session, "backup-key-typed", RecoveryKey.generate().text());
        session.awaitText("That is not your recovery key.");
        type(session, "backup-key-typed", key.toLowerCase(Locale.ROOT));
        assertThat(session.byTestId("backup-key-state")).containsText("Confirmed");
        return key;
    }

    private static void type(BrowserSession session, String field, String text) {
        session.byTestId(field).fill(text);
        session.byTestId(field).press("Enter");
    }
}
