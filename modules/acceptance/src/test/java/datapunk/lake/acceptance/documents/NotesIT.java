package datapunk.lake.acceptance.documents;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imported notes and their attachments, from the import to their deletion. */
final class NotesIT {
    private static final String SEARCH = "/api/search?mode=words&q=";

    @TempDir
    private Path folder;

    private String upload(LakeUnderTest lake, String name, byte[] bytes) throws IOException {
        JsonObject ledger = new LakeHttp(lake).upload(new LakeHttp.Upload(Files.write(folder.resolve(name), bytes)));
        assertEquals("done", ledger.getString("status"));
        lake.settle();
        return ledger.getString("id");
    }

    private static List<String> find(LakeUnderTest lake, String query) {
        return EditClient.objects(new LakeHttp(lake).json(SEARCH + query).getJsonArray("results"))
                .map(hit -> hit.getString("title"))
                .toList();
    }

    private static void undo(LakeUnderTest lake, String id) {
        new LakeHttp(lake).send(lake.request("/api/imports/" + id).DELETE());
        lake.settle();
    }

    private static void assertAttachmentsOpen(LakeUnderTest lake) throws Exception {
        var media = new MediaLake(lake);
        assertEquals(List.of("ticket.pdf"), find(lake, "catamaran"));
        assertArrayEquals(Notebooks.TICKET, media.bytes(media.url("document", "ticket.pdf") + "/original"));
        assertEquals(64, media.width(media.url("media", "map.png"), 256));
    }

    @Test
    void attachmentsOpenAlsoAfterAnExportAndGoWithTheImport() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var media = new MediaLake(lake);
            String id = upload(
                    lake,
                    "notes.zip",
                    MediaLake.zip(ZipEntry.DEFLATED, Map.of("Trips.enex", Notebooks.write("Ferry", 1))));
            assertAttachmentsOpen(lake);
            byte[] export = media.bytes("/api/export?originals=true");

            undo(lake, id);
            assertEquals(List.of(), find(lake, "catamaran"));
            assertEquals(List.of(), find(lake, "ferry"));

            upload(lake, "export.zip", export);
            assertEquals(List.of("Lighthouse tour"), find(lake, "ferry+label:coast+service:evernote"));
            assertAttachmentsOpen(lake);
        }
    }

    @Test
    void theLatestEditWinsAndWhatWasDeletedStaysDeleted() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var http = new LakeHttp(lake);
            lake.load(Files.write(folder.resolve("new.enex"), Notebooks.write("Bicycle", 9)));
            upload(lake, "old.enex", Notebooks.write("Ferry", 2));
            assertEquals(List.of(), find(lake, "ferry"));

            delete(http, "catamaran");
            assertFalse(http.text("/api/export?format=ndjson&kind=items").contains("ticket.pdf"));
            lake.settle();
            String export = new String(new MediaLake(lake).bytes("/api/export"), StandardCharsets.ISO_8859_1);
            assertTrue(
                    export.contains("lake-originals/media/new.enex/map.png"),
                    "saved, and without the path of its file");
            upload(lake, "newer.enex", Notebooks.write("Bicycle and map", 12));
            assertEquals(List.of(), find(lake, "ticket"));

            assertEquals(JsonObject.of("media", 1), delete(http, "bicycle").getJsonObject("along"));
            upload(lake, "sleeping-bag.txt", "sleeping-bag".getBytes(StandardCharsets.UTF_8));
            upload(lake, "newest.enex", Notebooks.write("Bicycle and tent", 20, "campsite", "sleeping-bag"));

            assertEquals(List.of(), find(lake, "campsite"));
            assertEquals(List.of("sleeping-bag.txt"), find(lake, "sleeping"), "It has also come from elsewhere.");
            assertEquals(1, http.json("/api/shapes").getJsonArray("features").size(), "only that file");
        }
    }

    @Test
    void aFileThatADeletedNoteGetsLaterStaysOnlyIfAnotherNoteHasIt() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            upload(lake, "a.zip", writeKeep(Map.of("Quince", List.of())));
            delete(new LakeHttp(lake), "quince");

            upload(lake, "b.zip", writeKeep(Map.of("Quince", List.of("secret", "shared"), "Pear", List.of("shared"))));

            assertEquals(List.of(), find(lake, "secret"));
            assertTrue(find(lake, "shared").contains("shared.txt"));
        }
    }

    /** A Takeout with notes, given by their titles and the names of their files. */
    private static byte[] writeKeep(Map<String, List<String>> notes) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        notes.forEach((title, names) -> {
            var note = JsonObject.of("title", title, "textContent", "Text", "isTrashed", false, "isPinned", false)
                    .put("createdTimestampUsec", 1_700_000_000_000_000L + title.length() * 1_000_000L)
                    .put("userEditedTimestampUsec", 1_710_000_000_000_000L + names.size() * 1_000_000L)
                    .put(
                            "attachments",
                            names.stream()
                                    .map(name -> JsonObject.of("filePath", name + ".txt", "mimetype", "text/plain"))
                                    .toList());
            files.put("Takeout/Keep/" + title + ".json", note.toBuffer().getBytes());
            names.forEach(name -> files.put("Takeout/Keep/" + name + ".txt", name.getBytes(StandardCharsets.UTF_8)));
        });
        return MediaLake.zip(ZipEntry.DEFLATED, files);
    }

    private static JsonObject delete(LakeHttp http, String word) {
        String id = http.json(SEARCH + word)
                .getJsonArray("results")
                .getJsonObject(0)
                .getString("id");
        return MemberLake.json(200, http.post("/api/items/delete", JsonObject.of("ids", List.of(id))));
    }

    @Test
    void aKeyForDocumentsReadsANoteWithoutItsPlace() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            upload(lake, "Trips.enex", Notebooks.write("Ferry", 1));

            assertEquals(0, createKey(lake, "mail").get(SEARCH + "ferry").getInteger("total"));
            GeofenceAccount key = createKey(lake, "documents");
            JsonObject hit = key.get(SEARCH + "ferry").getJsonArray("results").getJsonObject(0);
            JsonObject arguments = JsonObject.of("id", hit.getString("id"));
            JsonObject call = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call")
                    .put("params", JsonObject.of("name", "get_record", "arguments", arguments));
            String read = key.send("POST", "/mcp", call.encode()).body();
            assertTrue(read.contains("Ferry"), read);
            assertFalse((hit + read).matches("(?s).*(54\\.51|Amrum).*"), hit + read);
        }
    }

    private static GeofenceAccount createKey(LakeUnderTest lake, String kind) {
        var created = new LakeHttp(lake).post("/api/keys", JsonObject.of("name", kind, "kinds", List.of(kind)));
        return new GeofenceAccount(lake, 0, MemberLake.json(201, created).getString("key"));
    }
}
