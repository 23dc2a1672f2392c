package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvCell;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;

/**
 * Parses a latitude or longitude into units of 1e-9: a decimal number, also with a comma, with {@code N}, {@code S},
 * {@code E} or {@code W} before or after it, or degrees with minutes and seconds.
 */
final class Degrees {
    /** Stands for a cell that is not a coordinate. */
    static final long NONE = Long.MIN_VALUE;

    private static final int DECIMALS = 9;
    private static final long MOST = 5_000_000_000L;

    private Degrees() {}

    /** The number in a cell in units of 1e-9, or {@link #NONE}. Further decimals are rounded. */
    static long parse(CsvCell cell) {
        return parse(cell.bytes(), cell.from(), cell.to());
    }

    /** The number in these bytes in units of 1e-9, or {@link #NONE}. */
    static long parse(byte[] text, int from, int to) {
        if (to - from > 3 && isUnicodeMinus(text, from)) {
            long value = parse(text, from + 3, to);
            return value == NONE ? NONE : -value;
        }
        int at = from;
        boolean negative = at < to && text[at] == '-';
        at += negative || (at < to && text[at] == '+') ? 1 : 0;
        long value = 0;
        int decimals = -1;
        int digits = 0;
        boolean roundUp = false;
        for (; at < to; at++) {
            byte b = text[at];
            if (b >= '0' && b <= '9') {
                digits++;
                if (decimals < DECIMALS) {
                    value = value * 10 + b - '0';
                    decimals += decimals >= 0 ? 1 : 0;
                } else if (decimals == DECIMALS) {
                    roundUp = b >= '5';
                    decimals++;
                }
            } else if ((b == '.' || b == ',') && decimals < 0 && value < MOST) {
                decimals = 0;
            } else {
                return digits > 0 && isScientific(text, at, to) ? scientific(text, from, to) : written(text, from, to);
            }
            if (decimals < 0 && value >= MOST) {
                return NONE;
            }
        }
        for (int i = Math.max(decimals, 0); i < DECIMALS; i++) {
            value *= 10;
        }
        value += roundUp ? 1 : 0;
        return digits == 0 ? NONE : negative ? -value : value;
    }

    /** Whether a minus sign (U+2212) or an en dash (U+2013) begins here, in UTF-8. */
    private static boolean isUnicodeMinus(byte[] text, int at) {
        int code = (text[at] & 0xff) << 16 | (text[at + 1] & 0xff) << 8 | (text[at + 2] & 0xff);
        return code == 0xe28892 || code == 0xe28093;
    }

    private static boolean isScientific(byte[] text, int e, int to) {
        return (text[e] | ' ') == 'e'
                && e + 1 < to
                && (text[e + 1] == '-' || text[e + 1] == '+' || Character.isDigit(text[e + 1]));
    }

    private static long scientific(byte[] text, int from, int to) {
        try {
            double value = Double.parseDouble(
                    new String(text, from, to - from, StandardCharsets.ISO_8859_1).replace(',', '.'));
            return Math.abs(value) < MOST ? Math.round(value * 1e9) : NONE;
        } catch (NumberFormatException e) {
            return NONE;
        }
    }

    /** Anything with letters or signs around up to three numbers: degrees, minutes and seconds. */
    private static long written(byte[] text, int from, int to) {
        // Full-width digits and signs begin with this byte in UTF-8.
        if (text[from] == (byte) 0xef) {
            byte[] plain = Normalizer.normalize(
                            new String(text, from, to - from, StandardCharsets.UTF_8), Normalizer.Form.NFKC)
                    .getBytes(StandardCharsets.UTF_8);
            return plain[0] == (byte) 0xef ? NONE : parse(plain, 0, plain.length);
        }
        double value = 0;
        double unit = 1;
        int sign = 1;
        int at = from;
        while (at < to) {
            byte b = text[at];
            if (b >= '0' && b <= '9' || b == '.') {
                int end = at;
                while (end < to && (text[end] >= '0' && text[end] <= '9' || text[end] == '.' || text[end] == ',')) {
                    end++;
                }
                long number = parsePlain(text, at, end);
                if (number == NONE || unit < 1e-4 || unit < 1 && number >= 60_000_000_000L) {
                    return NONE;
                }
                value += number * unit;
                unit /= 60;
                at = end;
            } else {
                switch (b) {
                    case '-' -> sign = value == 0 || at == to - 1 ? -1 : sign;
                    case 'S', 's', 'W', 'w' -> sign = -1;
                    case 'N', 'n', 'E', 'e', 'O', 'o', ' ', '+', ':', '\'', '"' -> {}
                    default -> {
                        if (b >= 0) {
                            return NONE;
                        }
                    }
                }
                at++;
            }
        }
        return unit == 1 ? NONE : sign * Math.round(value);
    }

    private static long parsePlain(byte[] text, int from, int to) {
        int marks = 0;
        for (int i = from; i < to; i++) {
            marks += text[i] == '.' || text[i] == ',' ? 1 : 0;
        }
        return marks > 1 ? NONE : parse(text, from, to);
    }
}
