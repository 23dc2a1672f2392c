package datapunk.lake.search.quote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.QuotesApi;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentenceTest {
    private static List<String> split(String email) {
        return Sentence.split(email, true).stream()
                .map(one -> (one.isSecondary() ? "~" : "") + email.substring(one.start(), one.end()))
                .toList();
    }

    @Test
    void abbreviationsAndGermanDatesEndNoSentence() {
        assertEquals(
                List.of("Dr. Patel has policy no. 12.", "Abholung: 3. Mai, z. B. Montag.", "Gut!"),
                split("Dr. Patel has policy no. 12. Abholung: 3. Mai, z. B. Montag. Gut!"));
    }

    @Test
    void wrappedLinesAreJoinedAndTheRowsOfAFormAreNot() {
        String line = "We have reserved a double room with a view of the river in";
        assertEquals(
                List.of(line + "\nPorto for you", "Arrival: 3 May", "Total: EUR 20"),
                split(line + "\nPorto for you\nArrival: 3 May\nTotal: EUR 20"));
    }

    @Test
    void repliesAndSignaturesAreSecondary() {
        assertEquals(List.of("~When?", "At ten.", "~Ann"), split("> When?\n>\nAt ten.\n\nKind regards,\nAnn"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"word, ", "x", "a😀", "京"})
    void everyPartOfALongTextCanBeQuoted(String unit) {
        String text = unit.repeat(1_000);
        List<String> parts = split(text);
        assertEquals(text.replace(" ", ""), String.join("", parts).replace(" ", ""));
        assertTrue(parts.stream()
                .allMatch(part -> part.length() <= QuotesApi.MAX_CHARS && !Character.isLowSurrogate(part.charAt(0))));
    }
}
