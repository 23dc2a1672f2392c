package datapunk.lake.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class BootTest {
    @Test
    void readsOldAndNewVersionNumbers() {
        assertEquals(8, Boot.majorVersion("1.8"));
        assertEquals(11, Boot.majorVersion("11"));
        assertEquals(25, Boot.majorVersion("25"));
    }

    @Test
    void java8CanLoadTheClass() throws IOException {
        try (var in = new DataInputStream(Boot.class.getResourceAsStream("Boot.class"))) {
            in.skipNBytes(6);
            assertEquals(52, in.readUnsignedShort());
        }
    }
}
