package datapunk.lake.acceptance.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.search.index.Documents;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Search after a killed process and after a restore. */
@Tag("integrity")
class SearchRecoveryIT {
    @TempDir
    Path folder;

    @Test
    void textThatIsNoLongerInTheDatabaseLeavesResultsFilesAndEmbeddings() throws Exception {
        Path data = folder.resolve("data");
        TestDatabase first = LakeUnderTest.newDatabase();
        try (var program = program(data, first)) {
            var killed = program.up();
            load(killed.client(), "tulips");
            String undone = load(killed.client(), "zygomycosis");
            assertTrue(isInFiles(data, "zygomycosis"));
            killed.client().undo(undone);
            killed.process().destroyForcibly().waitFor();

            try (var restarted = start(data, first)) {
                assertOnlyTulips(restarted.client, data, first, "zygomycosis");
                assertEquals(0, program.run("backup").code());
                load(restarted.client, "quokka");
            }
        }
        assertTrue(isInFiles(data, "quokka"));

        TestDatabase second = TestServers.database();
        try (var program = program(data, second)) {
            String backup = new BackupFolder(data.resolve("backups"))
                    .entries()
                    .getFirst()
                    .name();
            assertEquals(0, program.run("restore", backup).code());
        }
        assertEquals("1", second.queryText("select count(*) from embedding"));
        try (var restored = start(data, second)) {
            assertOnlyTulips(restored.client, data, second, "quokka");
        }
    }

    private static LakeUnderTest start(Path data, TestDatabase database) {
        return LakeUnderTest.withSettings(database, data, Map.of("LAKE_SEARCH_MEANING", "true"));
    }

    private static LakeProgram program(Path data, TestDatabase database) {
        return new LakeProgram(data, database.url()).withVariable("LAKE_SEARCH_MEANING", "true");
    }

    private String load(LakeClient client, String word) throws IOException {
        String mail =
                "From: ann@example.org\nDate: Fri, 1 May 2020 09:00:00 +0000\nMessage-ID: <%s@example.org>\nSubject: %<s\n\nText\n"
                        .formatted(word);
        String id = client.startImport(List.of(Files.writeString(folder.resolve(word + ".eml"), mail)));
        LakeUnderTest.awaitEnd(client, id);
        settle(client);
        return id;
    }

    private static void settle(LakeClient client) {
        Await.until(
                "nothing is pending", () -> new SearchClient(client).status().getLong("pending") == 0);
    }

    private static void assertOnlyTulips(LakeClient client, Path data, TestDatabase database, String gone)
            throws IOException {
        JsonObject found = new SearchClient(client).search(JsonObject.of("q", "tulips " + gone, "mode", "hybrid"));
        assertEquals(1, found.getLong("total"), found::encode);
        assertEquals("tulips", found.getJsonArray("results").getJsonObject(0).getString("title"));
        settle(client);
        assertFalse(isInFiles(data, gone));
        assertEquals("1", database.queryText("select count(*) from embedding"));
    }

    private static boolean isInFiles(Path data, String word) throws IOException {
        try (var indexes = Files.list(data.resolve("search"));
                var directory = FSDirectory.open(indexes.findAny().orElseThrow());
                var reader = DirectoryReader.open(directory)) {
            return reader.docFreq(new Term(Documents.WORDS, word)) > 0;
        }
    }
}
