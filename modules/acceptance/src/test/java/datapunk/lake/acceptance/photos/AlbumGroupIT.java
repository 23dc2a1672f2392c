package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.schema.Schema;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Albums belong to photos. Trips have the same kind, and belong to places. */
@Tag("integrity")
class AlbumGroupIT {
    private static final String ALBUM = "{'title':'Otter album','description':'','date':{'timestamp':'1520000000'}}";
    private static final String PHOTO = "{'title':'a.jpg','photoTakenTime':{'timestamp':'1520000000'}}";
    private static final String TRIP =
            "{'kind':'memory','source':'polarsteps','id':'%1$s','version':'%1$s','title':'Otter trip'}\n"
                    .formatted(new UUID(1, 1));

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static Path takeout;

    @BeforeAll
    static void start() throws IOException {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        Map<String, byte[]> files = Map.of(
                "Google Photos/Otter/metadata.json", encode(ALBUM),
                "Google Photos/Otter/a.jpg.json", encode(PHOTO),
                "trip.ndjson", encode(TRIP));
        takeout = Files.write(folder.resolve("takeout.zip"), MediaLake.zip(ZipEntry.DEFLATED, files));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoImports() {
        lake.client.imports().stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("status").equals("done"))
                .forEach(one -> lake.client.undo(one.getString("id")));
    }

    private static byte[] encode(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String load(Path file, String... without) {
        return lake.awaitEnd(lake.client.startImport(List.of(file), List.of(without), Map.of()))
                .getString("id");
    }

    private static String reread(String id, String... with) {
        return lake.awaitEnd(lake.client.reread(id, false, List.of(with))).getString("id");
    }

    private static String findMemories(String text) {
        return Stream.of("album", "trip")
                .filter(word -> text.contains("Otter " + word))
                .collect(Collectors.joining(" "));
    }

    private static void assertStored(String expected) {
        assertEquals(expected, findMemories(http.text("/api/export?kind=memory")));
    }

    /** One file with both the album and the trip. */
    private Path exportMemories() throws IOException {
        load(takeout);
        Path file = Files.writeString(folder.resolve("memories.ndjson"), http.text("/api/export?kind=memory"));
        undoImports();
        return file;
    }

    @Test
    void anAlbumIsLeftOutAndRemovedWithThePhotos() throws IOException {
        for (Path file : List.of(takeout, exportMemories())) {
            String id = load(file, "photos");
            assertStored("trip");
            id = reread(id, "photos");
            assertStored("album trip");
            lake.client.remove("places", Optional.of(id));
            assertStored("album");

            String other = load(file, "places");
            lake.client.remove("photos", Optional.of(id));
            assertStored("album");
            lake.client.undo(other);
            assertStored("");
            undoImports();
        }
    }

    @Test
    void onlyAKeyForPhotosReadsAnAlbum() {
        lake.load(takeout);
        assertEquals("album", findMemories(http.text("/api/export?kind=photos")));
        var client = new MemberLake(lake);
        Map.of("photos", "album", "places", "trip").forEach((group, expected) -> {
            var created = http.post("/api/keys", JsonObject.of("name", group, "kinds", List.of(group)));
            String key = new JsonObject(created.body()).getString("key");
            assertEquals(
                    expected,
                    findMemories(client.send(key, "GET", "/api/search?q=otter&kind=memory", "")
                            .body()));
            var call = JsonObject.of(
                    "jsonrpc",
                    "2.0",
                    "id",
                    1,
                    "method",
                    "tools/call",
                    "params",
                    JsonObject.of("name", "get_statistics"));
            String statistics = client.send(key, "POST", "/mcp", call.encode()).body();
            assertTrue(statistics.replace("\\", "").contains("\"memory\":1"), statistics);
        });
    }

    /** Removes a group as release 0fbe4160 did, and then migrates. */
    private static void removeAndUpgrade(String group) {
        lake.database().execute("""
                create or replace function selected_kind(kind text, feed text) returns text return kind;
                create or replace function selected_counts(observations jsonb, elements jsonb) returns jsonb return observations;
                update reading set elements = elements - 'albums' where format = 'lake-export'
                """);
        lake.client.remove(group, Optional.empty());
        lake.database().execute(Sql.of(Schema.class, "V060_albums").replace("create ", "create or replace "));
    }

    @Test
    void theAlbumsThatAReleaseKeptCanBeRemoved() throws IOException {
        for (Path file : List.of(takeout, exportMemories())) {
            String id = load(file);
            removeAndUpgrade("photos");
            assertStored("album trip");
            lake.client.remove("photos", Optional.of(id));
            assertStored("trip");
            assertEquals(1, lake.client.ledger(id).getLong("stored"));
            undoImports();
        }
    }

    @Test
    void rereadingBringsBackTheAlbumsThatAReleaseRemovedWithPlaces() {
        String id = load(takeout);
        removeAndUpgrade("places");
        assertStored("");
        reread(id);
        assertStored("album");
    }

    @Test
    void aHiddenAlbumStaysHiddenWhenANewerExportHasOnlyItsTitle() throws IOException {
        load(takeout);
        UUID album =
                UUID.fromString(lake.database().queryText("select id::text from item where title = 'Otter album'"));
        var ids = JsonObject.of("ids", List.of(new ItemId(1_520_000_000_000L, album).text()));
        MemberLake.json(200, http.post("/api/items/hide", ids));
        Map<String, byte[]> files = Map.of("Google Photos/Otter/metadata.json", encode("{'title':'Otter album'}"));
        load(Files.write(folder.resolve("newer.zip"), MediaLake.zip(ZipEntry.DEFLATED, files)));
        JsonArray whileHidden = http.json("/api/photos/albums").getJsonArray("albums");
        MemberLake.json(200, http.post("/api/items/restore", ids));
        assertEquals(new JsonArray(), whileHidden);
        assertEquals(1, http.json("/api/photos/albums").getJsonArray("albums").size());
    }
}
