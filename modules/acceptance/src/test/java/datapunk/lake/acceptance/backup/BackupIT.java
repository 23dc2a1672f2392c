package datapunk.lake.acceptance.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restorations of whole lakes with their own servers, by the commands that people use. */
@Tag("integrity")
class BackupIT {
    private static final int RECORDS = 2000;

    @TempDir
    Path folder;

    private Path data() {
        return folder.resolve("data");
    }

    private static TestDatabase database(Path data) throws IOException {
        Path server = data.resolve("postgres/postgres");
        int port = Integer.parseInt(Files.readString(server.resolve("port")).strip());
        String password = Files.readString(server.resolve("secret")).strip();
        return new TestDatabase("127.0.0.1", port, "lake", "lake", password);
    }

    private static List<Path> originals(Path data) {
        return ChangingFolder.list(data.resolve("uploads")).stream()
                .filter(file -> file.getFileName().toString().matches("[0-9a-f]{64}"))
                .toList();
    }

    /** Uploads a file and imports it. @return id of the import */
    private static String upload(LakeUnderTest lake, Path file) throws IOException, InterruptedException {
        String hash = new Sha256().add(file).hex();
        var uploads = new JsonArray().add(new JsonObject().put("sha256", hash).put("name", "records.json"));
        var given = new JsonObject().put("uploads", uploads).encode();
        try (var http = HttpClient.newHttpClient()) {
            http.send(
                    lake.request("/api/uploads/" + hash + "?offset=0")
                            .header("Content-Type", "application/octet-stream")
                            .method("PATCH", BodyPublishers.ofFile(file))
                            .build(),
                    BodyHandlers.discarding());
            String begun = http.send(
                            lake.request("/api/imports")
                                    .header("Content-Type", "application/json")
                                    .POST(BodyPublishers.ofString(given))
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
            String id = new JsonObject(begun).getString("id");
            assertEquals("done", lake.awaitEnd(id).getString("status"));
            return id;
        }
    }

    private static CommandResult done(CommandResult result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    @Test
    void whatWasLostAfterABackupIsThereAgainWhenItIsRestored() throws Exception {
        Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, RECORDS));
        Path semantic = Takeout.file(folder.resolve("semantic.json"), Takeout.semantic(0, 50));
        Path usb = folder.resolve("usb");
        List<String> before;
        List<String> after;
        String id;
        ShareLink link;
        try (var program = LakeProgram.withOwnServers(data())) {
            try (var lake = LakeUnderTest.withOwnServers(data())) {
                link = ShareLink.create(new GeofenceAccount(lake, 1, lake.localKey()), "{'live':true}");
                id = upload(lake, records);
                lake.load(semantic);
                before = DatabaseContent.of(database(data()));
                assertTrue(
                        done(program.runProcess("backup", usb.toString())).out().contains("./lake restore " + usb));
                link.revoke();
                lake.client.undo(id);
                after = DatabaseContent.of(database(data()));
                assertNotEquals(before, after);
                assertEquals(1, originals(data()).size());
                var refused = program.runProcess("restore", usb.toString());
                assertEquals(1, refused.code());
                assertTrue(refused.err().contains("./lake stop"), refused::err);
            }
            JsonObject restored = done(program.run("restore", "--json", "--undo-deletions", usb.toString()))
                    .json();
            try (var lake = LakeUnderTest.withOwnServers(data())) {
                assertEquals(before, DatabaseContent.of(database(data())));
                assertEquals(2, originals(data()).size());
                assertEquals(
                        404,
                        new MemberLake(lake)
                                .send(link.token(), "GET", "/api/shared", "")
                                .statusCode());
                JsonObject again = lake.awaitEnd(lake.client.reread(id, false, List.of()));
                assertEquals("done", again.getString("status"), again::encodePrettily);
            }
            done(program.run("restore", restored.getString("aside")));
            try (var lake = LakeUnderTest.withOwnServers(data())) {
                assertEquals(after, DatabaseContent.of(database(data())));
                assertEquals(0, lake.client.summary().getLong("fixes"));
            }
        }
        onANewMachine(usb, before);
    }

    private void onANewMachine(Path usb, List<String> before) throws IOException {
        Path data = folder.resolve("new");
        try (var program = LakeProgram.withOwnServers(data)) {
            done(program.run(
                    "restore",
                    usb.toString(),
                    "--key-file",
                    data().resolve("backup.key.unconfirmed").toString()));
        }
        try (var lake = LakeUnderTest.withOwnServers(data)) {
            assertEquals(before, DatabaseContent.of(database(data)));
            assertEquals(2, originals(data).size());
            assertEquals(RECORDS, lake.client.summary().getLong("fixes"));
        }
    }

