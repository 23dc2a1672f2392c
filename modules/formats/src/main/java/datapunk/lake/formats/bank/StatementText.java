package datapunk.lake.formats.bank;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads a statement byte by byte or line by line. Each byte is one character until a value is decoded. */
final class StatementText {
    /** The longest line or value. */
    static final int MAX_LENGTH = 100_000;

    /** The longest name of an account, a currency or a field. Each entry repeats it. */
    static final int MAX_NAME = 1000;

    private static final int FRAGMENT = 300;
    private static final int START = 4096;
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    private final InputStream in;
    private final byte[] buffer = new byte[1 << 14];
    private int next;
    private int filled;
    private long position;

    StatementText(InputStream bytes) throws IOException {
        in = Utf16ToUtf8InputStream.ifMarked(bytes);
    }

    /** Returns the ASCII characters with which a file begins, in any encoding. */
    static String readStart(ContentHead head) {
        String start = head.latin1(START);
        boolean isUtf16 = Utf16ToUtf8InputStream.isUtf16(head.byteAt(0), head.byteAt(1));
        return (isUtf16 ? start.substring(2).replace("\0", "") : start.replace(BYTE_ORDER_MARK, "")).stripLeading();
    }

    static String shorten(CharSequence record) {
        return record.subSequence(0, Math.min(record.length(), FRAGMENT)).toString();
    }

    long position() {
        return position;
    }

    /** Returns the next byte without reading it, or -1 at the end. */
    int peek() throws IOException {
        while (next == filled) {
            next = 0;
            filled = in.read(buffer);
        }
        return filled < 0 ? -1 : buffer[next] & 0xff;
    }

    int read() throws IOException {
        int read = peek();
        if (read >= 0) {
            next++;
            position++;
        }
        return read;
    }

    /** Returns the next line, or null at the end. A line that is too long ends one character after the limit. */
    @Nullable
    String readLine() throws IOException {
        if (peek() < 0) {
            return null;
        }
        var line = new StringBuilder();
        int c = read();
        for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
            if (line.length() <= MAX_LENGTH) {
                line.append((char) c);
            }
        }
        if (c == '\r' && peek() == '\n') {
            read();
        }
        return line.toString().replace(BYTE_ORDER_MARK, "");
    }
}
