package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.SeaweedServer;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Originals, imports, watching and backups in the buckets of SeaweedFS. */
@Tag("slow")
@Tag("integrity")
class BucketsIT extends SharedOriginalsIT {
    @TempDir
    static Path home;

    @AutoClose
    private static SeaweedServer server;

    private BreakingProxy proxy;
    private String bucket;

    @BeforeAll
    static void start() throws IOException {
        server = new SeaweedServer(home);
    }

    @BeforeEach
    void createBucket() throws IOException {
        proxy = new BreakingProxy(server.port());
        bucket = server.createBucket();
    }

    @AfterEach
    void stopProxy() throws IOException {
        proxy.close();
    }

    @Override
    Map<String, String> shared() {
        return Map.of(
                "LAKE_ORIGINALS_URL", "s3://" + bucket + "/uploads",
                "LAKE_S3_ENDPOINT", proxy.url(),
                "AWS_ACCESS_KEY_ID", SeaweedServer.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY", SeaweedServer.SECRET_KEY,
                "LAKE_GS_ENDPOINT", proxy.url(),
                "LAKE_GS_ACCESS_KEY", SeaweedServer.ACCESS_KEY,
                "LAKE_GS_SECRET_KEY", SeaweedServer.SECRET_KEY);
    }

    @Override
    AutoCloseable outage() {
        proxy.breakRequestsAfter(0);
        return proxy::repair;
    }

    private LakeProgram program(String host, TestDatabase used) {
        var program = new LakeProgram(folder.resolve(host), used.url()).withVariable("LAKE_LOG_LEVEL", "FINE");
        shared().forEach(program::withVariable);
        return program;
    }

    private void put(String encodedKey, String text) {
        server.request(
                bucket + "/" + encodedKey,
                "-T",
                Takeout.file(folder.resolve("put"), text).toString());
    }

