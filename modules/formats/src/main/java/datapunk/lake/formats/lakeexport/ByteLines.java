package datapunk.lake.formats.lakeexport;

import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/** Splits a stream at line feeds, and hashes every line before the current one. */
final class ByteLines {
    /** Far above the longest record that any reader produces. */
    static final int MAX_LINE = 16 << 20;

    private final InputStream in;
    private final MessageDigest digest = Sha256.newDigest();
    private byte[] buffer = new byte[1 << 16];
    private int start;
    private int end;
    private int filled;
    private long position;

    ByteLines(InputStream in) {
        this.in = in;
    }

    /** Moves to the next line, and returns whether there is one. A line that is too long comes in pieces. */
    boolean next() throws IOException {
        digest.update(buffer, start, end - start);
        position += end - start;
        start = end;
        while (end < filled || fill()) {
            if (buffer[end++] == '\n') {
                return true;
            }
        }
        return end > start;
    }

    private boolean fill() throws IOException {
        if (filled == buffer.length) {
            if (start == 0 && filled >= MAX_LINE) {
                return false;
            }
            byte[] next = start == 0 ? new byte[2 * filled] : buffer;
            System.arraycopy(buffer, start, next, 0, filled - start);
            buffer = next;
            filled -= start;
            end -= start;
            start = 0;
        }
        int read = in.read(buffer, filled, buffer.length - filled);
        filled += Math.max(read, 0);
        return read > 0;
    }

    byte[] bytes() {
        return Arrays.copyOfRange(buffer, start, end);
    }

    boolean startsWith(byte[] prefix) {
        return Arrays.equals(buffer, start, Math.min(end, start + prefix.length), prefix, 0, prefix.length);
    }

    boolean isTooLong() {
        return end - start >= MAX_LINE;
    }

    /** The offset of the line in its stream. */
    long position() {
        return position;
    }

    /** The start of the line, for the report of a rejected record. */
    String fragment() {
        return new String(buffer, start, Math.min(end - start, 300), StandardCharsets.UTF_8)
                .replace('\0', ' ')
                .strip();
    }

    /** The SHA-256 of all earlier lines. It can be read only once. */
    String finishHash() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
