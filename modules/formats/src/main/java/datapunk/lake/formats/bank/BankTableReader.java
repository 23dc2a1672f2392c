package datapunk.lake.formats.bank;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.MappedTableReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.StatementOptions.Column;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the CSV of any bank, by the names of its columns or by the roles that the user gives them. */
public final class BankTableReader extends StatementTableReader implements MappedTableReader {
    /** The reader. It is more certain than that of location tables, because a statement may have the shop's position. */
    public BankTableReader() {
        super(StatementDialect.BANK, 75);
    }

    @Override
    public String format() {
        return "bank-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (CSV)",
                "the online banking of any bank or card issuer",
                "booked and pending entries, by English and German headers or by a mapping of the columns",
                "titles, totals and declined entries; all but the last four characters of account numbers");
    }

    @Override
    public Set<Option> options() {
        return EnumSet.allOf(Option.class);
    }

    @Override
    public Optional<TableOutline> outline(ContentHead head, List<Column> columns) {
        List<List<String>> rows = listFirstRows(head);
        return findMapping(rows, columns)
                .or(() -> columns.isEmpty() ? ColumnProposal.propose(rows) : Optional.empty())
                .map(mapping -> new TableOutline(
                        mapping.hasHeader() ? mapping.computeLayout() : "",
                        IntStream.range(0, mapping.header().size())
                                .mapToObj(mapping::nameColumn)
                                .toList(),
                        mapping.toColumns()));
    }
}
