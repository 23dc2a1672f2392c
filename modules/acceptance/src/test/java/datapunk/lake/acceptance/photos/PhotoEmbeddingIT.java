package datapunk.lake.acceptance.photos;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TinyPhotoModel;
import io.vertx.core.json.JsonObject;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The vectors of photos are computed once, and go with their photos. */
@Tag("integrity")
@ExtendWith(TinyPhotoModel.class)
class PhotoEmbeddingIT {
    /** A row that is written again gets another transaction ID. */
    static final String ROWS = "select string_agg(file || ':' || xmin, ',' order by file) from photo_embedding";

    private static final String ORDER = """
            select string_agg(p.title, ',' order by e.ctid)
            from photo_embedding e
            join photo p on starts_with(replace(p.file_id::text, '-', ''), encode(int8send(e.file), 'hex'))""";

    private static final String COUNT = "select count(*) from photo_embedding";

    @TempDir
    Path folder;

    @Test
    void vectorsFollowTheirPhotos() throws Exception {
        try (var lake = LakeUnderTest.withMeaning(folder.resolve("data"))) {
            var http = new LakeHttp(lake);
            lake.load(ColouredPhotos.createLibrary().write(folder.resolve("a.zip")));
            assertEquals(List.of("off", 0, 0), readStatus(lake.client));
            assertTrue(http.json("/api/search?q=photos+of+blue")
                    .getString("photo_notice")
                    .endsWith("models add photos"));
            assertEquals(
                    400,
                    http.send(lake.request("/api/answers?operation=count&subject=photos&shows=red"))
                            .statusCode());

            try (var connection = lake.database().connect();
                    var statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("lock table photo_embedding in exclusive mode");
                TinyPhotoModel.install(lake.dataFolder());
                assertEquals(List.of("on", 0, 6), readStatus(lake.client));
                JsonObject early = http.json("/api/search?q=how+many+photos+of+blue+things");
                assertEquals("indexing", early.getJsonObject("unanswered").getString("reason"));
                assertTrue(early.getString("photo_notice").endsWith("yet: 6."));
            }
            lake.settle();
            assertEquals(List.of("on", 6, 0), readStatus(lake.client));
            assertEquals(
                    "sky.jpg,sea.jpg,red herring.jpg,rose.jpg,tomato.jpg,tram.jpg",
                    lake.database().queryText(ORDER));
            assertEquals(Set.of("sea.jpg", "sky.jpg"), findBlue(lake.client));

            String rows = lake.database().queryText(ROWS);
            JsonObject correction = JsonObject.of(
                    "kind", "retime-photo", "photo", findId(http, "sea"), "local_time", "2001-02-03T10:00");
            assertEquals(
                    2,
                    http.post("/api/corrections", JsonObject.of("corrections", List.of(correction)))
                                    .statusCode()
                            / 100);
            lake.load(ColouredPhotos.createLibrary().write(folder.resolve("newer.zip")));
            assertEquals(
                    List.of("sea.jpg"), column(http.json("/api/search?q=photos+of+blue+2001"), "results", "title"));
            assertEquals(rows, lake.database().queryText(ROWS));

            http.post("/api/items/hide", JsonObject.of("ids", List.of(findId(http, "sea"))));
            assertEquals(Set.of("sky.jpg"), findBlue(lake.client));
            http.post("/api/items/delete", JsonObject.of("ids", List.of(findId(http, "sky"))));
            Await.until(
                    "two vectors are erased",
                    () -> lake.database().queryText(COUNT).equals("4"));
            assertEquals(Set.of(), findBlue(lake.client));

            new SearchClient(lake.client).setMeaning(false);
            assertEquals(List.of("off", 4, 0), readStatus(lake.client));
            assertEquals(0, http.json("/api/search?q=photos+of+pink").getInteger("total"));
            for (String id : column(http.json("/api/imports"), "imports", "id")) {
                lake.client.undo(id);
            }
            Await.until(
                    "all vectors are erased",
                    () -> lake.database().queryText(COUNT).equals("0"));
        }
    }

