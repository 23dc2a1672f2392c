package datapunk.lake.formats.xml;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Turns each byte into the character with the same number, so that positions in an XML content are byte offsets in any
 * encoding. It keeps the last bytes, to show the text of an element, and the offsets of the start tags.
 */
final class ByteOffsetReader extends Reader {
    private static final int RING = 1 << 17;

    /** An attribute value is cut where its tag reaches this many bytes. */
    private static final int LONG_TAG = 1 << 16;

    private final InputStream in;
    private final TagFinder tags = new TagFinder();
    private final byte[] ring = new byte[RING];
    private byte[] bytes = {};
    private long total;
    private boolean started;

    /** How far a long tag has been searched for quotes, and what is open there. */
    private long scanned;

    private int quote;
    private boolean inReference;
    private final Deque<Long> shortened = new ArrayDeque<>();

    /** Reads a content; a byte order mark and white space at its beginning are skipped. */
    ByteOffsetReader(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    @Override
    public int read(char[] chars, int off, int len) throws IOException {
        if (len == 0) {
            return 0;
        }
        if (bytes.length < len) {
            bytes = new byte[len];
        }
        int n = !started ? readFirst() : isInLongTag() ? readLongTag() : in.read(bytes, 0, len);
        for (int i = 0; i < n; i++) {
            chars[off + i] = (char) (bytes[i] & 0xff);
        }
        tags.accept(bytes, n, total);
        keep(n);
        if (tags.tooLong()) {
            throw new IOException("a tag or comment longer than " + TagFinder.MAX_TAG_BYTES + " bytes");
        }
        return n <= 0 ? -1 : n;
    }

    private boolean isInLongTag() {
        long tag = tags.openTag();
        return tag >= 0 && total - tag >= LONG_TAG && total - tag < RING - LONG_TAG / 2;
    }

    /** Reads one byte of a long tag. An attribute value is cut, because the parser would hold all of it in memory. */
    private int readLongTag() throws IOException {
        long tag = tags.openTag();
        if (scanned < tag) {
            scanned = tag;
            quote = 0;
        }
        for (; scanned < total; scanned++) {
            int b = ring[(int) (scanned & (RING - 1))];
            quote = quote == 0 && (b == '"' || b == '\'') ? b : b == quote ? 0 : quote;
            inReference = b == '&' || (inReference && b != ';');
        }
        int b = in.read();
        if (quote != 0 && !inReference) {
            shortened.add(tag);
            for (; b >= 0 && b != quote && b != '<'; b = in.read()) {
                ring[(int) (total++ & (RING - 1))] = (byte) b;
                tags.skipped(1);
            }
            scanned = total;
        }
        bytes[0] = (byte) b;
        return b < 0 ? -1 : 1;
    }

    /** Whether a value was cut in the start tag at this offset. To be asked for each tag in turn. */
    boolean wasShortened(long tag) {
        boolean found = false;
        while (!shortened.isEmpty() && shortened.element() <= tag) {
            found |= shortened.remove() == tag;
        }
        return found;
    }

    private void keep(int length) {
        int from = Math.max(length - RING, 0);
        total += from;
        while (from < length) {
            int slot = (int) (total & RING - 1);
            int n = Math.min(length - from, RING - slot);
            System.arraycopy(bytes, from, ring, slot, n);
            from += n;
            total += n;
        }
    }

    /** Skips everything before the first character and reads that character. */
    private int readFirst() throws IOException {
        started = true;
        for (int b = in.read(); b >= 0; b = in.read()) {
            if (b > ' ' && b != 0xef && b != 0xbb && b != 0xbf) {
                bytes[0] = (byte) b;
                return 1;
            }
            ring[(int) (total++ & RING - 1)] = (byte) b;
        }
        return -1;
    }

    boolean tagTooLong() {
        return tags.tooLong();
    }

    /** Byte offset of the next start tag. Must be called once for each element. */
    long nextTagOffset() {
        return tags.nextOffset();
    }

    /** At most 300 bytes of the content from this byte offset, as far as they are still in memory. */
    String fragment(long offset) {
        long start = Math.max(offset, total - RING);
        int n = (int) Math.clamp(total - start, 0, 300);
        byte[] copy = new byte[n];
        for (int i = 0; i < n; i++) {
            copy[i] = ring[(int) (start + i & RING - 1)];
        }
        return new String(copy, StandardCharsets.UTF_8).replace('\0', '\uFFFD');
    }

    @Override
    public void close() {
        // The caller closes the content.
    }
}
