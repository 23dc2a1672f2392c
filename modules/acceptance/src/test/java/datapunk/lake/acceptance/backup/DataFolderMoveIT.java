package datapunk.lake.acceptance.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a lake are still found and deleted after its data folder was moved, or restored elsewhere. */
@Tag("integrity")
class DataFolderMoveIT {
    @TempDir
    Path folder;

    private static byte[] createPhoto(int day) throws IOException {
        return TestPhoto.at("2018-03-0" + day + "T12:00:00Z").bytes();
    }

    private static void run(Path data, TestDatabase database, String... words) {
        try (var program = new LakeProgram(data, database.url())) {
            var result = program.run(words);
            assertEquals(0, result.code(), result::toString);
        }
    }

    private static Path findCopy(Path data, int day) throws IOException {
        return data.resolve("uploads/1/" + new Sha256().add(createPhoto(day)).hex());
    }

    private static void deletePhoto(LakeUnderTest lake, String name) throws SQLException {
        String id = new MediaLake(lake).url("media", name).replace("/api/media/", "");
        var response =
                new LakeHttp(lake).post("/api/items/delete", JsonObject.of("ids", List.of(id), "originals", "drop"));
        assertEquals(200, response.statusCode(), response::body);
    }

    @Test
    void theCopiesOfPhotosAreDeletedAfterARestoreIntoAnotherFolder() throws Exception {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        byte[] archive =
                MediaLake.tgz(Map.of("1.jpg", createPhoto(1), "2.jpg", createPhoto(2), "3.jpg", createPhoto(3)));
        TestDatabase original = LakeUnderTest.newDatabase();
        String id;
        try (var lake = LakeUnderTest.over(original, first)) {
            id = new LakeHttp(lake)
                    .upload(new LakeHttp.Upload(Files.write(folder.resolve("a.tgz"), archive)))
                    .getString("id");
            lake.settle();
        }
        run(first, original, "backup");
        TestDatabase restored = TestServers.database();
        run(second, restored, "restore", first.resolve("backups").toString());
        List<Path> copies = List.of(findCopy(second, 1), findCopy(second, 2), findCopy(second, 3));
        assertTrue(copies.stream().allMatch(Files::exists));

        try (var lake = LakeUnderTest.over(restored, second)) {
            deletePhoto(lake, "1.jpg");
            Await.until("the first copy is deleted", () -> Files.notExists(copies.get(0)));
            lake.settle();
            // This is how release 0fbe4160 left a restored lake.
            restored.execute("update media_source set place = 'former'");
            deletePhoto(lake, "2.jpg");
            Await.until(
                    "the copy is released",
                    () -> new MediaLake(lake).count("original_lock where place = 'former'") == 1);
        }
        assertTrue(Files.exists(copies.get(1)));
        try (var lake = LakeUnderTest.over(restored, second)) {
            Await.until("the copy that was left behind is deleted", () -> Files.notExists(copies.get(1)));
            assertTrue(Files.exists(copies.get(2)));
            lake.client.undo(id);
            Await.until("the last copy is deleted", () -> Files.notExists(copies.get(2)));
        }
    }

    @Test
    void thePathsInsideAMovedDataFolderFollowIt() throws Exception {
        Path first = folder.resolve("data");
        Path inbox = Files.createDirectories(first.resolve("inbox"));
        Files.write(
                Files.createDirectories(first.resolve("sample")).resolve("eleven-years.zip"),
                MediaLake.zip(ZipEntry.DEFLATED, Map.of("1.jpg", createPhoto(1))));
        TestDatabase database = LakeUnderTest.newDatabase();
        String id;
        try (var lake = LakeUnderTest.over(database, first)) {
            lake.awaitEnd(lake.client.startSample());
            id = lake.load(
                            Files.write(first.resolve("2.jpg"), createPhoto(2)),
                            Files.write(folder.resolve("data3.jpg"), createPhoto(3)))
                    .getString("id");
            lake.client.watch(inbox.toString(), List.of(), Optional.empty());
        }
        database.execute("delete from data_folder"); // as in a lake of release 0fbe4160
        Path second = Files.move(first, folder.resolve("second"));
        try (var lake = LakeUnderTest.over(database, second)) {
            assertFilesAreFound(lake, second);
        }
        database.execute("update import set sample = false"); // so that only the recorded path tells of the move
        Path third = Files.move(second, folder.resolve("third"));
        try (var lake = LakeUnderTest.over(database, third)) {
            assertFilesAreFound(lake, third);
            JsonObject again = lake.awaitEnd(lake.client.reread(id, false, List.of()));
            assertEquals("done", again.getString("status"), again::encode);
            assertEquals(2, again.getLong("read"), again::encode);
        }
    }

    private static void assertFilesAreFound(LakeUnderTest lake, Path data) throws Exception {
        var media = new MediaLake(lake);
        for (var photo : Map.of("1.jpg", 1, "2.jpg", 2, "data3.jpg", 3).entrySet()) {
            assertArrayEquals(
                    createPhoto(photo.getValue()), media.bytes(media.url("media", photo.getKey()) + "/original"));
        }
        assertTrue(lake.client.folders().encode().contains(data.resolve("inbox").toString()));
    }
}