    @Test
    void aPhotoWithoutAThumbnailIsNotPendingAndIsEmbeddedOnceItHasOne() throws IOException {
        try (var lake = LakeUnderTest.withMeaning(folder.resolve("data"))) {
            var http = new LakeHttp(lake);
            byte[] blue = TinyPhotoModel.paint(Color.BLUE);
            Path file = Files.write(folder.resolve("away.jpg"), blue);
            lake.loadInPlace(file, Files.write(folder.resolve("cut.jpg"), Arrays.copyOf(blue, blue.length - 40)));
            Path moved = Files.move(file, folder.resolve("elsewhere"));
            lake.database().queryText("with gone as (delete from thumbnail where image is not null) select 1");
            TinyPhotoModel.install(lake.dataFolder());
            lake.settle();
            assertEquals(List.of("on", 0, 0), readStatus(lake.client));

            assertTrue(http.json("/api/search?like=" + findId(http, "away"))
                    .getString("photo_notice")
                    .contains("could not be compared"));

            Files.move(moved, file);
            String id = findId(http, "away");
            assertEquals(
                    200,
                    http.send(lake.request("/api/media/" + id + "/thumbnail?size=256"))
                            .statusCode());
            Await.until(
                    "the thumbnail is stored",
                    () -> lake.database()
                            .queryText("select count(image) from thumbnail")
                            .equals("1"));
            // Any change makes the lake look before its next regular check.
            lake.load(Files.write(folder.resolve("other.jpg"), TinyPhotoModel.paint(Color.RED)));
            Await.until("both are embedded", () -> readStatus(lake.client).equals(List.of("on", 2, 0)));
            assertEquals(Set.of("away.jpg"), findBlue(lake.client));
            assertEquals(
                    1,
                    http.json("/api/search?q=how+many+photos+of+blue+things")
                            .getJsonObject("answer")
                            .getInteger("value"));

            // An import that somebody has paused holds nothing up.
            lake.database().queryText("update import set status = 'running', paused = true returning 1");
            // This is how the lake withdraws a thumbnail that was made of other bytes.
            String rows = lake.database().queryText(ROWS);
            lake.database().queryText("with gone as (delete from thumbnail where image is not null) select 1");
            lake.settle();
            assertEquals(List.of("on", 2, 0), readStatus(lake.client));
            assertNotEquals(rows, lake.database().queryText(ROWS));
        }
    }

    @Test
    void aKillLosesNothingAndARestoreRecomputesNothing() throws Exception {
        Path data = folder.resolve("data");
        TinyPhotoModel.install(data);
        TestDatabase first = LakeUnderTest.newDatabase();
        try (var program = createProgram(data, first)) {
            var killed = program.up();
            LakeUnderTest.awaitEnd(
                    killed.client(),
                    killed.client()
                            .startImport(List.of(ColouredPhotos.createLibrary().write(folder.resolve("a.zip")))));
            killed.process().destroyForcibly().waitFor();

            try (var restarted = start(data, first)) {
                Await.until(
                        "all are embedded", () -> readStatus(restarted.client).equals(List.of("on", 6, 0)));
                assertEquals(0, program.run("backup").code());
            }
        }
        TestDatabase second = TestServers.database();
        try (var program = createProgram(data, second)) {
            assertEquals(
                    0,
                    program.run(
                                    "restore",
                                    new BackupFolder(data.resolve("backups"))
                                            .entries()
                                            .getFirst()
                                            .name())
                            .code());
        }
        String rows = second.queryText(ROWS);
        try (var restored = start(data, second)) {
            LakeClient client = restored.client;
            Await.until(
                    "nothing is pending",
                    () -> new SearchClient(client).status().getLong("pending") == 0);
            assertEquals(Set.of("sea.jpg", "sky.jpg"), findBlue(client));
            assertEquals(rows, second.queryText(ROWS));
        }
    }

    private static LakeUnderTest start(Path data, TestDatabase database) {
        return LakeUnderTest.withSettings(database, data, Map.of("LAKE_SEARCH_MEANING", "true"));
    }

    private static LakeProgram createProgram(Path data, TestDatabase database) {
        return new LakeProgram(data, database.url())
                .withVariable("LAKE_SEARCH_MEANING", "true")
                .withVariable("_JAVA_OPTIONS", TinyPhotoModel.JVM_OPTION);
    }

    private static List<Object> readStatus(LakeClient client) {
        JsonObject photos = new SearchClient(client).status().getJsonObject("photos");
        return List.of(photos.getString("state"), photos.getInteger("embedded"), photos.getInteger("pending"));
    }

    private static Set<String> findBlue(LakeClient client) {
        return Set.copyOf(
                column(new SearchClient(client).search(JsonObject.of("q", "photos of blue")), "results", "title"));
    }

    private static String findId(LakeHttp http, String word) {
        return column(http.json("/api/search?mode=words&q=" + word), "results", "id")
                .getFirst();
    }
}
