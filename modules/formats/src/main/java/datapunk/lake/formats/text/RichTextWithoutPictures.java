package datapunk.lake.formats.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;

/**
 * Passes on RTF without the data of its pictures and objects, which the parser would hold in memory. Such data is either
 * a long run of hexadecimal digits, of which only the start stays, or binary: {@code \bin3 xyz} becomes {@code \bin }.
 */
public final class RichTextWithoutPictures extends InputStream {
    private static final int MAX_HEX_DIGITS = 4096;
    private static final String BINARY = "\\bin";

    private final InputStream in;
    private int hexDigits;
    private int matched;

    /** Reads from a buffered stream. */
    public RichTextWithoutPictures(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        int next = in.read();
        while (hexDigits > MAX_HEX_DIGITS && (HexFormat.isHexDigit(next) || next == '\r' || next == '\n')) {
            next = in.read();
        }
        if (matched == BINARY.length() && Character.isDigit(next)) {
            skipBinary(next);
            next = ' ';
        }

        hexDigits = HexFormat.isHexDigit(next) ? hexDigits + 1 : next == '\r' || next == '\n' ? hexDigits : 0;
        if (next == '\\') {
            matched = matched == 1 ? 0 : 1; // Two backslashes are text.
        } else {
            matched = matched > 0 && matched < BINARY.length() && BINARY.charAt(matched) == next ? matched + 1 : 0;
        }
        return next;
    }

    private void skipBinary(int firstDigit) throws IOException {
        long length = 0;
        int next = firstDigit;
        for (; Character.isDigit(next); next = in.read()) {
            length = Math.min(Integer.MAX_VALUE, 10 * length + Character.digit(next, 10));
        }
        // Without a space after the number, the first byte has been read already.
        for (long left = next == ' ' ? length : length - 1; left > 0 && next >= 0; left--) {
            next = in.read();
        }
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        for (int count = 0; count < length; count++) {
            int next = read();
            if (next < 0) {
                return count == 0 ? -1 : count;
            }
            bytes[offset + count] = (byte) next;
        }
        return length;
    }
}
