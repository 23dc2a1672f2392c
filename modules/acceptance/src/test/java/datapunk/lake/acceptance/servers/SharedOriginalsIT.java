package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploaded files in a store that all hosts share: here a folder, and in {@link BucketsIT} a bucket. */
@Tag("integrity")
class SharedOriginalsIT {
    private static final String OTHER = "the-token-of-the-other-account";

    @TempDir
    Path folder;

    final TestDatabase database = LakeUnderTest.newDatabase();
    Path records;
    String hash;

    /** The settings of the shared store, as environment variables. */
    Map<String, String> shared() throws IOException {
        return Map.of(
                "LAKE_ORIGINALS_URL",
                Files.createDirectories(folder.resolve("shared")).toString());
    }

    /** Makes the store unavailable until the result is closed. */
    AutoCloseable outage() throws IOException {
        Path away = Files.move(folder.resolve("shared"), folder.resolve("unmounted"));
        return () -> Files.move(away, folder.resolve("shared"));
    }

    @BeforeEach
    void writeRecords() throws IOException {
        records = Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 100));
        hash = new Sha256().add(records).hex();
    }

    LakeUnderTest host(String name) throws IOException {
        return LakeUnderTest.withSettings(database, folder.resolve(name), shared());
    }

    LakeConfig config(String host) throws IOException {
        var environment = new HashMap<>(shared());
        environment.put("LAKE_DATA", folder.resolve(host).toString());
        environment.put("LAKE_DATABASE_URL", database.url());
        return LakeConfig.read(environment);
    }

    List<String> stored() {
        try {
            ObjectStore store = config("any").storage().objects().originals().orElseThrow();
            return store.list("").stream().map(StoredObject::key).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> local(String host) {
        Path uploads = folder.resolve(host).resolve("uploads");
        return Stream.of("1/" + hash, "2/" + hash, hash)
                .filter(key -> Files.exists(uploads.resolve(key)))
                .toList();
    }

    private void sql(String statement) throws SQLException {
        try (var connection = database.connect();
                var run = connection.createStatement()) {
            run.execute(statement);
        }
    }

    private static JsonObject reread(LakeUnderTest lake, String id) {
        JsonObject again = lake.awaitEnd(lake.client.reread(id, false, List.of()));
        assertEquals("done", again.getString("status"), again::encodePrettily);
        assertEquals(1, again.getJsonObject("originals").getInteger("files"));
        return again;
    }

    @Test
    void anotherHostShowsAndExportsWhatWasUploaded() throws Exception {
        byte[] zipped = TestPhoto.at("2020-03-01T12:00:00Z").bytes();
        byte[] packed = TestPhoto.at("2020-03-02T12:00:00Z").bytes();
        byte[] archive = MediaLake.zip(
                ZipEntry.DEFLATED, Map.of("a.tgz", MediaLake.tgz(Map.of("packed.jpg", packed)), "zipped.jpg", zipped));
        try (var first = host("a")) {
            new LakeHttp(first)
                    .upload(new Upload(records), new Upload(Files.write(folder.resolve("photos.zip"), archive)));
            first.settle();
        }
        try (var second = host("b")) {
            var media = new MediaLake(second);
            assertArrayEquals(zipped, media.bytes(media.url("media", "zipped.jpg") + "/original"));
            assertArrayEquals(packed, media.bytes(media.url("media", "packed.jpg") + "/original"));
            assertEquals(640, media.width(media.url("media", "zipped.jpg"), 1024));
            assertEquals(3, stored().size(), "the uploads and one copy");
            var export = ExportedZip.download(second, "?originals=true", folder.resolve("export.zip"));
            assertArrayEquals(Files.readAllBytes(records), export.entries().get("lake-originals/uploads/Records.json"));
        }
    }

    @Test
    void anotherHostFinishesRereadsBacksUpAndDeletesWhatALostHostReceived() throws Exception {
        String id;
        try (var first = host("first")) {
            var http = new LakeHttp(first);
            JsonObject uploads = http.transfer(new Upload(records));
            try (var away = outage()) {
                HttpResponse<String> refused = http.post("/api/imports", uploads);
                assertEquals(503, refused.statusCode(), refused::body);
                assertEquals("storage-away", new JsonObject(refused.body()).getString("code"));
            }
            assertEquals(0, first.client.imports().size());
            sql("create function busy() returns trigger language plpgsql as 'begin raise lock_not_available; end'");
            sql("create trigger busy before insert on import_file execute function busy()");
            HttpResponse<String> accepted = http.post("/api/imports", uploads);
            assertEquals(202, accepted.statusCode(), accepted::body);
            assertEquals(List.of("1/" + hash), stored());
            id = new JsonObject(accepted.body()).getString("id");
        }
        assertEquals(List.of(), local("first"));
        Files.move(folder.resolve("first"), folder.resolve("lost"));
        sql("drop function busy cascade");
        Map<String, String> settings = shared();
        AutoCloseable away = outage();
        try (var second = LakeUnderTest.withSettings(database, folder.resolve("second"), settings)) {
            try (away) {
                Await.until(
                        "it waits",
                        () -> new LakeHttp(second)
                                .text("/api/health")
                                .contains("An import is waiting: object storage"));
            }
            assertEquals(100, second.awaitEnd(id).getLong("stored"));
            reread(second, id);
            Path usb = Files.createDirectory(folder.resolve("usb"));
            var backups = new LakeBackups(config("second"), (_, _) -> {});
            var copy = new ByteArrayOutputStream();
            backups.write(backups.places().orderManual(new BackupFolder(usb)), _ -> {})
                    .copyShared(ListedFile.stored("1/" + hash, 0, ""), copy, _ -> {});
            assertArrayEquals(Files.readAllBytes(records), copy.toByteArray());
            JsonObject summary = second.client.summary();
            second.client.delete(Instant.parse(summary.getString("first")), Instant.parse(summary.getString("last")));
            Await.until("the original is replaced", () -> !stored().contains("1/" + hash));
            String successor = stored().getFirst();
            assertEquals(List.of(successor, "successors/1/" + hash + "-" + successor.substring(2)), stored());
        }
        try (Stream<Path> left = Files.list(folder.resolve("second/tmp"))) {
            assertEquals(
                    List.of(),
                    left.filter(file -> file.toString().contains("transfer-")).toList());
        }
    }

    @Test
    void originalsOfEarlierVersionsReachEachAccountAndThenTheSharedStore() throws Exception {
        String id;
        String others;
        try (var lake = LakeUnderTest.over(database, folder.resolve("old"))) {
            id = new LakeHttp(lake).upload(new Upload(records)).getString("id");
            others = uploadAsOther(lake);
            assertEquals(List.of("1/" + hash, "2/" + hash), local("old"));
        }
        // As after a kill during the conversion: one account has its link, and no size is recorded.
        Path uploads = folder.resolve("old/uploads");
        Files.createLink(
                Files.createDirectory(uploads.resolve(hash)).resolve("Records.json"), uploads.resolve("1/" + hash));
        Files.delete(uploads.resolve("2/" + hash));
        sql("update import set given = given #- '{0,bytes}'");
        try (var moving = host("old");
                var second = host("second")) {
            Await.until(
                    "they are moved",
                    () -> second.client.importList().getJsonObject("originals").getInteger("files") == 1);
            assertEquals(List.of("1/" + hash, "2/" + hash), stored());
            assertEquals(List.of(), local("old"));
            second.client.undo(reread(second, id).getString("id"));
            Await.until("only the other account's file is left", () -> stored().equals(List.of("2/" + hash)));
        }
        config("old")
                .storage()
                .objects()
                .originals()
                .orElseThrow()
                .download("2/" + hash, uploads.resolve("2/" + hash), _ -> {});
        try (var back = LakeUnderTest.over(database, folder.resolve("old"));
                var client = new LakeClient(back.request("/").build().uri(), OTHER)) {
            client.undo(others);
            assertEquals(List.of(), local("old"), "a file that was copied back belongs to the data folder again");
        }
    }

    @Test
    void aDeletedAccountLeavesTheStoreAfterAnOutageAndAHostThatWasDown() throws Exception {
        Path down = folder.resolve("down");
        List<Path> leftovers = List.of(down.resolve("uploads/account-2"), down.resolve("search/2"));
        try (var lake = host("down")) {
            new LakeHttp(lake).upload(new Upload(records));
            uploadAsOther(lake);
        }
        Files.createDirectories(leftovers.getLast());
        assertTrue(leftovers.stream().allMatch(Files::exists));
        var interrupted = host("up");
        try (var _ = outage();
                interrupted) {
            var accounts = new AccountClient(interrupted.client);
            accounts.delete(2, "other");
            sql("update account set deleted = deleted - interval '1 minute'");
            String problem = Await.value(
                    "the outage is reported",
                    () -> Optional.ofNullable(accounts.find(2).orElseThrow().getString("problem")));
            assertTrue(problem.contains("uploaded files cannot be accessed"), problem);
        }
        assertEquals("0", database.queryText("select count(*) from block where shard_key = 2"));
        assertEquals(List.of("1/" + hash, "2/" + hash), stored());
        try (var lake = host("up")) {
            Await.until(
                    "the next start finishes the deletion",
                    () -> new AccountClient(lake.client).find(2).isEmpty());
            assertEquals(List.of("1/" + hash), stored());
        }
        try (var _ = host("down")) {
            Await.until("its data folder is purged", () -> leftovers.stream().noneMatch(Files::exists));
        }
    }

    private String uploadAsOther(LakeUnderTest lake) throws IOException, SQLException {
        sql("insert into account (shard_key, name, token_hash) values (2, 'other', '"
                + new Sha256().add(OTHER).hex() + "')");
        String text = Files.readString(records);
        String upload = new JsonObject(asOther(
                                lake,
                                "POST",
                                "/api/uploads",
                                JsonObject.of("name", "a.json", "size", text.length())
                                        .encode())
                        .body())
                .getString("id");
        asOther(lake, "PATCH", "/api/uploads/" + upload + "?offset=0", text);
        String body = JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", upload)))
                .encode();
        String id = new JsonObject(asOther(lake, "POST", "/api/imports", body).body()).getString("id");
        String url = JsonObject.of("paths", JsonArray.of("s3://bucket/key")).encode();
        assertEquals(403, asOther(lake, "POST", "/api/imports", url).statusCode());
        assertEquals(403, asOther(lake, "POST", "/api/folders", url).statusCode());
        try (var client = new LakeClient(lake.request("/").build().uri(), OTHER)) {
            assertEquals(100, LakeUnderTest.awaitEnd(client, id).getLong("stored"));
        }
        return id;
    }

    private static HttpResponse<String> asOther(LakeUnderTest lake, String method, String path, String body) {
        return new LakeHttp(lake)
                .send(lake.request(path)
                        .setHeader("Authorization", "Bearer " + OTHER)
                        .method(method, BodyPublishers.ofString(body)));
    }
}
