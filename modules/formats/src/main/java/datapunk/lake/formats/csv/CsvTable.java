package datapunk.lake.formats.csv;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table of text row by row, as RFC 4180 describes it and as programs really write it: with any separator, in
 * any encoding, and with quotation marks that are never closed, which then are part of the text. A row
 * is read where it lies, so its cells must be taken before the next one.
 */
public final class CsvTable {
    /** Most bytes of one row; a longer one is rejected. */
    static final int MAX_ROW = 1 << 20;

    private static final int MAX_COLUMNS = 10_000;
    /** After so many quotation marks without an end, they are ordinary characters everywhere. */
    private static final int MAX_OPEN_QUOTES = 32;

    private static final int FRAGMENT = 300;
    private static final int HEAD = 16 * 1024;

    private final InputStream in;
    private final byte separator;
    private final CsvEncoding encoding;
    private final @Nullable Sink sink;
    private @Nullable IOException damage;
    private byte[] buffer = new byte[HEAD];
    /** Offset in the content of the first byte in the buffer. */
    private long offset;

    private int rowStart;
    private int rowEnd;
    private int next;
    private int filled;
    private boolean ended;
    private int openQuotes;
    private boolean tooLong;
    private long dropped; // bytes of a row that is too long which are no longer in the buffer
    private int width; // cells in the previous row

    private int[] cellEnds = new int[32];
    private int cells;
    private List<String> columns = List.of();
    private boolean hasSecrets;
    /** Numbers of the columns that were asked for. */
    private final Map<List<String>, Integer> found = new HashMap<>();

    private final CsvCell shown = new CsvCell();

    /** @param head the first bytes of {@code in} @param isUtf8 false if the encoding may have to be guessed */
    private CsvTable(InputStream in, byte[] head, boolean isUtf8, @Nullable Sink sink) {
        this.in = in;
        this.sink = sink;
        this.separator = CsvDialect.separator(head);
        this.encoding =
                isUtf8 ? CsvEncoding.UTF_8 : new CsvEncoding(this::sample, sink == null ? _ -> {} : sink::assumed);
    }

    /** The table of a content, from its first byte on. Rows that are too long are skipped without a report. */
    public static CsvTable of(InputStream in) throws IOException {
        return of(in, ReadOptions.NONE, null);
    }

    /** The table of a content. @param sink is told of a guessed encoding and of rows that are too long */
    public static CsvTable of(Content content, Sink sink) throws IOException {
        return of(content.bytes(), content.options(), sink);
    }

