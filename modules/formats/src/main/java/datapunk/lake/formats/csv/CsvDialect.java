package datapunk.lake.formats.csv;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Finds the character that separates the cells of a table. */
final class CsvDialect {
    /** The comma is last, so that it loses a tie: it may be a decimal mark. */
    private static final String SEPARATORS = ";\t|,";

    private static final int ROWS = 40;

    private CsvDialect() {}

    /** The length of a first line such as {@code sep=;}, which is meant for Excel; 0 if there is none. */
    static int hintLength(byte[] head) {
        String start = new String(head, 0, Math.min(head.length, 6), StandardCharsets.ISO_8859_1);
        return start.startsWith("sep=") && (start.endsWith("\n") || start.endsWith("\r")) ? start.length() : 0;
    }

    /** The separator that gives most of the first rows the same number of cells; title rows may have fewer. */
    static byte separator(byte[] head) {
        byte best = ',';
        double bestScore = 0;
        for (int i = 0; i < SEPARATORS.length(); i++) {
            byte candidate = (byte) SEPARATORS.charAt(i);
            double score = score(counts(head, candidate));
            if (score > bestScore) {
                best = candidate;
                bestScore = score;
            }
        }
        return best;
    }

    /** Rows with the most frequent number of separators; those that follow each other count twice. */
    private static double score(int[] counts) {
        double best = 0;
        for (int usual : counts) {
            int alike = 0;
            for (int i = 0; usual > 0 && i < counts.length; i++) {
                alike += counts[i] != usual ? 0 : i > 0 && counts[i - 1] == usual ? 2 : 1;
            }
            best = Math.max(best, alike + usual / 1000.0);
        }
        return best;
    }

    /** Whether a byte is the comma of a number that fills a cell after a semicolon, as in {@code ;-1.234,56;}. */
    private static boolean isDecimalComma(byte[] head, int at) {
        if (head[at] != ',') {
            return false;
        }
        int before = at - 1;
        while (before >= 0 && "0123456789.+-".indexOf(head[before]) >= 0) {
            before--;
        }
        int after = at + 1;
        while (after < head.length && head[after] >= '0' && head[after] <= '9') {
            after++;
        }
        boolean isNumber = before < at - 1 && after > at + 1;
        return isNumber && before >= 0 && head[before] == ';' && after < head.length && head[after] == ';';
    }

    /** The number of separators outside of quotes in each of the first rows. */
    private static int[] counts(byte[] head, byte separator) {
        int[] counts = new int[ROWS];
        int rows = 0;
        boolean quoted = false;
        boolean any = false;
        for (int i = 0; i < head.length && rows < ROWS; i++) {
            byte b = head[i];
            quoted ^= b == '"' && (quoted || i == 0 || head[i - 1] < 0 || !Character.isLetterOrDigit(head[i - 1]));
            if ((b == '\n' || b == '\r') && !quoted) {
                rows += any ? 1 : 0;
                any = false;
            } else {
                any |= b > ' ' || b < 0 || b == separator;
                counts[rows] += b == separator && !quoted && !isDecimalComma(head, i) ? 1 : 0;
            }
        }
        return Arrays.copyOf(counts, rows < ROWS && any ? rows + 1 : rows);
    }
}
