package datapunk.lake.formats.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines and their positions, on both sides of the sizes at which the buffer grows and is filled again. */
class MailLinesTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 16_383, 16_384, 16_385, 65_536, 262_144, 600_000})
    void everyLineIsReadAtItsPositionAndTheEndIsReadOnce(int size) throws IOException {
        var random = new Random(size);
        var written = new StringBuilder();
        while (written.length() < size) {
            written.append(Integer.toString(written.length()).repeat(random.nextInt(20)))
                    .append('\n');
        }
        String text = written.substring(0, size);
        var ends = new AtomicInteger();
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] bytes, int from, int length) {
                int count = super.read(bytes, from, length);
                ends.addAndGet(count < 0 ? 1 : 0);
                return count;
            }
        };
        var lines = new MailLines(in, false);
        long position = 0;
        for (String line : text.lines().toList()) {
            assertTrue(lines.next());
            assertEquals(line, lines.text());
            assertEquals(position, lines.position());
            position += line.length() + 1;
        }
        assertFalse(lines.next());
        assertEquals(size, lines.end());
        assertEquals(1, ends.get());
    }
}
