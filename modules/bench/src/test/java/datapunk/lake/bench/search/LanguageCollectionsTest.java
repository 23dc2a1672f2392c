package datapunk.lake.bench.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.search.text.EmbeddingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LanguageCollectionsTest {
    @Test
    void articlesAlternateAndAreAskedInBothLanguages(@TempDir Path folder) throws IOException {
        XquadFiles.write(folder, "en", List.of("From a dog", "A cat"), List.of("Dog?", "Cat?"));
        XquadFiles.write(folder, "de", List.of("Vom Hund", "Ein Kätzchen"), List.of("Hund?", "Katze?"));

        MixedParagraphs mixed = MixedParagraphs.read(folder, "de");

        assertEquals(List.of("Dog?", "Katze?"), mixed.first().own());
        assertEquals(List.of("Hund?", "Cat?"), mixed.first().other());
        assertEquals(List.of("From a dog", "Ein Kätzchen"), mixed.last().own());
        assertEquals(List.of("Vom Hund", "A cat"), mixed.last().other());
        assertEquals(
                List.of("From a dog", "Ein Kätzchen"),
                Mailbox.read(mixed.write(folder)).stream()
                        .map(email -> email.text().strip())
                        .toList());
    }

    @Test
    void rejectsMissingMalformedAndMismatchedFiles(@TempDir Path folder) throws IOException {
        XquadFiles.write(folder, "en", List.of("A dog"), List.of("Dog?"));
        assertEquals("it has no xquad.de.json", readError(folder));
        Files.writeString(folder.resolve("xquad.de.json"), "{\"data\":[1]}");
        assertEquals(
                "xquad.de.json is not in the format of XQuAD: \"paragraphs\" is missing or invalid", readError(folder));
        XquadFiles.write(folder, "de", List.of(), List.of());
        assertEquals("the files of both languages need the same questions, and at least one", readError(folder));
    }

    private static String readError(Path folder) {
        return String.valueOf(assertThrows(IOException.class, () -> MixedParagraphs.read(folder, "de"))
                .getMessage());
    }

    @Test
    void everyShortTextIsEmbeddedAndLacksTheWordsOfItsQuery() throws IOException {
        for (ShortTexts language : ShortTexts.values()) {
            List<String> texts = language.texts();
            List<String> queries = language.queries();
            assertEquals(300, Set.copyOf(texts).size());
            assertEquals(100, Set.copyOf(queries).size());
            assertEquals(40, Set.copyOf(language.absentSubjects()).size());
            for (int i = 0; i < queries.size(); i++) {
                String text = texts.get(i).toLowerCase(Locale.ROOT);
                assertEquals(text, EmbeddingText.ofChat(text));
                assertTrue(
                        Stream.of(queries.get(i).toLowerCase(Locale.ROOT).split(" "))
                                .noneMatch(text::contains),
                        text);
            }
        }
    }
}
