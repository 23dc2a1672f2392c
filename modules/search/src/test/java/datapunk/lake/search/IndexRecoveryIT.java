package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SearchIndexesApi;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.ForAccount;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.search.index.Documents;
import datapunk.lake.testkit.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The index catches up after a stop or a crash, and is rebuilt after damage. */
@Tag("integrity")
class IndexRecoveryIT extends IndexTestCase {
    private static void restartSearch(boolean meaning) {
        lake.stopSearch();
        lake.startSearch(meaning, "");
    }

    @Test
    void aRemovalThatSearchMissedIsAppliedAtTheNextStartEvenWithoutAModel() throws Exception {
        UUID id = loadBoth();
        lake.stopSearch();
        lake.undo(owner, id);
        lake.startSearch(false, "");
        assertOnlyTheSecretIsGone();
        restartSearch(true);
    }

    @Test
    void stoppingRightAfterARemovalLeavesNoText() throws Exception {
        lake.undo(owner, loadBoth());
        lake.stopSearch();
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
        lake.startSearch(true, "");
    }

    @Test
    void aCrashBetweenDeletingAndPurgingIsFinished() throws Exception {
        lake.load(owner, exports.mbox(KEPT, SECRET));
        lake.settle(owner);
        lake.stopSearch();
        try (var directory = FSDirectory.open(lake.index(owner));
                var writer =
                        new IndexWriter(directory, new IndexWriterConfig().setMergePolicy(NoMergePolicy.INSTANCE))) {
            writer.deleteDocuments(new Term(Documents.WORDS, "zygomycosis"));
        }
        assertTrue(isInFiles("zygomycosis"));
        Files.writeString(lake.index(owner).resolve("_zz.tim"), "left by a killed merge");
        lake.startSearch(true, "");
        assertOnlyTheSecretIsGone();
    }

    @Test
    void emptyingTheLakeClearsTheIndexAlthoughItsChangesAreForgotten() throws Exception {
        UUID id = lake.load(owner, exports.mbox(SECRET));
        lake.settle(owner);
        lake.stopSearch();
        lake.undo(owner, id);
        while (lake.number("select count(*) from day_change where shard_key = " + owner.shard()) > 0) {
            Thread.onSpinWait();
        }
        lake.load(owner, exports.searches(Map.of("2021-01-01T00:00", "tulips")));
        lake.startSearch(true, "");
        assertEquals(
                1,
                lake.search(Request.words(owner, "tulips zygomycosis")).counts().total());
        lake.settle(owner);
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
    }

    @Test
    void anIndexThatCannotBeUpdatedShowsNothingThatWasRemoved() throws Exception {
        UUID id = loadBoth();
        try (var directory = FSDirectory.open(lake.index(owner));
                var _ = directory.obtainLock("update.lock")) {
            lake.undo(owner, id);
            SearchResults found = lake.searchOnce(Request.words(owner, "tulips zygomycosys"));
            assertEquals(List.of("Garden"), SearchLake.titles(found));
            assertEquals(List.of(), found.corrections());
            assertTrue(found.indexing());
            assertNotEquals(0, lake.await(owner, _ -> true).pending());
        }
        assertOnlyTheSecretIsGone();
    }

    @Test
    void aMissingOrDamagedIndexIsRebuiltWithoutEmbeddingAgain() throws Exception {
        loadBoth();
        for (String damage : List.of("delete", "segments", "flip", "truncate")) {
            lake.stopSearch();
            try (var files = Files.list(lake.index(owner))) {
                for (Path file : files.toList()) {
                    damage(damage, file);
                }
            }
            if (damage.equals("delete")) {
                FileTree.delete(lake.data.resolve("search"));
            }
            lake.startSearch(true, "");
            assertEquals(2, lake.settle(owner).words().indexed(), damage);
            assertEquals(List.of("Diagnosis"), lake.titles(Request.words(owner, "zygomycosis")), damage);
            assertTrue(isInFiles("tulips"), damage);
        }
        FileTree.delete(lake.data.resolve("search"));
        lake.load(owner, exports.contact("Ann", "tulips"));
        assertEquals(3, lake.settle(owner).words().indexed(), "deleted while running");
        assertEquals(2, lake.number("select last from embedding_state where shard_key = " + owner.shard()));
    }

    @Test
    void anEmbeddingOfTheWrongSizeIsFoundAndComputedAgain() throws Exception {
        loadBoth();
        var account = new ForAccount(owner);
        String ofAccount = " where shard_key = " + owner.shard();
        assertEquals(Verdict.INTACT, lake.ask(SearchIndexesApi.CHECK_VECTORS, account));
        lake.number("update embedding set vector = vector || vector" + ofAccount + " and number = 1 returning 1");
        assertEquals(
                "Embeddings that cannot be used: 1.",
                lake.ask(SearchIndexesApi.CHECK_VECTORS, account).damage());
        lake.ask(SearchIndexesApi.REBUILD_VECTORS, account);
        assertEquals(2, lake.settle(owner).meaning().embedded());
        assertEquals(Verdict.INTACT, lake.ask(SearchIndexesApi.CHECK_VECTORS, account));
        assertEquals(3, lake.number("select last from embedding_state" + ofAccount), "the other one is kept");
    }

    @Test
    void aRebuildRestoresLostDocumentsAndAnInterruptedOneLeavesNoText() throws Exception {
        loadBoth();
        lake.stopSearch();
        try (var directory = FSDirectory.open(lake.index(owner));
                var writer = new IndexWriter(directory, new IndexWriterConfig())) {
            writer.deleteDocuments(new Term(Documents.WORDS, "zygomycosis"));
        }
        Path leftover = Files.createDirectory(Path.of(lake.index(owner) + ".new"));
        lake.startSearch(true, "");
        assertFalse(Files.exists(leftover));
        assertEquals(1, lake.settle(owner).words().indexed());
        lake.ask(SearchIndexesApi.REBUILD_TEXT, new ForAccount(owner));
        assertEquals(2, lake.settle(owner).words().indexed());
        assertTrue(isInFiles("zygomycosis"));
    }

    private static void damage(String how, Path file) throws IOException {
        String name = file.getFileName().toString();
        byte[] bytes = Files.readAllBytes(file);
        if (how.equals("segments") && name.startsWith("segments")) {
            Files.writeString(file, "garbage");
        } else if (how.equals("flip") && name.endsWith(".cfs")) {
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        } else if (how.equals("truncate") && name.endsWith(".cfs")) {
            Files.write(file, new byte[7]);
        }
    }
}
