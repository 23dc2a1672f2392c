package datapunk.lake.ingest.transform.words;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class WordAutomatonTest {
    @Test
    void findsWhatAPlainSearchFinds() {
        var automaton = new WordAutomaton(List.of("abab", "bbaac ", "cacca", "cc-"));
        var plain = Pattern.compile("(?i)a-*b-*a-*b|b-*b-*a-*a-*c-* |c-*a-*c-*c-*a|c-*c-");
        var random = new Random(1);
        for (int i = 0; i < 200_000; i++) {
            var text = new StringBuilder();
            for (int left = random.nextInt(16); left > 0; left--) {
                text.append("aaAbbBcc- x".charAt(random.nextInt(11)));
            }
            assertEquals(plain.matcher(text).find(), automaton.occursIn(text.toString()), text::toString);
        }
    }
}
