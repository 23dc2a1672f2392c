package datapunk.lake.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DividedWordTest {
    private static List<String> listPassages(String text) {
        return DividedWord.listPassages(text.replace("|", DividedWord.JOINT));
    }

    @Test
    void aPassageHasTwoWordsOnEachSide() {
        assertEquals(
                List.of("she is self employed since May", "in a house hold"),
                listPassages("Now she is self|employed since May and lives in a house|hold"));
        assertEquals(List.of(), listPassages("no joint"));
    }

    @Test
    void passagesThatWouldOverlapAreOne() {
        assertEquals(List.of("a ".repeat(1000)), listPassages("a|".repeat(1000)));
    }
}
