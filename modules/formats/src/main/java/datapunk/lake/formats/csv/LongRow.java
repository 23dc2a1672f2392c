package datapunk.lake.formats.csv;

/** Finds the end of a row that is too long to hold, one part after the other. */
final class LongRow {
    private final byte separator;
    private boolean quoted;
    /** Whether a quotation mark here opens a cell, or is the second of a doubled one. */
    private boolean mayQuote;

    /** Begins inside a quoted cell, at the start of a cell, or elsewhere. */
    LongRow(byte separator, boolean quoted, boolean atCellStart) {
        this.separator = separator;
        this.quoted = quoted;
        this.mayQuote = atCellStart;
    }

    /** The index after the end of the row, or -1 if it is not in this part. */
    int end(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            byte b = bytes[i];
            if (b == '"' && (quoted || mayQuote)) {
                quoted = !quoted;
                mayQuote = true;
            } else if (!quoted && (b == '\n' || b == '\r')) {
                return i + 1;
            } else {
                mayQuote = b == separator || (mayQuote && b == ' ');
            }
        }
        return -1;
    }

    /**
     * Whether the text after a quotation mark consists of rows, so that the mark is a stray one.
     *
     * @param width number of cells in a row; 0 if unknown
     */
    static boolean holdsRows(byte[] bytes, int from, int to, byte separator, int width) {
        int lines = 0;
        int rows = 0;
        int cells = 1;
        for (int i = from; i < to; i++) {
            cells += bytes[i] == separator ? 1 : 0;
            if (bytes[i] == '\n') {
                lines++;
                rows += width < 2 || cells == width ? 1 : 0;
                cells = 1;
            }
        }
        return 2 * rows > lines;
    }
}
