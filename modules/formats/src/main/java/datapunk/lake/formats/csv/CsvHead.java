package datapunk.lake.formats.csv;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first rows of a table, by which its format is recognised.
 *
 * @param rows at most ten of them, with all their cells; none when the content does not look like a table
 */
public record CsvHead(List<List<String>> rows) {
    private static final CsvHead NONE = new CsvHead(List.of());
    /** The most rows that it has. */
    public static final int ROWS = 10;

    private static final int LEAST_TESTED = 32;
    private static final int MOST_TESTED = 500;
    private static final String IGNORED = " ._-\u00a0";

    /** The first rows of this head. The last one may be cut. */
    public static CsvHead of(ContentHead head) {
        boolean other = head.startsWith('{')
                || head.startsWith('[')
                || head.startsWith('<')
                || head.latin1(5).equals("%PDF-")
                || isBinary(head);
        return other ? NONE : head.look(CsvHead.class, h -> new CsvHead(CsvTable.firstRows(h, ROWS)));
    }

    /** Whether the first line has control characters. Later ones may: some loggers fill their cells with U+0000. */
    private static boolean isBinary(ContentHead head) {
        if (Utf16ToUtf8InputStream.encodingOf(head::byteAt).isPresent()) {
            return false;
        }
        int separators = 0;
        for (int i = 0; i < MOST_TESTED; i++) {
            int b = head.byteAt(i);
            separators += b == ',' || b == ';' ? 1 : 0;
            if (b < 0 || (b == '\n' && (i >= LEAST_TESTED || separators >= 2))) {
                return false;
            }
            if (b < '\t' || b > '\r' && b < ' ') {
                return true;
            }
        }
        return false;
    }

    /** The same without the title rows at its top. Read such a table with {@link CsvTable#nextAsColumnsBelowTitle}. */
    public CsvHead belowTitle() {
        return new CsvHead(rows.stream().dropWhile(CsvHead::isTitle).toList());
    }

    static boolean isTitle(List<String> row) {
        return row.stream().filter(cell -> !cell.isEmpty()).count() < 2;
    }

    /** A sentence that says which of the columns of a format the first row lacks, if any. */
    public Optional<String> describeMissing(String format, String... names) {
        List<String> missing = Stream.of(names).filter(name -> !has(name)).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "It resembles " + format + ", but lacks these columns: " + String.join(", ", missing) + ".");
    }

    /** Whether the first row has a cell with each of these names, written as {@link CsvTable#column} takes them. */
    public boolean has(String... names) {
        if (rows.isEmpty()) {
            return false;
        }
        for (String name : names) {
            if (find(rows.getFirst(), name) < 0) {
                return false;
            }
        }
        return true;
    }

    /** The number of the first cell that is one of these names, or -1. */
    static int find(List<String> cells, String... names) {
        for (int i = 0; i < cells.size(); i++) {
            for (String name : names) {
                if (isSame(cells.get(i), name)) {
                    return i;
                }
            }
        }
        return -1;
    }

    private static boolean isSame(String a, String b) {
        int i = 0;
        int j = 0;
        while (true) {
            while (i < a.length() && IGNORED.indexOf(a.charAt(i)) >= 0) {
                i++;
            }
            while (j < b.length() && IGNORED.indexOf(b.charAt(j)) >= 0) {
                j++;
            }
            if (i == a.length() || j == b.length()) {
                return i == a.length() && j == b.length();
            }
            if (Character.toLowerCase(a.charAt(i++)) != Character.toLowerCase(b.charAt(j++))) {
                return false;
            }
        }
    }
}
