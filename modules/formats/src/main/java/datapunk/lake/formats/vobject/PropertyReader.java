package datapunk.lake.formats.vobject;

import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a calendar or an address book property by property. Lines may end with LF, CR, CR LF or CR CR LF. A line that
 * begins with a blank continues the last one, also after empty lines. A line that cannot be a property, because a program
 * forgot to mark it, continues the last one as a line of its text.
 */
public final class PropertyReader {
    /** Most bytes of one property that are kept. */
    public static final int MOST = 1 << 20;

    private static final int BUFFER = 1 << 16;
    /** Longest beginning of a line that tells whether it is a property. */
    private static final int NAME = 100;

    private final InputStream in;
    private final PropertyParser parser;
    private byte[] buffer = new byte[BUFFER];
    private int at;
    private int filled;
    private boolean ended;
    /** Offset in the content of the first byte in the buffer. */
    private long offset;

    private byte[] line = new byte[1024];
    private int kept;
    private long length;
    private boolean lineEnded = true;

    /** The name and parameters in upper case, once they are complete. */
    private @Nullable String head;

    private PropertyReader(InputStream in, TextDecoder decoder) {
        this.parser = new PropertyParser(decoder);
        this.in = in;
    }

    /** The properties of a content, in any encoding. */
    public static PropertyReader of(InputStream in, TextDecoder decoder) throws IOException {
        byte[] start = in.readNBytes(3);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), in);
        boolean utf16 = start.length > 1 && Utf16ToUtf8InputStream.isUtf16(start[0] & 0xff, start[1] & 0xff);
        var reader = new PropertyReader(utf16 ? new Utf16ToUtf8InputStream(whole) : whole, decoder);
        reader.fill(3);
        boolean mark = reader.filled > 2 && reader.buffer[0] == (byte) 0xef && reader.buffer[1] == (byte) 0xbb;
        reader.at = mark ? 3 : 0;
        return reader;
    }

    /** The next property, or empty at the end. */
    public Optional<Property> next() throws IOException {
        skip(true);
        if (at == filled) {
            return Optional.empty();
        }
        long position = offset + at;
        kept = 0;
        length = 0;
        head = null;
        addLine();
        while (continues()) {
            addLine();
        }
        return Optional.of(parser.parse(new String(line, 0, kept, StandardCharsets.ISO_8859_1), length, position));
    }

    /** Whether the last line that was read has an end; without one the content may have been cut. */
    public boolean isLineEnded() {
        return lineEnded;
    }

    /** Goes to the next line that belongs to this property. @return false when there is none */
    private boolean continues() throws IOException {
        if (kept > 0 && line[kept - 1] == '=' && hasEncoding("QUOTED-PRINTABLE")) {
            kept--;
            length--;
            skipLineEnd();
            return at < filled;
        }
        skip(false);
        if (at == filled) {
            return false;
        }
        if (buffer[at] == ' ' || buffer[at] == '\t') {
            at++;
            return true;
        }
        if (isProperty()) {
            return false;
        }
        if (!hasEncoding("BASE64")) {
            add(new byte[] {'\\', 'n'}, 0, 2);
        }
        return true;
    }

    /** Whether the parameters of this property name an encoding. */
    private boolean hasEncoding(String encoding) {
        if (head != null) {
            return head.contains(encoding);
        }
        int i = 0;
        while (i < kept && i < 10 * NAME && line[i] != ':') {
            i++;
        }
        String soFar = new String(line, 0, i, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
        head = i < kept ? soFar : null;
        return soFar.contains(encoding);
    }

    /** Whether the line here begins with a name, perhaps with its colon in a continued line. */
    private boolean isProperty() throws IOException {
        fill(NAME);
        int end = Math.min(filled, at + NAME);
        int i = at;
        while (i < end
                && (Character.isLetterOrDigit(buffer[i]) || buffer[i] == '-' || buffer[i] == '.' || buffer[i] == '_')) {
            i++;
        }
        int nameEnd = i;
        while (i < end && (buffer[i] == '\r' || buffer[i] == '\n' || i > nameEnd && buffer[i] == ' ')) {
            i++;
        }
        boolean address = i + 2 < end && buffer[i + 1] == '/' && buffer[i + 2] == '/';
        return nameEnd > at && i < end && (buffer[i] == ':' && !address || buffer[i] == ';');
    }

    /** Adds the line here up to its end, which is not skipped. */
    private void addLine() throws IOException {
        while (at < filled || fill(1)) {
            int from = at;
            while (at < filled && buffer[at] != '\n' && buffer[at] != '\r') {
                at++;
            }
            add(buffer, from, at - from);
            if (at < filled) {
                lineEnded = true;
                return;
            }
        }
        lineEnded = false;
    }

    private void add(byte[] bytes, int from, int n) {
        length += n;
        int more = Math.min(n, MOST - kept);
        if (kept + more > line.length) {
            line = Arrays.copyOf(line, Math.max(2 * line.length, kept + more));
        }
        System.arraycopy(bytes, from, line, kept, more);
        kept += more;
    }

    private void skipLineEnd() throws IOException {
        fill(3);
        while (at < filled && buffer[at] == '\r') {
            at++;
        }
        at += at < filled && buffer[at] == '\n' ? 1 : 0;
    }

    /** Skips the ends of lines. @param blanks whether to skip blanks too */
    private void skip(boolean blanks) throws IOException {
        while (at < filled || fill(1)) {
            byte b = buffer[at];
            if (b != '\n' && b != '\r' && !(blanks && (b == ' ' || b == '\t' || b == 0))) {
                return;
            }
            at++;
        }
    }

    /** Makes at least so many bytes available, if the content has them. @return whether there is any */
    private boolean fill(int wanted) throws IOException {
        if (filled - at < wanted && !ended) {
            System.arraycopy(buffer, at, buffer, 0, filled - at);
            offset += at;
            filled -= at;
            at = 0;
            while (filled < wanted && !ended) {
                int n = in.read(buffer, filled, buffer.length - filled);
                ended = n < 0;
                filled += Math.max(n, 0);
            }
        }
        return at < filled;
    }
}
