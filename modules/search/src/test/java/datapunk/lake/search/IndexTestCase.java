package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.index.Documents;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A lake with a new account for each test, and checks of what its index files and embeddings hold. */
@TimeLimit(seconds = 300)
abstract class IndexTestCase {
    static final Mail KEPT = new Mail("2020-05-01T09:00", "Garden", "The tulips are flowering.");
    static final Mail SECRET = new Mail("2020-05-01T21:00", "Diagnosis", "The doctor found zygomycosis.");
    static SearchLake lake;
    static Exports exports;

    @TempDir
    static Path folder;

    Owner owner;

    @BeforeAll
    static void start() {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))),
                folder.resolve("data"),
                true);
        exports = new Exports(folder);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void createAccount() {
        owner = lake.newAccount();
    }

    /** Imports both emails, and returns the import of the secret one. */
    UUID loadBoth() throws Exception {
        lake.load(owner, exports.mbox(KEPT));
        UUID id = lake.load(owner, exports.mbox(SECRET));
        lake.settle(owner);
        assertTrue(isInFiles("zygomycosis"));
        assertEquals(2, lake.embeddings(owner));
        return id;
    }

    /** Whether the term dictionary has a word. The folder must hold nothing but the current commit. */
    boolean isInFiles(String word) throws IOException {
        try (var directory = FSDirectory.open(lake.index(owner));
                var reader = DirectoryReader.open(directory)) {
            Set<String> files = new TreeSet<>(List.of(directory.listAll()));
            files.removeIf(name -> name.endsWith(".lock"));
            assertEquals(new TreeSet<>(reader.getIndexCommit().getFileNames()), files);
            return reader.docFreq(new Term(Documents.WORDS, word)) > 0;
        }
    }

    void assertOnlyTheSecretIsGone() throws Exception {
        for (Mode mode : Mode.values()) {
            SearchResults found =
                    lake.search(Request.automatic(owner, "tulips zygomycosis").mode(mode));
            assertEquals(List.of("Garden"), SearchLake.titles(found));
            assertEquals(1, found.counts().total());
        }
        lake.settle(owner);
        assertFalse(isInFiles("zygomycosis"));
        assertEquals(1, lake.embeddings(owner));
    }
}
