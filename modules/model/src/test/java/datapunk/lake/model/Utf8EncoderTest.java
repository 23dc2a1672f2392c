package datapunk.lake.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Utf8EncoderTest {
    @Test
    void givesTheBytesOfGetBytes() {
        var random = new Random(1);
        var encoder = new Utf8Encoder();
        String characters = "a\0?é€密\ud83d\ude00";
        for (int i = 0; i < 5_000; i++) {
            var text = new StringBuilder();
            int variety = random.nextInt(characters.length()) + 1;
            for (int left = i % 50 == 49 ? 4094 + random.nextInt(5) : random.nextInt(20); left > 0; left--) {
                text.append(characters.charAt(random.nextInt(variety)));
            }
            ByteBuffer bytes = encoder.encode(text.toString());
            assertArrayEquals(
                    text.toString().getBytes(StandardCharsets.UTF_8),
                    Arrays.copyOfRange(bytes.array(), bytes.arrayOffset(), bytes.limit()));
        }
    }
}
