package datapunk.lake.app.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integrity")
class MarkedBodyTest {
    private static final String MARK = "0123456789abcdef";

    private static String read(String body, long confirmedBytes) throws IOException {
        var bytes = new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
        try (var marked = new MarkedBody(bytes, MARK, size -> size == confirmedBytes)) {
            return new String(marked.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 16_383, 16_384, 16_385})
    void aBodyNeedsItsWholeMarkOrAConfirmedSize(int size) throws IOException {
        String content = "x".repeat(size);
        assertEquals(content, read(content + MARK, -1));
        assertEquals(content, read(content, size));
        for (int kept = 0; kept < MARK.length(); kept++) {
            String cut = content + MARK.substring(0, kept);
            assertThrows(EOFException.class, () -> read(cut, -1));
        }
    }
}
