package datapunk.lake.formats.geojson;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * The bytes of a content, of which the last ones are kept. So the text of a feature can be shown, and after damage the
 * reading can begin again at the next feature. The separators of sequences (RFC 8142) and zeros become blanks.
 */
final class GeoJsonInput extends InputStream {
    private static final int KEPT = 1 << 18;
    private static final int MOST_FRAGMENT = 300;
    private static final int SEPARATOR = 0x1e;
    private static final byte[] FEATURE = "\"type\":\"Feature\"".getBytes(StandardCharsets.US_ASCII);

    private final InputStream in;
    private final byte[] kept = new byte[KEPT];
    private long total;
    private long next;
    /** Text that is delivered before the next byte. */
    private String prefix = "";

    GeoJsonInput(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int off, int len) throws IOException {
        if (len == 0) {
            return 0;
        }
        if (!prefix.isEmpty()) {
            target[off] = (byte) prefix.charAt(0);
            prefix = prefix.substring(1);
            return 1;
        }
        if (next == total && !fill()) {
            return -1;
        }
        int from = (int) (next & KEPT - 1);
        int n = (int) Math.min(Math.min(len, total - next), KEPT - from);
        System.arraycopy(kept, from, target, off, n);
        next += n;
        return n;
    }

    private boolean fill() throws IOException {
        int from = (int) (total & KEPT - 1);
        int n = in.read(kept, from, Math.min(KEPT - from, KEPT / 8));
        for (int i = from; i < from + n; i++) {
            if (kept[i] == SEPARATOR || kept[i] == 0) {
                kept[i] = ' ';
            }
        }
        total += Math.max(n, 0);
        return n > 0;
    }

    /** At most 300 bytes from this byte offset, as far as they are kept. */
    String fragment(long offset) {
        long from = Math.max(offset, total - KEPT);
        int n = (int) Math.clamp(total - from, 0, MOST_FRAGMENT);
        byte[] bytes = new byte[n];
        for (int i = 0; i < n; i++) {
            bytes[i] = kept[(int) (from + i & KEPT - 1)];
        }
        return new String(bytes, StandardCharsets.UTF_8).strip();
    }

    /**
     * Goes to the next feature: an object that begins a line, or one that begins with the type of a feature.
     *
     * @param offset byte offset from which it is looked for
     * @param asArray whether an opening bracket is put before it, because commas follow
     * @return its byte offset, or -1 when there is none
     */
    long goToFeature(long offset, boolean asArray) throws IOException {
        next = Math.max(offset, total - KEPT);
        boolean lineBegins = false;
        long candidate = -1;
        int matched = 0;
        while (next < total || fill()) {
            byte b = kept[(int) (next++ & KEPT - 1)];
            if (b == '{') {
                candidate = next - 1;
                matched = 0;
                if (lineBegins) {
                    return begin(candidate, asArray);
                }
            } else if (b > ' ') {
                matched = candidate >= 0 && b == FEATURE[matched] ? matched + 1 : 0;
                candidate = matched == 0 ? -1 : candidate;
                if (matched == FEATURE.length) {
                    return begin(candidate, asArray);
                }
            }
            lineBegins = b == '\n' || lineBegins && (b <= ' ' || b == ',');
        }
        return -1;
    }

    /**
     * Skips to where some arrays and objects that are open have ended.
     *
     * @param offset byte offset of the next byte that the parser would have read
     * @param isText whether that is within a string, or just after it
     * @param before text to deliver before the bytes that follow
     * @return the byte offset of those, or -1 when the content ends first
     */
    long skipLevels(long offset, int levels, boolean isText, String before) throws IOException {
        next = Math.clamp(offset, total - KEPT, total);
        boolean inString = isText && !followsClosingQuote();
        boolean escaped = false;
        long open = levels;
        while (open > 0 && (next < total || fill())) {
            byte b = byteAt(next++);
            if (inString) {
                inString = escaped || b != '"';
                escaped = !escaped && b == '\\';
            } else {
                inString = b == '"';
                open += b == '{' || b == '[' ? 1 : b == '}' || b == ']' ? -1 : 0;
            }
        }
        prefix = before;
        return open > 0 ? -1 : next;
    }

    private boolean followsClosingQuote() {
        long at = next - 2;
        while (at > total - KEPT && byteAt(at) == '\\') {
            at--;
        }
        return byteAt(next - 1) == '"' && (next - at) % 2 == 0;
    }

    private byte byteAt(long offset) {
        return kept[(int) (offset & (KEPT - 1))];
    }

    private long begin(long offset, boolean asArray) {
        next = offset;
        prefix = asArray ? "[" : "";
        return offset;
    }
}
