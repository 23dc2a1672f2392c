package datapunk.lake.formats.records;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads JSON tokens directly from bytes. A string is a slice of the buffer, a number is a long, and nothing is
 * allocated, which makes it fast for millions of small records. Memory is bounded: only the first {@link #MAX_STRING}
 * bytes of a string are kept, and nesting takes no memory.
 */
final class JsonTokenizer extends InputBuffer {
    /** Most bytes of a string that are kept. */
    static final int MAX_STRING = 64 * 1024;
    /** Levels of nesting whose brackets are matched; deeper ones are only counted. */
    static final int MAX_DEPTH = 500;

    private final boolean[] open = new boolean[MAX_DEPTH + 1];
    private final BoundedBytes discarded = new BoundedBytes(0);
    private byte[] scratch = new byte[256];

    /** The last string: bytes {@link #from} to {@link #to} of {@link #text}, with escapes resolved. */
    byte[] text = buffer;

    int from;
    int to;
    /** Whether the last string was longer than {@link #MAX_STRING}. */
    boolean truncated;
    /** Whether the last skipped or copied value had more than {@link #MAX_DEPTH} levels. */
    boolean tooDeep;
    /** The last number, if {@link #isWhole}. */
    long whole;
    /**
     * Whether the last number is a whole number of 64 bits and is in {@link #whole}; otherwise it is in {@link #real}.
     */
    boolean isWhole;

    double real;

    JsonTokenizer(InputStream in) {
        super(in);
    }

    /** Reads the next byte that is not white space. */
    int next() throws IOException, DamagedJsonException {
        int c = peek();
        if (c < 0) {
            throw unexpectedEnd();
        }
        pos++;
        return c;
    }

    /** Reads the next byte that is not white space, which must be this one. */
    void expect(char wanted) throws IOException, DamagedJsonException {
        int c = next();
        if (c != wanted) {
            pos--;
            throw unexpected(c);
        }
    }

    /** Skips a byte order mark at the beginning. */
    void skipByteOrderMark() throws IOException {
        if (peek() == 0xef) {
            pos = Math.min(end, pos + 3);
        }
    }

    DamagedJsonException unexpectedEnd() {
        return new DamagedJsonException("unexpected end of file", position());
    }

    DamagedJsonException unexpected(int c) {
        return new DamagedJsonException(
                "unexpected " + (c > ' ' && c < 127 ? "'" + (char) c + "'" : "byte " + c), position());
    }

    /** Reads a string, whose opening quote is next. */
    void readString() throws IOException, DamagedJsonException {
        expect('"');
        byte[] b = buffer;
        int stop = end;
        for (int p = pos; p < stop; p++) {
            byte c = b[p];
            if (c == '"') {
                text = b;
                from = pos;
                to = p;
                truncated = false;
                pos = p + 1;
                return;
            }
            if (c == '\\') {
                break;
            }
        }
        readLongString();
    }

    /** Reads a string that has escapes or continues beyond the buffer. */
    private void readLongString() throws IOException, DamagedJsonException {
        int n = 0;
        boolean escaped = false;
        truncated = false;
        boolean going = true;
        boolean afterBackslash = false;
        while (going) {
            if (pos == end && !fill()) {
                throw unexpectedEnd();
            }
            byte c = buffer[pos++];
            going = c != '"' || afterBackslash;
            afterBackslash = c == '\\' && !afterBackslash;
            escaped |= afterBackslash;
            if (going && n < MAX_STRING) {
                if (n == scratch.length) {
                    scratch = Arrays.copyOf(scratch, n * 2);
                }
                scratch[n++] = c;
            } else if (going) {
                truncated = true;
            }
        }
        if (escaped) {
            scratch = JsonEscapes.unescape(new String(scratch, 0, n, StandardCharsets.UTF_8))
                    .getBytes(StandardCharsets.UTF_8);
            n = scratch.length;
        }
        text = scratch;
        from = 0;
        to = n;
        if (scratch.length < 256) {
            scratch = new byte[256];
        }
    }

    /** Reads a number, which begins at the next byte. */
    void readNumber() throws IOException, DamagedJsonException {
        byte[] b = buffer;
        int p = pos;
        boolean negative = b[p] == '-';
        if (negative) {
            p++;
        }
        int first = p;
        long value = 0;
        int limit = Math.min(end, first + 20);
        while (p < limit && p < first + 19 && b[p] >= '0' && b[p] <= '9') {
            value = value * 10 + (b[p++] - '0');
        }
        if (p < limit && p > first && value >= 0 && isDelimiter(b[p])) {
            whole = negative ? -value : value;
            isWhole = true;
            pos = p;
            return;
        }
        readWord();
        isWhole = AsciiNumbers.isLong(text, from, to);
        if (isWhole) {
            whole = AsciiNumbers.parseLong(text, from, to);
        } else {
            real = AsciiNumbers.parseDouble(text, from, to);
            if (Double.isNaN(real)) {
                throw new DamagedJsonException("invalid number", position());
            }
        }
    }

    /** Reads the characters of a number, {@code true}, {@code false} or {@code null} into {@link #text}. */
    void readWord() throws IOException, DamagedJsonException {
        int n = 0;
        while (pos < end || fill()) {
            byte c = buffer[pos];
            if (isDelimiter(c)) {
                break;
            }
            if (n == 250) {
                throw new DamagedJsonException("unterminated token", position());
            }
            scratch[n++] = c;
            pos++;
        }
        if (n == 0) {
            throw pos == end ? unexpectedEnd() : unexpected(buffer[pos] & 0xff);
        }
        text = scratch;
        from = 0;
        to = n;
        truncated = false;
    }

    private static boolean isDelimiter(byte c) {
        return c <= ' ' && c >= 0 || c == ',' || c == '}' || c == ']' || c == ':' || c == '"' || c == '[' || c == '{';
    }

    /** Skips one value of any kind, without keeping any of it. */
    void skipValue() throws IOException, DamagedJsonException {
        copyValue(discarded);
    }

    /** Copies one value of any kind as written, but without white space between tokens. */
    void copyValue(BoundedBytes out) throws IOException, DamagedJsonException {
        int depth = 0;
        tooDeep = false;
        do {
            int c = next();
            out.add((byte) c);
            switch (c) {
                case '"' -> copyString(out);
                case '{', '[' -> {
                    tooDeep |= depth >= MAX_DEPTH;
                    open[Math.min(depth++, MAX_DEPTH)] = c == '{';
                }
                case '}', ']' -> {
                    if (depth == 0 || --depth < MAX_DEPTH && open[depth] != (c == '}')) {
                        throw unexpected(c);
                    }
                }
                case ',', ':' -> {
                    if (depth == 0) {
                        throw unexpected(c);
                    }
                }
                default -> {
                    pos--;
                    readWord();
                    out.add(text, from + 1, to);
                }
            }
        } while (depth > 0);
    }

    private void copyString(BoundedBytes out) throws IOException, DamagedJsonException {
        boolean afterBackslash = false;
        while (true) {
            if (pos == end && !fill()) {
                throw unexpectedEnd();
            }
            byte c = buffer[pos++];
            out.add(c);
            if (c == '"' && !afterBackslash) {
                return;
            }
            afterBackslash = c == '\\' && !afterBackslash;
        }
    }
}
