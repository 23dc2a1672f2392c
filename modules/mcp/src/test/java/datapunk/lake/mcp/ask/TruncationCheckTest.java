package datapunk.lake.mcp.ask;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.mcp.chat.Completion;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TruncationCheckTest {
    @ParameterizedTest
    @CsvSource({
        "3731, 4000, 550, true",
        "3731, 3600, 550, true",
        "2613, 3731, 550, false",
        "0, 0, 550, false",
        "3731, 3000, -50, false"
    })
    void theCountMustGrowWithTheWords(int before, int after, int addedWords, boolean isTruncated) {
        var check = new TruncationCheck();
        check.isTruncated(List.of(Completion.createMessage("user", "word ".repeat(100))), before);
        assertEquals(
                isTruncated,
                check.isTruncated(List.of(Completion.createMessage("user", "word ".repeat(100 + addedWords))), after));
    }
}
