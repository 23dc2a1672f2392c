package datapunk.lake.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CondenserTest {
    private static final String TEXT = "[CLS] the ho ##tel , the ho ##st - the ho ##tel bar [SEP]";

    private static String condensed(String text, int limit) {
        String[] tokens = text.split(" ", -1);
        return Arrays.stream(Condenser.select(tokens, limit))
                .mapToObj(i -> tokens[i])
                .collect(Collectors.joining(" "));
    }

    @Test
    void leavesOutPunctuationThenRepeatedWordsThenTheEnd() {
        assertEquals(TEXT, condensed(TEXT, 14));
        assertEquals("[CLS] the ho ##tel , the ho ##st the ho ##tel bar [SEP]", condensed(TEXT, 13));
        assertEquals("[CLS] the ho ##tel the ho ##st the bar [SEP]", condensed(TEXT, 11));
        assertEquals("[CLS] the ho ##tel ho ##st bar [SEP]", condensed(TEXT, 8));
        assertEquals("[CLS] the ho ##tel [SEP]", condensed(TEXT, 5));
    }

    @Test
    void keepsWhatFitsOfATextWithoutWords() {
        assertEquals("[CLS] - - [SEP]", condensed("[CLS] - - - - - [SEP]", 4));
    }
}
