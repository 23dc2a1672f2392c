package datapunk.lake.formats.netflix;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.DateOrder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.RewindableInput;
import java.io.IOException;
import java.io.InputStream;

/** Reads a table twice, because all its dates decide their order. */
final class DatedTable {
    private DatedTable() {}

    /** The second pass. */
    interface Rows {
        /** Reads the rows after the header. */
        void read(CsvTable table, DateOrder order) throws IOException;
    }

    /** Reads a table whose dates are in the column with this name. */
    static void read(Content content, Sink sink, String column, Rows rows) throws IOException {
        var twice = new RewindableInput(content.bytes());
        try {
            DateOrder order = survey(twice, content.options(), column)
                    .decide(content.options().dateOrder(), sink);
            twice.rewind();
            CsvTable table = CsvTable.of(twice, content.options(), sink);
            table.nextAsColumnsBelowTitle();
            rows.read(table, order);
        } finally {
            twice.release();
        }
    }

    private static DateSurvey survey(InputStream in, ReadOptions options, String column) {
        var survey = new DateSurvey();
        try {
            CsvTable table = CsvTable.of(in, options, null);
            table.nextAsColumnsBelowTitle();
            int date = table.column(column);
            while (table.nextComplete(table.columns().size())) {
                ViewingDate.parse(table.get(date)).ifPresent(survey::add);
            }
        } catch (IOException _) {
            // The second pass reports the damage.
        }
        return survey;
    }
}
