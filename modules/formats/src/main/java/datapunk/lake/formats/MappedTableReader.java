package datapunk.lake.formats;

import datapunk.lake.formats.StatementOptions.Column;
import java.util.List;
import java.util.Optional;

/** A reader of tables that also gets those which it does not recognise, once the user has said what their columns mean. */
public interface MappedTableReader extends FormatReader {
    /**
     * Describes a content that has dates and amounts.
     *
     * @param columns the user's, or none for a proposal; a table that lacks one of them is not described
     */
    Optional<TableOutline> outline(ContentHead head, List<Column> columns);

    /**
     * The columns of a table.
     *
     * @param layout a hash of its headers, or empty if it has none
     * @param headers the name by which the option {@code columns} knows each column
     * @param columns their roles
     */
    record TableOutline(String layout, List<String> headers, List<Column> columns) {}
}
