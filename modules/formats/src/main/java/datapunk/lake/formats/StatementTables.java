package datapunk.lake.formats;

import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.model.ElementNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the tables of one outer file that the user has mapped as bank statements, and proposes others. */
final class StatementTables {
    private static final Pattern TABLE = Pattern.compile("(?i)\\.([ct]sv|xlsx)$");
    private static final Set<String> LOCATION_TABLES = Set.of("csv", "xlsx");

    /** A track has dates and numbers too, so one of its headers must speak of money. */
    private static final Pattern MONEY = Pattern.compile("(?i)amount|debit|betrag|umsatz|belastung");

    private static final int MAX_PROPOSALS = 50;

    private final FormatReaders all;
    private final List<MappedTableReader> readers;
    private final ContentVisitor visitor;
    private int proposals;

    StatementTables(FormatReaders all, ContentVisitor visitor) {
        this.all = all;
        this.readers = all.all().stream()
                .filter(MappedTableReader.class::isInstance)
                .map(MappedTableReader.class::cast)
                .toList();
        this.visitor = visitor;
    }

    static boolean hasTableName(String path) {
        return TABLE.matcher(path).find();
    }

    /** Returns the reader of a mapped table, or else the one that has recognised the content. */
    Optional<FormatReader> chooseReader(
            Optional<FormatReader> found, String path, ContentHead head, ArchiveLevel level) {
        boolean mayBeMapped = found.map(
                        reader -> reader instanceof MappedTableReader || LOCATION_TABLES.contains(reader.format()))
                .orElseGet(() -> !level.isAmongOthers() || hasTableName(path));
        for (MappedTableReader reader : mayBeMapped ? readers : List.<MappedTableReader>of()) {
            if (visitor.hasMapping(path, columns -> reader.outline(head, columns))) {
                return Optional.of(reader);
            }
        }
        return found;
    }

    /**
     * Notes the columns of a table that is read as a document or as locations, if it may be a statement.
     *
     * @return whether its headers make that likely
     */
    boolean propose(FormatReader reader, String path, ContentHead head, Sink sink) {
        boolean isTrack = LOCATION_TABLES.contains(reader.format());
        if (proposals == MAX_PROPOSALS || !(isTrack || (reader.isLastResort() && hasTableName(path)))) {
            return false;
        }
        Optional<TableOutline> table = all.findProposal(head);
        boolean isLikely =
                table.stream().flatMap(found -> found.headers().stream()).anyMatch(MONEY.asPredicate());
        if (table.isPresent() && (isLikely || !isTrack)) {
            proposals++;
            sink.count(ElementNames.POSSIBLE_STATEMENT
                    + StatementOptions.format(table.get().columns()) + "\n" + path);
        }
        return isLikely;
    }

    /** Whether a workbook that would be refused on its own may be a statement. As a document, it gets a proposal. */
    boolean isPossibleWorkbook(String path, ContentHead head) {
        return ZippedDocument.matches(head) && all.mayBeStatement(path, head);
    }
}