    @Test
    void aLakeOnADatabaseOfThePersonIsRestoredIntoAnEmptyOneOnly() throws IOException {
        Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, 500));
        TestDatabase first = LakeUnderTest.newDatabase();
        List<String> before;
        try (var lake = LakeUnderTest.over(first, data());
                var program = new LakeProgram(data(), first.url())) {
            lake.load(records);
            before = lake.content();
            assertEquals(500, done(program.run("backup", "--json")).json().getLong("fixes"));
        }
        String name =
                new BackupFolder(data().resolve("backups")).entries().getFirst().name();
        try (var program = new LakeProgram(data(), first.url())) {
            var refused = program.run("restore", name);
            assertEquals(1, refused.code());
            assertTrue(refused.err().contains("is not empty"), refused::err);
        }
        TestDatabase second = TestServers.database();
        try (var program = new LakeProgram(data(), second.url())) {
            done(program.run("restore", name));
            assertEquals(before, DatabaseContent.of(second));
            DatabaseContent.assertEveryTableIsGuarded(second);
            assertNotEquals(
                    first.queryText("select id from lake"),
                    second.queryText("select id from lake"),
                    "answers in Redis must not be taken for those of the other lake");
        }
    }

    @Test
    @Tag("slow")
    void aTerminalIsAskedWhetherDeletedDataReturns() throws IOException {
        String backup;
        try (var lake = LakeUnderTest.fresh(data());
                var program = new LakeProgram(data(), lake.database().url())) {
            done(program.run("edit", "note", "--day", "2020-01-01", "Snow"));
            backup = done(program.run("backup", "--json")).json().getString("folder");
            done(program.run("edit", "note", "--day", "2020-01-01", "--delete"));
        }
        TestDatabase restored = TestServers.database();
        try (var program = new LakeProgram(data(), restored.url()).answering("y")) {
            String said = done(program.runProcess("restore", backup)).out();
            assertTrue(said.matches("(?s).*1 note.*Bring this back.*What was removed is back.*"), said);
        }
        try (var lake = LakeUnderTest.over(restored, data())) {
            assertTrue(new LakeHttp(lake).text("/api/notes").contains("Snow"));
        }
    }

    @Test
    @Tag("slow")
    void killedInTheMiddleABackupIsNoneAndARestorationChangesNothing() throws Exception {
        Path backups = Files.createDirectory(folder.resolve("usb"));
        Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, RECORDS));
        try (var program = LakeProgram.withOwnServers(data())) {
            List<String> content;
            try (var lake = LakeUnderTest.withOwnServers(data())) {
                lake.load(records);
                done(program.runProcess("backup", backups.toString()));
                var earlier = new BackupFolder(backups).entries();
                Process backup = program.begin("backup", backups.toString());
                Await.until("a backup is being written", () -> unfinished(backups));
                backup.destroyForcibly().waitFor();
                assertEquals(earlier, new BackupFolder(backups).entries());
                done(program.runProcess("backup", "--verify", backups.toString()));
                done(program.runProcess("backup", backups.toString()));
                assertEquals(2, new BackupFolder(backups).entries().size());
                assertTrue(!unfinished(backups), "what was left of the first one is deleted");
                lake.load(Takeout.file(folder.resolve("more.json"), Takeout.records(RECORDS, RECORDS + 10)));
                content = DatabaseContent.of(database(data()));
            }
            BackupTarget.Entry backup = new BackupFolder(backups).entries().getFirst();
            for (String reached : List.of("restored/data", "restored/data/postmaster.pid")) {
                Process restoration = program.begin("restore", backup.location());
                Await.until(
                        reached, () -> Files.exists(data().resolve("postgres").resolve(reached)));
                restoration.destroyForcibly().waitFor();
                try (var lake = LakeUnderTest.withOwnServers(data())) {
                    assertEquals(RECORDS + 10, lake.client.summary().getLong("fixes"));
                    assertEquals(content, DatabaseContent.of(database(data())));
                }
                assertTrue(Files.notExists(data().resolve("postgres/restored")));
            }
        }
    }

    private static boolean unfinished(Path backups) {
        String[] names = backups.toFile().list();
        return names != null && Stream.of(names).anyMatch(name -> name.endsWith(".unfinished"));
    }
}
