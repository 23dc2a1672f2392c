package datapunk.lake.bench.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestCollectionTest {
    private static final String MAILBOX = """
            From ann@ann.invalid Wed Jan  1 01:00:00 2020
            Date: Wed, 01 Jan 2020 01:00:00 +0000
            Message-ID: <a7@test.invalid>
            Subject: =?utf-8?q?K=C3=B6ln?=
            Content-Transfer-Encoding: base64

            RG9t

            From ann@ann.invalid Wed Jan  1 02:00:00 2020
            Date: Wed, 01 Jan 2020 02:00:00 +0000
            Message-ID: <b8@test.invalid>

            text
            """;

    private final Path folder;

    TestCollectionTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("any.mbox"), MAILBOX);
        Files.writeString(folder.resolve("queries.tsv"), "1\tjudged\n2\tnothing relevant\n");
        Files.writeString(folder.resolve("qrels.txt"), "1 0 b8 2\n1 0 a7 0\n2 0 a7 -1\n");
    }

    @Test
    void readsDocumentsAndJudgedQueries() throws IOException {
        TestCollection collection = TestCollection.read(folder);
        assertEquals(
                new TestCollection.Document("a7", Instant.parse("2020-01-01T01:00:00Z"), "Köln\nDom"),
                collection.documents().getFirst());
        assertEquals(List.of(new TestCollection.Query("judged", Set.of(1))), collection.queries());
    }

    @Test
    void refusesWhatWouldFalsifyTheScore() throws IOException {
        assertRefused("qrels.txt", "1 0 c9 1", "\"c9\", which no email has");
        assertRefused("qrels.txt", "1 b8", "instead of QUERY 0 DOCUMENT GRADE");
        assertRefused("any.mbox", MAILBOX.replace("02:00", "01:00"), "same id or date");
    }

    private void assertRefused(String file, String content, String expected) throws IOException {
        Files.writeString(folder.resolve(file), content);
        String message = assertThrows(IOException.class, () -> TestCollection.read(folder))
                .toString();
        assertTrue(message.contains(expected), message);
    }
}