    private static CommandResult done(CommandResult result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    private static void fails(String text, CommandResult result) {
        assertTrue(result.code() != 0 && result.err().contains(text), result::toString);
    }

    @Test
    void objectsAndPrefixesAreImportedAndWatched() throws IOException {
        put("one.json", Takeout.records(0, 10_000));
        put("in/a%20b%2B%25%C3%BC.json", Takeout.records(10_000, 10_010));
        put("in/deep/b.json", Takeout.records(10_010, 10_030));
        put("inbox.json", Takeout.records(20_000, 20_001));
        server.request(bucket + "/in/marker/", "-X", "PUT");
        String url = "s3://" + bucket;
        try (var program = program("data", database);
                var lake = program.up()) {
            proxy.breakResponsesAfter(200_000, () -> {});
            assertTrue(done(program.run("import", url + "/one.json")).out().contains("its own copy of one.json"));
            assertEquals(10_000, lake.client().summary().getLong("fixes"));
            assertTrue(proxy.breaks() > 0, "the download was resumed");
            proxy.repair();
            JsonObject prefix = done(program.run("import", "--json", "gs://" + bucket + "/in"))
                    .json();
            assertEquals(List.of("in/a b+%ü.json", "in/deep/b.json"), TwoAccounts.column(prefix, "files", "path"));
            assertEquals(List.of("10", "20"), TwoAccounts.column(prefix, "files", "stored"));
            fails(url + "/none does not exist", program.run("import", url + "/none"));
            fails("s3://no-such-bucket does not exist", program.run("import", "s3://no-such-bucket/a"));
            fails("Unsupported URL scheme", program.run("import", "ftp://example.org/a"));
            fails("is not a prefix", program.run("watch", url + "/one.json"));

            done(program.run("watch", url + "/in/"));
            put("in/new.json", Takeout.records(30_000, 30_005));
            Await.until(
                    "the new object is imported",
                    Await.LONG_GUARD,
                    () -> lake.client().summary().getLong("fixes") == 10_035);
            assertEquals(3, lake.client().imports().size());
            assertEquals(
                    new JsonArray(),
                    done(program.run("watch", "--stop", "--json", url + "/in/"))
                            .json()
                            .getJsonArray("folders"));
            lake.client().undo(prefix.getString("import"));
            server.request(
                    bucket + "/in/deep/b.json",
                    "-o",
                    folder.resolve("still-there").toString());
        }
        assertNoSecretsOrScratch("data");
    }

    @Test
    void aBackupInABucketRestoresALakeWhoseOriginalsAreLost() throws IOException {
        String url = "s3://" + bucket + "/backups";
        String id;
        List<String> before;
        try (var lake = host("data");
                var program = program("data", database)) {
            id = new LakeHttp(lake).upload(new Upload(records)).getString("id");
            before = lake.content();
            fails(
                    "is lake.originals.url",
                    program("data", database)
                            .withVariable("LAKE_ORIGINALS_URL", url + "/originals")
                            .run("backup", url));
            done(program.run("backup", url));
            program.withVariable("LAKE_BACKUP_FOLDER", url);
            String second = done(program.run("backup", "--json")).json().getString("folder");
            assertEquals(
                    1,
                    proxy.requests().stream()
                            .filter(head -> head.startsWith("PUT /" + bucket + "/backups/originals/"))
                            .count());
            List<String> listed = TwoAccounts.column(
                    done(program.run("backup", "--list", "--json", url)).json(), "backups", "folder");
            assertEquals(2, listed.size());
            assertEquals(second, listed.getFirst());
            lake.client.undo(id);
            assertEquals(List.of(), stored());
            restore(url, second, id, before);
        }
        assertNoSecretsOrScratch("data");
        assertNoSecretsOrScratch("new");
    }

    @Test
    void aMemberIsRestoredFromABucketIntoABucket() throws IOException {
        String url = "s3://" + bucket + "/backups";
        try (var program = program("data", database).withVariable("LAKE_BACKUP_FOLDER", url)) {
            String token;
            String id;
            String backup;
            try (var lake = host("data")) {
                token = new MemberLake(lake).join("Anna").token();
                lake.switchTo(token);
                id = new LakeHttp(lake).upload(new Upload(records)).getString("id");
                backup = done(program.run("backup", "--json")).json().getString("folder");
                lake.client.undo(id);
                assertEquals(List.of(), stored());
            }
            done(program.run(
                    "backup",
                    "--confirm-key",
                    "--key-file",
                    folder.resolve("data/backup.key.unconfirmed").toString()));
            var restored = done(program.run("restore", backup, "--account", "Anna", "--json", "--undo-deletions"));
            assertTrue(restored.json().getString("previous").startsWith(url), restored::toString);
            assertEquals(List.of("2/" + hash), stored());
            try (var lake = host("data")) {
                lake.switchTo(token);
                assertEquals(
                        "done",
                        lake.awaitEnd(lake.client.reread(id, false, List.of())).getString("status"));
            }
        }
        assertNoSecretsOrScratch("data");
    }

    private void restore(String url, String backup, String id, List<String> before) throws IOException {
        TestDatabase empty = TestServers.database();
        try (var program = program("new", empty)) {
            fails("contains 2 backups", program.run("restore", url));
            fails(
                    "rejected the credentials",
                    program("new", empty)
                            .withVariable("AWS_SECRET_ACCESS_KEY", "wrong")
                            .run("restore", backup));
            proxy.breakResponsesAfter(20_000, () -> {});
            done(program.run(
                    "restore",
                    backup,
                    "--undo-deletions",
                    "--key-file",
                    folder.resolve("data/backup.key.unconfirmed").toString()));
            proxy.repair();
        }
        try (var lake = LakeUnderTest.withSettings(empty, folder.resolve("new"), shared())) {
            assertEquals(before, lake.content());
            Await.until("the original is in the bucket again", () -> stored().equals(List.of("1/" + hash)));
            assertEquals(
                    "done",
                    lake.awaitEnd(lake.client.reread(id, false, List.of())).getString("status"));
        }
    }

    private void assertNoSecretsOrScratch(String host) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(host))) {
            for (Path file : files.toList()) {
                assertFalse(file.toString().contains("transfer-"), file::toString);
                if (Files.isRegularFile(file)
                        && file.startsWith(folder.resolve(host).resolve("logs"))) {
                    String text = Files.readString(file);
                    assertFalse(
                            text.contains(SeaweedServer.ACCESS_KEY) || text.contains(SeaweedServer.SECRET_KEY),
                            file::toString);
                }
            }
        }
    }
}
