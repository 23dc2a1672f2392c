package datapunk.lake.acceptance.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections across kills, processes and the loss of their key, in the default heap. */
@Tag("integrity")
class ConnectionProcessesIT {
    @TempDir
    Path folder;

    private static ConnectionClient open(LakeProgram.ServingLake lake) {
        return new ConnectionClient(
                lake.runningProcess().url().toString(), lake.runningProcess().key());
    }

    @Test
    void anotherProcessFinishesALargeEmailAfterAKill() throws Exception {
        TestDatabase database = LakeUnderTest.newDatabase();
        Path data = folder.resolve("data");
        try (var server = new Dovecot();
                var proxy = new BreakingProxy(server.tlsPort());
                var program = new LakeProgram(data, database.url())) {
            var box = new SyncedMailbox(server, "killed", database);
            box.deliver("INBOX", "a");
            Path large = server.deliver(
                    box.user(),
                    "INBOX",
                    ("Content-Type: application/octet-stream; name=film.bin\r\nContent-Transfer-Encoding: base64\r\n"
                                    + box.compose("b", "QUJD".repeat(19)))
                            .getBytes(StandardCharsets.UTF_8),
                    SyncedMailbox.RECEIVED);
            Files.write(large, Collections.nCopies(849_999, "QUJD".repeat(19)), StandardOpenOption.APPEND);
            box.deliver("INBOX", "c");
            var first = program.up();
            var stalled = new CompletableFuture<Boolean>();
            proxy.breakResponsesAfter(3_000_000, () -> {
                stalled.complete(true);
                first.process().onExit().join();
            });
            String id =
                    open(first).add(box.describe().put("address", proxy.url().replace("http", "imaps")));
            Await.until("the first process is in the large email", stalled::isDone);
            proxy.repair();

            // A later connection shows that the second process has passed over the locked one.
            ConnectionClient second = open(program.up("--join"));
            assertEquals("synced", second.awaitResult(second.add(ConnectionClient.describeMailbox(server, "other"))));
            assertEquals(
                    2, server.readLog("Login: user=<killed>").size(), "The test and the first sync have signed in");
            first.killAfter(0);
            assertEquals("synced", second.sync(id, false));
            assertEquals("a b c", box.listSubjects());
            assertEquals(
                    Integer.toString(850_000 * 57),
                    database.queryText(
                            "select attributes #>> '{attachments,0,size}' from item where title = 'killed b'"));
        }
    }

    /** The launcher would give up at the third crash if those counted that have led to an email being set aside. */
    @Test
    @Tag("slow")
    void emailsThatCrashTheLakeAreSetAsideAndTheOthersArrive() throws Exception {
        TestDatabase database = LakeUnderTest.newDatabase();
        Path trigger = Files.createFile(folder.resolve(DeadlyMailReader.DEADLY));
        try (var server = new Dovecot();
                var program = new LakeProgram(folder.resolve("data"), database.url())
                        .withReader(DeadlyMailReader.class)
                        .startedAgain(3)) {
            var box = new SyncedMailbox(server, "crashing", database);
            for (String subject : List.of("a", "deadly1", "b", "deadly2", "c")) {
                box.deliver("INBOX", subject);
            }
            try (var lake = program.up()) {
                String id = open(lake).add(box.describe());
                Await.valueWithBackoff(
                        "the first crashes are over",
                        () -> Optional.of(countCrashes(lake)).filter(crashes -> crashes >= 2));
                Await.until("the emails have arrived", () -> box.listSubjects().equals("a b c"));
                RunningProcess last = Await.value("the lake answers", program::presence);
                var client = new ConnectionClient(last.url().toString(), last.key());
                box.deliver("INBOX", "d");
                assertEquals("set-aside", client.sync(id, false));
                assertEquals("a b c d", box.listSubjects());
                String detail =
                        client.find(id).orElseThrow().getJsonObject("problem").getString("detail");
                assertTrue(detail.contains("crashing deadly1") && detail.contains("crashing deadly2"), detail);

                try (var imports = new LakeClient(last.url(), last.key())) {
                    String first = box.listImports(id).getFirst();
                    assertEquals(2, LakeUnderTest.awaitEnd(imports, first).getInteger("rejected"));
                    Files.delete(trigger);
                    LakeUnderTest.awaitEnd(imports, imports.reread(first, false, List.of()));
                }
                assertEquals("a b c d deadly1 deadly2", box.listSubjects());
                assertEquals("synced", client.sync(id, false));
                assertEquals(4, countCrashes(lake));
            }
        }
    }

    private static long countCrashes(LakeProgram.ServingLake lake) {
        return LakeProgram.text(lake.output())
                .lines()
                .filter(line -> line.contains("the server crashed"))
                .count();
    }

    @Test
    void withoutItsKeyALakeAsksForThePasswordAndContinues() throws Exception {
        Path data = folder.resolve("data");
        try (var server = new Dovecot()) {
            try (var lake = LakeUnderTest.fresh(data)) {
                var box = new SyncedMailbox(server, "keyless", lake.database());
                box.deliver("INBOX", "a");
                var client = new ConnectionClient(lake.url(), lake.token());
                String id = client.add(box.describe());
                assertEquals("synced", client.awaitResult(id));
                assertFalse(lake.database()
                        .queryText("select c::text || encode(secret, 'escape') from connection c")
                        .contains(Dovecot.PASSWORD.substring(0, 6)));
                Path key = data.resolve("connections.key");
                assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
                Files.delete(key);
                assertEquals("secret-needed", client.sync(id, false));
                box.deliver("INBOX", "b");
                client.send(400, "PUT", "connections/" + id, box.describe().put("password", ""));
                client.send(200, "PUT", "connections/" + id, box.describe());
                assertEquals("synced", client.awaitResult(id));
                assertEquals("a b", box.listSubjects());
                assertEquals(1, lake.awaitEnd(box.listImports(id).getLast()).getInteger("read"));
            }
        }
    }
}
