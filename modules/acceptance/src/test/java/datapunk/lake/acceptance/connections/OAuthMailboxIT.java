package datapunk.lake.acceptance.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.MockAuthority;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mailboxes that are opened with OAuth: Dovecot checks the tokens, and a mock issues them. */
@Tag("integrity")
class OAuthMailboxIT {
    @TempDir
    static Path folder;

    private static Dovecot server;
    private static MockAuthority authority;
    private static LakeUnderTest lake;
    private static ConnectionClient client;

    @BeforeAll
    static void start() throws IOException {
        server = Dovecot.acceptTokens();
        authority = new MockAuthority();
        // Such a token is refreshed for each session.
        authority.setLifetime(200);
        lake = LakeUnderTest.fresh(folder);
        client = new ConnectionClient(lake.url(), lake.token());
    }

    @AfterAll
    static void stop() {
        server.close();
        authority.close();
        lake.close();
    }

    private static JsonObject describe(SyncedMailbox box) throws IOException {
        return box.describe()
                .put("password", "")
                .put("allowUnencrypted", true)
                .put("oauth", JsonObject.of("clientId", MockAuthority.CLIENT_ID, "tenant", authority.url()));
    }

    private static JsonObject advance(JsonObject settings) {
        JsonObject step = client.send(200, "POST", "connections/sign-in", settings);
        return settings.copy().put("ticket", step.getString("ticket"));
    }

    private static JsonObject signIn(SyncedMailbox box) throws IOException {
        authority.approve(box.user());
        return advance(advance(describe(box)));
    }

    private static String refuse(ConnectionClient account, JsonObject settings) {
        return account.send(400, "POST", "connections", settings).getString("code");
    }

    @Test
    void eachRefreshTokenIsKeptAndAnExpiredGrantLosesNothing() throws IOException {
        var box = new SyncedMailbox(server, "ann", lake.database());
        box.deliver("INBOX", "a");
        String id = client.add(signIn(box));
        assertEquals("synced", client.awaitResult(id));
        int issued = authority.countIssued();
        client.send(200, "POST", "connections/test", describe(box).put("id", id));
        client.send(200, "PUT", "connections/" + id, describe(box).put("name", "Outlook"));
        assertEquals("synced", client.awaitResult(id));
        assertEquals(issued + 3, authority.countIssued());
        assertFalse((client.get("connections")
                        + lake.database().queryText("select string_agg(c::text, '') from connection c"))
                .contains("refresh+"));

        authority.revoke();
        box.deliver("INBOX", "b");
        assertEquals("sign-in-expired", client.sync(id, false));
        assertEquals("0", lake.database().queryText("select count(due) from connection where id = '" + id + "'"));
        client.send(200, "PUT", "connections/" + id, signIn(box));
        assertEquals("synced", client.awaitResult(id));
        assertEquals("a b", box.listSubjects());
        assertEquals(1, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
    }

    @Test
    void aTicketIsOnlyForItsAccountAndServerOnceItIsDone() throws IOException {
        var box = new SyncedMailbox(server, "bob", lake.database());
        assertEquals("connection-invalid", refuse(client, describe(box)));
        assertEquals("connection-invalid", refuse(client, advance(advance(describe(box)))));
        assertEquals("sign-in-expired", refuse(client, describe(box).put("ticket", "A=A")));
        JsonObject done = signIn(box);
        assertEquals("sign-in-expired", refuse(new ConnectionClient(lake.url(), lake.createAccount()), done));
        assertEquals(
                "sign-in-expired", refuse(client, done.copy().put("address", "imap://127.0.0.1:" + server.port())));
        assertEquals("sign-in-refused", refuse(client, done.copy().put("user", "another")));
    }

    @Test
    void theCommandShowsTheCodeAndSaysHowToSignInAgain() throws IOException {
        new SyncedMailbox(server, "eve", lake.database()).deliver("INBOX", "a");
        try (var program = new LakeProgram(folder, lake.database().url())) {
            assertTrue(program.run("connections", "add", "imap", "--preset", "outlook", "--user", "eve")
                    .err()
                    .contains("--client-id"));
            authority.approve("eve");
            String add =
                    "connections add imap --name Eve --user eve --allow-unencrypted --address %s --certificate %s --client-id %s --tenant %s"
                            .formatted(
                                    server.url(),
                                    server.keys().certificate(),
                                    MockAuthority.CLIENT_ID,
                                    authority.url());
            String said = program.run(add.split(" ")).out();
            assertTrue(said.contains("enter the code " + MockAuthority.USER_CODE) && said.contains("1 of 1"), said);
            assertEquals(0, program.run("connections", "test", "Eve").code());
            authority.revoke();
            assertTrue(program.run("connections", "sync", "Eve").out().contains("To sign in again: "));
            authority.approve("eve");
            assertEquals(0, program.run("connections", "change", "Eve").code());
        }
    }
}