    /** The same for a stream. A byte order mark wins over the encoding of the options. */
    public static CsvTable of(InputStream in, ReadOptions options, @Nullable Sink sink) throws IOException {
        byte[] start = in.readNBytes(16);
        boolean marked = new String(start, StandardCharsets.UTF_8).startsWith("\ufeff");
        int skipped = marked ? 3 : 0;
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start, skipped, start.length), in);
        Optional<Charset> known = marked
                ? Optional.empty()
                : Utf16ToUtf8InputStream.encodingOf(i -> i < start.length ? start[i] & 0xff : -1)
                        .or(options::encoding);
        if (sink != null
                && options.encoding().isPresent()
                && !options.encoding().equals(known)) {
            sink.assumed("--encoding had no effect: the file is " + (marked ? "marked as UTF-8." : "UTF-16."));
        }
        if (known.isPresent()) {
            whole = new Utf16ToUtf8InputStream(whole, known.get());
        }
        byte[] head = whole.readNBytes(HEAD);
        int hint = CsvDialect.hintLength(head);
        var rest = new SequenceInputStream(new ByteArrayInputStream(head, hint, head.length), whole);
        var table = new CsvTable(rest, head, known.isPresent(), sink);
        table.offset = skipped + hint;
        return table;
    }

    /** The first rows of a content, as far as they are in its head; empty when it looks like no table. */
    public static List<List<String>> firstRows(ContentHead head, int most) {
        var rows = new ArrayList<List<String>>();
        try {
            CsvTable table = of(head.stream());
            while (rows.size() < most && table.next()) {
                rows.add(table.cells());
            }
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot fail", e);
        }
        return rows;
    }

    /** Takes the next row for the names of the columns. @return false when there is none */
    public boolean nextAsColumns() throws IOException {
        boolean isThere = next();
        columns = isThere ? cells() : List.of();
        hasSecrets = SecretColumns.isIn(columns);
        found.clear();
        return isThere;
    }

    /** The same, but skips and reports title rows, which have only one value. */
    public boolean nextAsColumnsBelowTitle() throws IOException {
        while (nextAsColumns()) {
            if (!CsvHead.isTitle(columns)) {
                return true;
            }
            if (sink != null) {
                sink.assumed("Title rows above the table were left out.");
            }
        }
        return false;
    }

    /** The names of the columns as the source states them. */
    public List<String> columns() {
        return columns;
    }

    /**
     * The number of the first column with one of these names, or -1. Upper and lower case, blanks, dots, dashes and
     * underscores make no difference.
     */
    public int column(String... names) {
        return found.computeIfAbsent(List.of(names), wanted -> CsvHead.find(columns, names));
    }

    /** Goes to the next row that has more than separators. @return false at the end */
    public boolean next() throws IOException {
        do {
            offset += dropped;
            dropped = 0;
            if (next > buffer.length / 2) {
                System.arraycopy(buffer, next, buffer, 0, filled - next);
                offset += next;
                filled -= next;
                next = 0;
            }
            rowStart = next;
            if (!readRow()) {
                return false;
            }
            if (tooLong && sink != null) {
                sink.reject("value-too-long", "", position(), fragment());
            }
        } while (tooLong
                || rowEnd - rowStart < cells
                || (cells == 1 && read(0, shown).isEmpty()));
        width = cells;
        return true;
    }

    /**
     * Goes to the next row, unless the content ends in the middle of it. That is reported.
     *
     * @param expected number of cells in a complete row
     * @return false at the end
     */
    public boolean nextComplete(int expected) throws IOException {
        int openBefore = openQuotes;
        if (!next()) {
            return false;
        }
        boolean isCut = ended && rowEnd == filled && (cells < expected || openQuotes > openBefore);
        if (isCut && sink != null) {
            sink.reject("cut-off", "", position(), fragment());
            sink.partial("The file is truncated at byte " + (offset + filled)
                    + ". The rows before it were kept. Export it again to get the rest.");
        }
        return !isCut;
    }

    /** Rejects this row because the cell in this column is not a time. */
    public void rejectTime(int column, String name) {
        if (sink != null) {
            sink.reject(get(column).isEmpty() ? "time-missing" : "time-invalid", name, position(), fragment());
        }
    }

    /** The character between two cells. */
    public char separator() {
        return (char) separator;
    }

    /** Number of cells in this row. */
    public int size() {
        return cells;
    }

    /** A cell of this row without blanks around it; empty when there is no such cell. @param column number from 0, or -1 */
    public String get(int column) {
        return read(column, shown).text();
    }

    /**
     * Lets a cell show what is in this column of this row, without copying it. It is empty when there is no such column.
     *
     * @param column number from 0, or -1
     * @return the cell
     */
    public CsvCell read(int column, CsvCell cell) {
        if (column < 0 || column >= cells) {
            cell.show(buffer, 0, 0, encoding);
        } else {
            cell.show(buffer, column == 0 ? rowStart : cellEnds[column - 1] + 1, cellEnds[column], encoding);
        }
        return cell;
    }

    /** All cells of this row. */
    public List<String> cells() {
        var all = new ArrayList<String>(cells);
        for (int i = 0; i < cells; i++) {
            all.add(get(i));
        }
        return Collections.unmodifiableList(all);
    }

    /** Byte offset of this row in the content. */
    public long position() {
        return offset + rowStart;
    }

    /** This row as it is written, at most 300 bytes of it, without U+0000; empty in a table with passwords. */
    public String fragment() {
        if (hasSecrets) {
            return "";
        }
        int length = Math.min(rowEnd - rowStart, FRAGMENT);
        return encoding.excerpt(buffer, rowStart, length).replace("\0", "");
    }

    /** Finds the cells of the row at {@link #rowStart}. @return false when the content has ended */
    private boolean readRow() throws IOException {
        cells = 0;
        tooLong = false;
        int at = rowStart;
        boolean atCellStart = true;
        while (true) {
            if (at - rowStart >= MAX_ROW) {
                return skipRow(at, false, atCellStart);
            }
            if (at == filled && !more()) {
                rowEnd = filled;
                next = filled;
                endCell(filled);
                return filled > rowStart;
            }
            byte b = buffer[at];
            if (b == '"' && atCellStart && openQuotes < MAX_OPEN_QUOTES) {
                int first = at + 1;
                at = endOfQuoted(first);
                if (at < 0) {
                    return skipRow(first, true, false);
                }
                atCellStart = false;
            } else if (b == separator) {
                endCell(at++);
                atCellStart = true;
            } else if (b == '\n' || b == '\r') {
                endCell(at);
                rowEnd = at;
                next = at + 1;
                return true;
            } else {
                atCellStart &= b == ' ';
                at++;
            }
        }
    }

    /** Reads past a row that is too long. Only its beginning stays in the buffer. */
    private boolean skipRow(int from, boolean quoted, boolean atCellStart) throws IOException {
        tooLong = true;
        rowEnd = rowStart + FRAGMENT;
        var row = new LongRow(separator, quoted, atCellStart);
        for (next = row.end(buffer, from, filled); next < 0; next = row.end(buffer, rowEnd, filled)) {
            dropped += filled - rowEnd;
            filled = rowEnd;
            if (!more()) {
                next = filled;
                break;
            }
        }
        return true;
    }

    private void endCell(int at) {
        if (cells == MAX_COLUMNS) {
            tooLong = true;
            return;
        }
        if (cells == cellEnds.length) {
            cellEnds = Arrays.copyOf(cellEnds, 2 * cells);
        }
        cellEnds[cells++] = at;
    }

    /**
     * Index after the quotation mark that ends a cell; the index of its first character when there is no such mark; -1
     * when the cell is too long.
     */
    private int endOfQuoted(int first) throws IOException {
        int at = first;
        while (at - rowStart < MAX_ROW && (at < filled || more())) {
            if (buffer[at] != '"') {
                at++;
            } else if ((at + 1 == filled && !more()) || buffer[at + 1] != '"') {
                return at + 1;
            } else {
                at += 2;
            }
        }
        if (at - rowStart >= MAX_ROW && !LongRow.holdsRows(buffer, first, at, separator, width)) {
            return -1;
        }
        openQuotes++;
        return first;
    }

    /** The bytes from this row on, however the stream portions them. */
    private byte[] sample() {
        try {
            while (filled < rowEnd + HEAD && more()) {
                // Reads ahead.
            }
        } catch (IOException e) {
            damage = e;
        }
        return Arrays.copyOfRange(buffer, rowStart, Math.min(filled, rowEnd + HEAD));
    }

    /** Reads more bytes. @return false when the content has ended */
    private boolean more() throws IOException {
        if (damage != null) {
            throw damage;
        }
        if (filled == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
        int n = ended ? -1 : in.read(buffer, filled, buffer.length - filled);
        ended = n < 0;
        filled += Math.max(n, 0);
        return n > 0;
    }
}
