package datapunk.lake.acceptance.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.MailCorpus;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Syncs mailboxes from Dovecot. */
@Tag("integrity")
class ImapSyncIT {
    private static final JsonObject NONE = JsonObject.of();

    @TempDir
    static Path folder;

    private static Dovecot server;
    private static LakeUnderTest lake;
    private static ConnectionClient client;

    @BeforeAll
    static void start() throws IOException {
        server = new Dovecot();
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        client = new ConnectionClient(lake.url(), lake.token());
    }

    @AfterAll
    static void stop() {
        server.close();
        lake.close();
    }

    private static SyncedMailbox open(String user) {
        return new SyncedMailbox(server, user, lake.database());
    }

    private static String connect(JsonObject settings) {
        String id = client.add(settings);
        assertEquals("synced", client.awaitResult(id));
        return id;
    }

    private static int countLabel(String name) {
        return client.get("mail/labels").getJsonArray("counts").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("label").equals(name))
                .mapToInt(one -> one.getInteger("emails"))
                .sum();
    }

    private static String refuse(int status, ConnectionClient account, JsonObject settings) {
        JsonObject problem = account.send(status, "POST", "connections", settings);
        assertFalse(problem.encode().contains(Dovecot.PASSWORD));
        return problem.getString("code");
    }

    @Test
    void aTakeoutAndASyncGiveEveryRealEmailOnce() throws IOException {
        var box = open("corpus");
        Path takeout = folder.resolve("All mail.mbox");
        MailCorpus.deliver(MailCorpus.load(Path.of("../../target/mail-corpus")), server, box.user(), takeout);
        String count = "select count(distinct (t, id)) from current_item where t < '2020-01-01'";
        JsonObject imported = lake.loadWithoutSettling(takeout);
        assertEquals(2500, imported.getInteger("stored"));
        String id = connect(box.describe());
        JsonObject synced = lake.awaitEnd(box.listImports(id).getFirst());
        assertEquals(
                List.of(2500, 0, 0),
                List.of(synced.getInteger("read"), synced.getInteger("stored"), synced.getInteger("rejected")));
        assertEquals("2500", lake.database().queryText(count));
        lake.settle();
        assertEquals(2500, countLabel("Important"), "Takeout's labels stay");
        lake.client.undo(imported.getString("id"));
        assertEquals("2500", lake.database().queryText(count));
        assertEquals("synced", client.sync(id, false));
        assertEquals(1, box.listImports(id).size(), "A sync without news adds nothing");
        assertEquals("INBOX 2500 of 2500", client.showCounts(id));
        assertEquals(
                "INBOX messages=2500 recent=2500 unseen=2500",
                server.administer("mailbox", "status", "-u", box.user(), "messages recent unseen", "INBOX"));
    }

    @Test
    void rereadingFindsTheBookingsOfEmailsThatAnOlderReaderHasSynced() throws IOException {
        var box = open("traveller");
        byte[] email = Files.readAllBytes(Path.of("../formats/src/test/resources/samples/eml.with-booking.eml"));
        server.deliver(box.user(), "INBOX", email, SyncedMailbox.RECEIVED);
        String id = box.listImports(connect(box.describe())).getFirst();
        assertEquals(
                1, client.get("shapes?kind=booking").getJsonArray("features").size());

        // What an older reader has left: the email alone, and no choice against bookings.
        lake.client.remove("bookings", Optional.of(id));
        lake.database().execute("""
                update import set without = '{}' where id = '%1$s';
                update reading set reader_version = 7, without = '{}'
                where id in (select reading_id from import_file where import_id = '%1$s')""".formatted(id));
        assertTrue(lake.client.rereadable().encode().contains(id));
        lake.awaitEnd(lake.client.reread(id, false, List.of()));
        assertEquals(
                1, client.get("shapes?kind=booking").getJsonArray("features").size());
    }

    @Test
    void movesDeletionsAndANewUidValidityLoseAndDoubleNothing() throws IOException {
        var box = open("mover");
        Path gone = box.deliver("INBOX", "gone");
        box.deliver("INBOX", "moved");
        box.deliver("INBOX", "unwanted");
        server.openMaildir(box.user(), "Archive");
        String id = connect(box.describe());
        client.send(200, "POST", "items/delete", JsonObject.of("ids", List.of(box.findId(client, "unwanted"))));
        Files.delete(gone);
        server.administer("move", "-u", box.user(), "Archive", "mailbox", "INBOX", "all");
        assertEquals("synced", client.sync(id, false));
        assertEquals("gone moved", box.listSubjects());
        assertEquals(1, box.listImports(id).size(), "A move is no news");

        // The new email gets a UID that the lake has already seen.
        Path inbox = server.openMaildir(box.user(), "INBOX");
        try (var indexes = Files.newDirectoryStream(inbox, "dovecot{-uidlist,.index*,.list.index*}")) {
            for (Path index : indexes) {
                Files.delete(index);
            }
        }
        box.deliver("INBOX", "new");
        server.administer("mailbox", "update", "-u", box.user(), "--uid-validity", "7", "Archive");
        assertEquals("synced", client.sync(id, false));
        assertEquals("INBOX uidnext=2", server.administer("mailbox", "status", "-u", box.user(), "uidnext", "INBOX"));
        assertEquals(1, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
        assertEquals("synced", client.sync(id, true));
        assertEquals(3, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
        assertEquals("gone moved new", box.listSubjects());
    }

    @Test
    void foldersAndTheStartDateCanBeChosenAndChanged() throws IOException {
        var box = open("chooser");
        box.deliver("INBOX", "inbox");
        box.deliver("Junk", "junk");
        box.deliver("Reisen.K&APY-ln, Bonn", "trip");
        server.deliver(
                box.user(),
                "INBOX",
                box.compose("old", "Hello").getBytes(StandardCharsets.UTF_8),
                Instant.parse("2021-01-01T00:00:00Z"));
        String id =
                connect(box.describe().put("since", "2024-05-06").put("address", "imap://127.0.0.1:" + server.port()));
        assertEquals("inbox trip", box.listSubjects());
        lake.settle();
        assertEquals(1, countLabel("Reisen/Köln, Bonn"));
        JsonObject changed =
                box.describe().put("address", "").put("password", "").put("folders", List.of("INBOX", "Junk"));
        client.send(200, "PUT", "connections/" + id, changed);
        assertEquals("synced", client.awaitResult(id));
        assertEquals("inbox junk old trip", box.listSubjects());
        server.administer("mailbox", "rename", "-u", box.user(), "Junk", "Other");
        box.deliver("INBOX", "later");
        assertEquals("folder-missing", client.sync(id, false));
        assertEquals("inbox junk later old trip", box.listSubjects());
    }

    @Test
    void translatedFoldersAndAFolderOfAllEmailsAreRecognised() throws IOException {
        try (var french = new Dovecot("namespace inbox {\ninbox = yes\nmailbox Tout {\nspecial_use = \\All\n}\n}")) {
            var box = new SyncedMailbox(french, "amelie", lake.database());
            box.deliver("INBOX", "new");
            box.deliver("&AMk-l&AOk-ments supprim&AOk-s.Vieux", "bad");
            for (String subject : List.of("new", "bad", "old")) {
                box.deliver("Tout", subject);
            }
            String sent = "To: Ida Berg <ida@example.org>\r\n" + box.compose("reply", "Merci");
            french.deliver(
                    box.user(),
                    "&AMk-l&AOk-ments envoy&AOk-s",
                    sent.getBytes(StandardCharsets.UTF_8),
                    SyncedMailbox.RECEIVED);
            String id = connect(box.describe());
            assertEquals("new old reply", box.listSubjects());
            assertEquals(
                    "INBOX 1 of 1, Éléments envoyés 1 of 1, Tout 1 of 3, Éléments supprimés.Vieux 0 of 1",
                    client.showCounts(id));
            lake.settle();
            assertTrue(client.get("people").encode().contains("Ida Berg"));
        }
    }

    @Test
    void anUnreadableEmailIsReportedAndFetchedLater() throws IOException {
        var box = open("damaged");
        box.deliver("INBOX", "a");
        Path locked = box.deliver("INBOX", "b");
        box.deliver("INBOX", "c");
        assertTrue(locked.toFile().setReadable(false, false));
        String id = client.add(box.describe());
        assertEquals("server-failed", client.awaitResult(id));
        assertEquals("a c", box.listSubjects());
        assertEquals("INBOX 2 of 3", client.showCounts(id));
        assertTrue(locked.toFile().setReadable(true, false));
        assertEquals("synced", client.sync(id, false));
        assertEquals("a b c", box.listSubjects());
        assertEquals(1, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
    }

    @Test
    void aCutConnectionKeepsWholeEmailsAndContinues() throws IOException {
        var box = open("cut");
        box.deliver("INBOX", "a");
        String large = box.compose("b", "\r\nFrom ann Mon May 06 07:08:09 2024\r\n>From here\r\nFro".repeat(50_000));
        server.deliver(box.user(), "INBOX", large.getBytes(StandardCharsets.UTF_8), SyncedMailbox.RECEIVED);
        try (var proxy = new BreakingProxy(server.tlsPort())) {
            proxy.breakResponsesAfter(1_500_000, () -> {});
            String id = client.add(box.describe().put("address", proxy.url().replace("http", "imaps")));
            assertEquals("server-unreachable", client.awaitResult(id));
            assertEquals("a", box.listSubjects());
            proxy.repair();
            assertEquals("synced", client.sync(id, false));
            assertEquals("a b", box.listSubjects());
            assertEquals(1, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
        }
        lake.settle();
        assertTrue(new LakeHttp(lake)
                .send(lake.request("/api/mail/messages/" + box.findId(client, "b") + "/original"))
                .body()
                .contains(large));
    }

    @Test
    void undoPauseAndRemovalDoWhatTheySay() throws IOException {
        var box = open("undo");
        box.deliver("INBOX", "a");
        String id = connect(box.describe());
        assertEquals(
                "connection-exists",
                client.send(409, "POST", "connections", box.describe()).getString("code"));
        lake.client.undo(box.listImports(id).getFirst());
        client.send(200, "POST", "connections/" + id + "/pause", NONE);
        box.deliver("INBOX", "b");
        client.send(409, "POST", "connections/" + id + "/sync", NONE);
        client.send(200, "POST", "connections/" + id + "/resume", NONE);
        assertEquals("synced", client.awaitResult(id));
        assertEquals("b", box.listSubjects());
        assertEquals("synced", client.sync(id, true));
        lake.awaitEnd(client.send(202, "POST", "imports/" + box.listImports(id).getLast() + "/reread", NONE)
                .getString("id"));
        client.send(204, "DELETE", "connections/" + id + "?data=keep", NONE);
        assertEquals("removed", client.awaitResult(id));
        assertEquals("a b", box.listSubjects());
        assertEquals("0", lake.database().queryText("select count(secret) from connection where id = '" + id + "'"));
        client.send(204, "DELETE", "connections/" + id + "?data=remove", NONE);
        Await.until("the connection is gone", () -> client.find(id).isEmpty());
        assertEquals("", box.listSubjects());
    }

    @Test
    void noPasswordIsSentToAnUnverifiedOrForbiddenServer() throws IOException {
        var box = open("guarded");
        assertEquals("tls-failed", refuse(502, client, box.describe().put("certificate", "")));
        assertEquals("tls-failed", refuse(502, client, box.describe().put("address", "localhost:" + server.tlsPort())));
        assertEquals(
                "tls-failed",
                refuse(
                        502,
                        client,
                        box.describe()
                                .put("address", "imap://localhost:" + server.port())
                                .put("allowUnencrypted", true)));
        assertEquals(
                "address-forbidden",
                refuse(403, new ConnectionClient(lake.url(), lake.createAccount()), box.describe()));
        assertEquals(List.of(), server.readLog(box.user()));
    }

    @Test
    void eachSyncOfAMemberChecksTheAccountAndTheAddress() throws IOException {
        var member = new ConnectionClient(lake.url(), lake.createAccount());
        int shard = member.get("session").getJsonObject("account").getInteger("id");
        String id = connect(open("member").describe());
        lake.database()
                .execute(
                        "update account set disabled = true where shard_key = %1$d; update connection set shard_key = %1$d, due = now() where id = '%2$s'"
                                .formatted(shard, id));
        connect(open("later").describe());
        assertEquals(
                "1",
                lake.database().queryText("select revision from connection where id = '" + id + "'"),
                "No second sync has begun");
        lake.database().execute("update account set disabled = false");
        assertEquals("address-forbidden", member.sync(id, false));
    }

    @Test
    void plainTextNeedsConsentAndAWrongPasswordIsTriedOnce() throws IOException {
        try (var plain = new Dovecot("ssl = no")) {
            JsonObject settings =
                    ConnectionClient.describeMailbox(plain, "plain").put("address", "imap://127.0.0.1:" + plain.port());
            assertEquals("tls-required", refuse(400, client, settings));
            assertEquals(List.of(), plain.readLog("user=<plain>"));
            String id = connect(settings.put("allowUnencrypted", true));
            plain.changePassword("other");
            assertEquals("sign-in-refused", client.sync(id, false));
            assertEquals("0", lake.database().queryText("select count(due) from connection where id = '" + id + "'"));
            Await.until(
                    "the attempt is logged",
                    () -> !plain.readLog("auth failed, 1 attempts").isEmpty());
            assertEquals(1, plain.readLog("auth failed").size());
        }
    }
}
