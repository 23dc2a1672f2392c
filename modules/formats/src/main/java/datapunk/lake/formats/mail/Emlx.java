package datapunk.lake.formats.mail;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Unwraps a file of Apple Mail: a line with the length of the message, the message, and a property list. Any other file
 * passes through unchanged.
 */
final class Emlx {
    private static final Pattern PREFIX = Pattern.compile("[0-9]{1,10} {0,20}\\r?\\n");
    private static final int LOOK = 64;

    private final PushbackInputStream in;
    private final int offset;
    private long left;

    Emlx(InputStream file) throws IOException {
        in = new PushbackInputStream(file, LOOK);
        byte[] start = in.readNBytes(LOOK);
        String text = new String(start, StandardCharsets.ISO_8859_1);
        offset = prefixLength(text);
        in.unread(start, offset, start.length - offset);
        left = offset == 0 ? 0 : Long.parseLong(text.substring(0, offset).strip());
    }

    /** Length of the first line, if it is a byte count; otherwise 0. */
    static int prefixLength(String start) {
        if (start.isEmpty() || !Character.isDigit(start.charAt(0))) {
            return 0;
        }
        Matcher prefix = PREFIX.matcher(start);
        return prefix.lookingAt() ? prefix.end() : 0;
    }

    /** Byte offset of the message in the file. */
    int offset() {
        return offset;
    }

    /** The message alone. */
    InputStream message() {
        return offset == 0 ? in : new MessageStream();
    }

    /** Whether the message ended where the first line said. To be called after the message has been read. */
    boolean hasDeclaredLength() throws IOException {
        if (offset == 0) {
            return true;
        }
        String rest = new String(in.readNBytes(LOOK), StandardCharsets.ISO_8859_1).strip();
        return left == 0 && (rest.isEmpty() || rest.startsWith("<?xml") || rest.startsWith("<plist"));
    }

    private final class MessageStream extends InputStream {
        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int n = left == 0 ? -1 : in.read(bytes, from, (int) Math.min(length, left));
            left -= Math.max(n, 0);
            return n;
        }
    }
}
