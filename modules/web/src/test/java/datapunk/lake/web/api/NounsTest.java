package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.kind.RecordNoun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API's description and the page's words follow the table of kinds, which the commands use. */
class NounsTest {
    private static final Path WORDS = Path.of("../../webroot/src/words");

    private static String readBetween(Path file, String start, String end) throws IOException {
        String text = Files.readString(file);
        int from = text.indexOf(start) + start.length();
        return text.substring(from, text.indexOf(end, from));
    }

    @Test
    void theApiListsEveryNoun() throws IOException {
        String schema = readBetween(Path.of("src/main/resources/datapunk/lake/web/openapi.yaml"), "    Noun:", "]");
        assertEquals(
                Stream.of(RecordNoun.values()).map(RecordNoun::code).toList(),
                List.of(schema.substring(schema.indexOf('[') + 1).split(",\\s+", -1)));
    }

    @Test
    void thePageHasTheSameNounsAndTranslatesEach() throws IOException {
        String english = readBetween(WORDS.resolve("en-entries.ts"), "  many: {", "\n  },");
        String german = readBetween(WORDS.resolve("de-entries.ts"), "  many: {", "\n  },");
        for (RecordNoun noun : RecordNoun.values()) {
            String plural = noun.text(2).equals(noun.text(1) + "s") ? "" : ", '" + noun.text(2) + "'";
            String line = " %s: (n: number) => plural(n, '%s'%s),".formatted(noun.code(), noun.text(1), plural);
            assertTrue(english.contains(line), line);
            assertTrue(german.contains(" " + noun.code() + ": (n) => "), noun::code);
        }
    }
}
