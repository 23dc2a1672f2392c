package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.csv.CsvTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/** The first rows of a table, which can be gone through several times. */
final class FirstRows {
    /** Most rows that are looked at. */
    static final int MOST = 1000;

    private final byte[] start;
    private final int preamble;
    private final ReadOptions options;

    /** @param start first bytes of the content @param preamble number of rows before the one with the column names */
    FirstRows(byte[] start, int preamble, ReadOptions options) {
        this.start = start;
        this.preamble = preamble;
        this.options = options;
    }

    int preamble() {
        return preamble;
    }

    /** The table at its names: the next row is the first with data. */
    CsvTable table() throws IOException {
        return atNames(CsvTable.of(new ByteArrayInputStream(start), options, null));
    }

    /** Moves a table of the same content to the row with the names of the columns. */
    CsvTable atNames(CsvTable table) throws IOException {
        for (int i = 0; i <= preamble; i++) {
            table.nextAsColumns();
        }
        return table;
    }
}
