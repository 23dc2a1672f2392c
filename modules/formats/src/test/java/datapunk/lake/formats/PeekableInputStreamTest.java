package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PeekableInputStreamTest {
    private static final int[] SIZES = {0, 1, 100, 511, 512, 513, 2047, 2048, 5000};

    private static byte[] text(int length) {
        return "abcdefg".repeat(length).substring(0, length).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aWrongStatedSizeChangesNothing() throws IOException {
        for (int length : SIZES) {
            for (int stated : SIZES) {
                var in = PeekableInputStream.of(new ByteArrayInputStream(text(length)), stated);
                assertArrayEquals(text(length), in.head().stream().readAllBytes());
                assertArrayEquals(text(length), in.readNBytes(10_000));
                assertEquals(length, in.bytesRead());
            }
        }
    }

    @Test
    void damageAfterTheLastByteIsReportedWhenItIsRead() throws IOException {
        var damaged = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("checksum");
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return read();
            }
        };
        var in = PeekableInputStream.of(new SequenceInputStream(new ByteArrayInputStream(text(100)), damaged), 100);
        assertEquals(100, in.read(new byte[100]));
        assertThrows(IOException.class, in::drain);
    }
}
