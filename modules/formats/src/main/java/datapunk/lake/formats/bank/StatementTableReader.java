package datapunk.lake.formats.bank;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the readers of statements in CSV have in common. */
public abstract class StatementTableReader extends StatementReader {
    private final StatementDialect dialect;
    private final int certainty;

    StatementTableReader(StatementDialect dialect, int certainty) {
        this.dialect = dialect;
        this.certainty = certainty;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.DATE_ORDER, Option.ENCODING, Option.ACCOUNT, Option.DECIMAL_MARK);
    }

    @Override
    public int certainty(ContentHead head) {
        return findMapping(listFirstRows(head), List.of()).isPresent() ? certainty : 0;
    }

    /** Returns the rows that may be titles, the header and the first entries. */
    static List<List<String>> listFirstRows(ContentHead head) {
        List<List<String>> rows = CsvHead.of(head).rows();
        return rows.size() < CsvHead.ROWS ? rows : CsvTable.firstRows(head, StatementRows.MAX_TITLE_ROWS);
    }

    Optional<ColumnMapping> findMapping(List<List<String>> rows, List<Column> columns) {
        for (int row = 0; row < rows.size(); row++) {
            List<List<String>> above = rows.subList(0, row);
            Optional<ColumnMapping> mapping = dialect.findMapping(rows.get(row), columns, () -> namesAccount(above));
            if (mapping.isPresent()) {
                return mapping;
            }
        }
        return Optional.empty();
    }

    private static boolean namesAccount(List<List<String>> rows) {
        var titles = new StatementTitles();
        rows.forEach(titles::add);
        return titles.hasAccountOrBalance();
    }

    @Override
    void readStatement(Content content, Sink sink) throws IOException {
        ReadOptions options = content.options();
        List<Column> columns = options.statement().columns();
        new WrittenStatement(dialect, options, sink).read(content.bytes(), (bytes, passSink, entries) -> {
            CsvTable table = CsvTable.of(bytes, options, passSink);
            new StatementRows(dialect, columns, table, passSink, entries).readAll();
        });
    }
}
