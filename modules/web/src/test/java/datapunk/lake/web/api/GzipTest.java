package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipTest {

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "gzip, deflate, br", "br;q=1.0, gzip;q=0.8", "*", "GZIP"})
    void gzipIsAccepted(String header) {
        assertTrue(Gzip.accepted(header));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "identity", "br", "gzip;q=0", "gzip;q=0.0, br"})
    void gzipIsNotAccepted(String header) {
        assertFalse(Gzip.accepted(header));
    }

    @Test
    void withoutAHeaderNothingIsCompressed() {
        assertFalse(Gzip.accepted(null));
    }

    @Test
    void compressingLosesNothing() throws IOException {
        byte[] bytes = "abc".repeat(5000).getBytes();
        var packed = new ByteArrayOutputStream();
        Gzip.pack(new ByteArrayInputStream(bytes), packed);
        var unpacked = new ByteArrayOutputStream();
        Gzip.unpack(new ByteArrayInputStream(packed.toByteArray()), unpacked);
        assertArrayEquals(bytes, unpacked.toByteArray());
    }
}
