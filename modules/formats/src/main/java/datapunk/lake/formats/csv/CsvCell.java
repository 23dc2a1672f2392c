package datapunk.lake.formats.csv;

import java.nio.charset.StandardCharsets;

/**
 * One cell of a {@link CsvTable}, read where it lies: it is only valid until the table goes to its next row. The object
 * is reused, so that a table of any length makes no garbage for its numbers.
 */
public final class CsvCell {
    private static final long MOST_EXACT = 1L << 53;
    private static final double[] POWERS = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18
    };

    private byte[] bytes = {};
    private int from;
    private int to;
    private CsvEncoding encoding = CsvEncoding.UTF_8;

    /** A cell with this text. */
    public static CsvCell of(String text) {
        var cell = new CsvCell();
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        cell.show(utf8, 0, utf8.length, CsvEncoding.UTF_8);
        return cell;
    }

    /** Shows these bytes without the blanks and quotation marks around them. */
    void show(byte[] source, int first, int end, CsvEncoding decoder) {
        bytes = source;
        encoding = decoder;
        from = first;
        to = end;
        strip();
        if (to - from >= 2 && bytes[from] == '"' && bytes[to - 1] == '"') {
            unquote();
        }
    }

    private void strip() {
        while (from < to && isBlank(bytes[from])) {
            from++;
        }
        while (from < to && isBlank(bytes[to - 1])) {
            to--;
        }
    }

    /** Removes the quotation marks. Doubled ones within are rare: only then the text is copied. */
    private void unquote() {
        from++;
        to--;
        for (int i = from; i < to; i++) {
            if (bytes[i] == '"') {
                bytes = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1)
                        .replace("\"\"", "\"")
                        .getBytes(StandardCharsets.ISO_8859_1);
                from = 0;
                to = bytes.length;
                break;
            }
        }
        strip();
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b >= '\t' && b <= '\r' || b == 0;
    }

    /** Whether there is nothing in it. */
    public boolean isEmpty() {
        return from == to;
    }

    /** The bytes of which it shows some; they must not be changed. */
    public byte[] bytes() {
        return bytes;
    }

    /** Index of its first byte in {@link #bytes}. */
    public int from() {
        return from;
    }

    /** Index after its last byte. */
    public int to() {
        return to;
    }

    /** Number of bytes. */
    public int length() {
        return to - from;
    }

    /** The text; empty when there is none. */
    public String text() {
        return from == to ? "" : encoding.decode(bytes, from, to - from);
    }

    /** The number, or NaN when it is none. The decimal mark may be a point or a comma, and a percent sign may follow. */
    public double number() {
        int at = from;
        int end = to > from && bytes[to - 1] == '%' ? to - 1 : to;
        boolean negative = at < end && bytes[at] == '-';
        at += negative || at < end && bytes[at] == '+' ? 1 : 0;
        long digits = 0;
        int count = 0;
        int decimals = -1;
        for (; at < end; at++) {
            byte b = bytes[at];
            if (b >= '0' && b <= '9' && digits < MOST_EXACT / 10) {
                digits = digits * 10 + b - '0';
                count++;
                decimals += decimals >= 0 ? 1 : 0;
            } else if ((b == '.' || b == ',') && decimals < 0) {
                decimals = 0;
            } else {
                return unusualNumber();
            }
        }
        if (count == 0 || decimals >= POWERS.length) {
            return unusualNumber();
        }
        double value = digits / POWERS[Math.max(decimals, 0)];
        return negative ? -value : value;
    }

    /** A number with an exponent or with more digits than a number can hold. */
    private double unusualNumber() {
        int marks = 0;
        int exponents = 0;
        for (int i = from; i < to; i++) {
            byte b = bytes[i];
            boolean sign = (b == '-' || b == '+') && (i == from || (bytes[i - 1] | ' ') == 'e');
            boolean exponent = (b | ' ') == 'e' && i > from;
            marks += b == '.' || b == ',' ? 1 : 0;
            exponents += exponent ? 1 : 0;
            if (!(b >= '0' && b <= '9' || sign || exponent || b == '.' || b == ',')) {
                return Double.NaN;
            }
        }
        boolean whole = from < to && bytes[to - 1] >= '0' && marks <= 1 && exponents <= 1;
        try {
            double value = whole ? Double.parseDouble(text().replace(',', '.')) : Double.NaN;
            return Double.isFinite(value) ? value : Double.NaN;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    @Override
    public String toString() {
        return text();
    }
}
