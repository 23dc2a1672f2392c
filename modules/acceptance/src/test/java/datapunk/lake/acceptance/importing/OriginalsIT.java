package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploaded files belong to the person: kept for as long as they want, and gone when they say so. */
@Tag("integrity")
class OriginalsIT {
    private static final byte[] FILE = Takeout.records(0, 100).getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void originalsAreKeptUntilTheImportIsUndoneOrNotAtAll() throws IOException, InterruptedException {
        try (var lake = LakeUnderTest.fresh(folder)) {
            JsonObject kept = lake.awaitEnd(load(lake, true));
            assertEquals(100, kept.getLong("stored"));
            assertEquals(FILE.length, kept.getJsonObject("originals").getInteger("bytes"));
            JsonObject again = lake.awaitEnd(load(lake, true));
            assertEquals(100, again.getLong("duplicate"));
            JsonObject total = lake.client.importList().getJsonObject("originals");
            assertEquals(
                    new JsonObject().put("files", 1).put("bytes", FILE.length).put("keep", true), total);
            lake.client.undo(kept.getString("id"));
            assertEquals(1, originals().size(), "the other import needs it");
            lake.client.undo(again.getString("id"));
            assertEquals(List.of(), originals());

            assertEquals(100, lake.awaitEnd(load(lake, false)).getLong("stored"));
            Await.until("the original is deleted", () -> originals().isEmpty());
        }
    }

    @Test
    void anUploadedFileThatHoldsWhatWasDeletedForGoodIsReplaced() throws IOException, InterruptedException {
        try (var lake = LakeUnderTest.fresh(folder)) {
            lake.awaitEnd(load(lake, true));
            JsonObject summary = lake.client.summary();
            Instant first = Instant.parse(summary.getString("first"));
            Instant last = Instant.parse(summary.getString("last"));
            lake.client.delete(first, last);
            assertEquals(1, lake.client.summary().getLong("fixes"));
            Await.until("the original is deleted", () -> originals().isEmpty());
            List<Path> rewritten = ChangingFolder.list(folder.resolve("uploads/1")).stream()
                    .filter(Files::isRegularFile)
                    .toList();
            assertEquals(1, Files.readAllLines(rewritten.getFirst()).size());

            JsonObject again = lake.awaitEnd(load(lake, false));
            JsonObject file = again.getJsonArray("files").getJsonObject(0);
            assertEquals(99, file.getLong("rejected"));
            assertEquals(
                    new JsonObject().put("reason", "deleted-by-you").put("count", 99),
                    file.getJsonArray("rejects").getJsonObject(0));

            JsonObject kept = lake.awaitEnd(load(lake, true));
            assertTrue(
                    kept.getString("message")
                            .contains("The lake's copy loses the points that you deleted: Records.json."),
                    kept::encodePrettily);
            Await.until("the original is deleted again", () -> originals().isEmpty());
        }
    }

    @Test
    void originalsMoveWithTheDataFolder() throws IOException, InterruptedException {
        TestDatabase database = LakeUnderTest.newDatabase();
        Path before = folder.resolve("before");
        String id;
        try (var lake = LakeUnderTest.over(database, before)) {
            id = lake.awaitEnd(load(lake, true)).getString("id");
        }
        Path after = Files.move(before, folder.resolve("after"));
        try (var lake = LakeUnderTest.over(database, after)) {
            JsonObject again = lake.awaitEnd(lake.client.reread(id, false, List.of()));
            assertEquals("done", again.getString("status"), again::encodePrettily);
            lake.client.undo(again.getString("id"));
            assertEquals(List.of(), originals());
        }
    }

    private List<Path> originals() {
        String key = "1/" + new Sha256().add(FILE).hex();
        return ChangingFolder.list(folder).stream()
                .filter(file -> file.endsWith(key))
                .toList();
    }

    /** Uploads the file and starts its import. @return the id of the import */
    private String load(LakeUnderTest lake, boolean keep) throws IOException, InterruptedException {
        String upload = post(
                lake,
                "/api/uploads",
                new JsonObject().put("name", "Records.json").put("size", FILE.length));
        HttpRequest patch = lake.request("/api/uploads/" + upload + "?offset=0")
                .method("PATCH", BodyPublishers.ofByteArray(FILE))
                .build();
        assertEquals(204, http.send(patch, BodyHandlers.discarding()).statusCode());
        var uploads = new JsonArray().add(new JsonObject().put("id", upload));
        return post(
                lake, "/api/imports", new JsonObject().put("uploads", uploads).put("keep", keep));
    }

    private String post(LakeUnderTest lake, String path, JsonObject body) throws IOException, InterruptedException {
        HttpRequest request = lake.request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.encode()))
                .build();
        HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
        return new JsonObject(answer.body()).getString("id");
    }
}
