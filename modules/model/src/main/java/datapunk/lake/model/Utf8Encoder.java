package datapunk.lake.model;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Encodes texts as {@link String#getBytes} does, but into a buffer that is used again. Not thread-safe. */
public final class Utf8Encoder {
    /** Longer texts get an array of their own, so that no large buffer stays in memory. */
    private static final int MAX_BUFFERED = 4096;

    private static final int MAX_BYTES_PER_CHAR = 3;

    private final CharsetEncoder encoder =
            StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE);
    private CharBuffer chars = CharBuffer.allocate(0);
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** An encoder without a buffer yet. */
    public Utf8Encoder() {}

    /** The bytes of a text, from the start of the buffer's array to its limit. They are valid until the next call. */
    public ByteBuffer encode(String text) {
        int length = text.length();
        if (length > MAX_BUFFERED) {
            return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        }
        if (length > chars.capacity()) {
            chars = CharBuffer.allocate(Math.min(2 * length, MAX_BUFFERED));
            bytes = ByteBuffer.allocate(MAX_BYTES_PER_CHAR * chars.capacity());
        }
        text.getChars(0, length, chars.array(), 0);
        encoder.reset().encode(chars.clear().limit(length), bytes.clear(), true);
        return bytes.flip();
    }
}
