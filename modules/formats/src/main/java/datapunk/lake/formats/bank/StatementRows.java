package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.ElementNames;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries among the rows of a table. Banks put titles above the header, totals below it, further tables behind
 * it, and the rest of a long text into a row of its own.
 */
final class StatementRows {
    /** The header must be among so many rows. */
    static final int MAX_TITLE_ROWS = 40;

    private static final Pattern TOTAL = Pattern.compile("(?i)"
            + "(?:(?<which>opening|closing|beginning|ending|starting|previous|new|alter|neuer|letzter|anfangs|end|schluss) ?)?"
            + "(?:balance|saldo|kontostand)(?<when> (?:brought|carried) forward| (?:as of|vom|am|zum|per) .*)?:?"
            + "|(?:sub)?totals?:?|(?:gesamt)?summe:?");

    /** A row with so many known names is a header, even if one of them is "Balance". */
    private static final int MIN_HEADER_ROLES = 3;

    private final StatementDialect dialect;
    private final List<Column> columns;
    private final CsvTable table;
    private final Sink sink;
    private final Consumer<WrittenEntry> entries;
    private final StatementTitles titles = new StatementTitles();
    private KeptColumns keptColumns = new KeptColumns(new ColumnMapping(List.of(), Map.of()));
    private @Nullable ColumnMapping mapping;
    private @Nullable WrittenEntry previous;
    private String lastDate = "";
    private int usedColumns;
    private boolean isCardAccount;

    StatementRows(
            StatementDialect dialect, List<Column> columns, CsvTable table, Sink sink, Consumer<WrittenEntry> entries) {
        this.dialect = dialect;
        this.columns = columns;
        this.table = table;
        this.sink = sink;
        this.entries = entries;
    }

    void readAll() throws IOException {
        int width = 0;
        for (long row = 0; table.nextComplete(width) && (mapping != null || row < MAX_TITLE_ROWS); row++) {
            List<String> cells = table.cells();
            if (mapping == null) {
                findMapping(cells).ifPresentOrElse(this::begin, () -> readTitle(cells));
            }
            if (mapping != null) {
                // A last row is cut off if it lacks a cell with a role that the entry before it has.
                boolean isEntry = readRow(mapping, cells);
                width = isEntry ? Math.min(cells.size(), usedColumns) : 0;
            }
        }
        flush();
        if (mapping == null) {
            sink.partial(
                    columns.isEmpty()
                            ? "Found no header of a statement. Check the encoding."
                            : "The table does not have these columns: " + StatementOptions.format(columns) + ".");
        }
    }

    private Optional<ColumnMapping> findMapping(List<String> cells) {
        return dialect.findMapping(cells, columns, titles::hasAccountOrBalance);
    }

    private void begin(ColumnMapping found) {
        if (mapping == null && dialect == StatementDialect.BANK && found.hasHeader()) {
            sink.count(ElementNames.STATEMENT_LAYOUT + found.computeLayout());
        }
        if (found.hasDoubtfulAccount() && !titles.getAccount().isEmpty() && !isChosen(columns, ColumnRole.ACCOUNT)) {
            found.roles().remove(ColumnRole.ACCOUNT);
        }
        mapping = found;
        isCardAccount = ColumnNames.simplify(found.describe(ColumnRole.ACCOUNT)).matches("(card|karte).*");
        keptColumns = new KeptColumns(found);
        usedColumns = found.findLastUsedColumn() + 1;
    }

    /** Whether the user has said which column has a role. */
    static boolean isChosen(List<Column> columns, ColumnRole role) {
        return columns.stream().anyMatch(column -> column.role() == role);
    }

    private void readTitle(List<String> cells) {
        titles.add(cells);
        sink.count("titleRows");
    }

    /** Returns whether the row is an entry. */
    private boolean readRow(ColumnMapping current, List<String> cells) {
        if (cells.equals(current.header())) {
            return false;
        }
        WrittenEntry entry = toEntry(current, cells);
        String date = entry.get(entry.findDateRole());
        boolean hasDate = AccountNumbers.countDigits(date) > 0;
        String amounts = joinAmounts(entry);
        boolean hasAmount = AccountNumbers.countDigits(amounts) > 0;
        // Neighbours mostly share their day, which need not be parsed again.
        boolean isDate = hasDate && (date.equals(lastDate) || WrittenDate.isDate(date));
        lastDate = isDate ? date : lastDate;
        boolean isTotal = (hasAmount && isDate) ? isDatedTotal(entry, cells) : isTotal(entry, cells);
        if (!isTotal && previous != null && date.isEmpty() && amounts.isEmpty() && hasText(entry)) {
            continueText(previous, entry);
            return false;
        }
        flush();
        if (isTotal) {
            sink.count("totalRows");
        } else if (hasDate && mayBeShifted(current, cells)) {
            sink.reject("too-many-cells", "", entry.position, entry.fragment);
        } else if (hasAmount || isDate) {
            previous = entry;
            return true;
        } else {
            findNextMapping(cells).ifPresentOrElse(this::begin, () -> readTitle(cells));
        }
        return false;
    }

    private static String joinAmounts(WrittenEntry entry) {
        return entry.getAmount(ColumnRole.AMOUNT)
                + entry.getAmount(ColumnRole.DEBIT)
                + entry.getAmount(ColumnRole.CREDIT);
    }

    /** Cells beyond the header can be the lines of a text in its last column. Otherwise a value contains the separator. */
    private boolean mayBeShifted(ColumnMapping current, List<String> cells) {
        return !listSurplus(current, cells).isEmpty() && !(current.endsWithText() && table.separator() != ',');
    }

    private static List<String> listSurplus(ColumnMapping current, List<String> cells) {
        int width = current.header().size();
        return cells.size() <= width
                ? List.of()
                : cells.stream().skip(width).filter(cell -> !cell.isEmpty()).toList();
    }

    /** A further table has its own columns. Under the earlier ones, its rows would be misread. */
    private Optional<ColumnMapping> findNextMapping(List<String> cells) {
        return findMapping(cells)
                .filter(ColumnMapping::hasHeader)
                .or(() -> Optional.of(ColumnMapping.ofNames(cells, ColumnNames.BANK))
                        .filter(ColumnMapping::hasDateAndAmount));
    }

    /** A shop can be called "Total" or "New Balance", so a row with a date and an amount needs clearer words. */
    private static boolean isDatedTotal(WrittenEntry entry, List<String> cells) {
        if (!hasText(entry)) {
            return cells.stream().anyMatch(StatementRows::namesBalance);
        }
        String text = entry.get(ColumnRole.TEXT);
        return namesBalance(text.isEmpty() ? entry.get(ColumnRole.COUNTERPARTY) : text);
    }

    private static boolean namesBalance(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (!lower.contains("balance") && !lower.contains("saldo") && !lower.contains("kontostand")) {
            return false;
        }
        Matcher total = TOTAL.matcher(text);
        if (!total.matches()) {
            return false;
        }
        String which = total.group("which");
        return total.group("when") != null || (which != null && !which.equalsIgnoreCase("new"));
    }

    private static boolean isTotal(WrittenEntry entry, List<String> cells) {
        return !entry.isPending()
                && cells.stream().anyMatch(cell -> TOTAL.matcher(cell).matches())
                && ColumnMapping.ofNames(cells, ColumnNames.BANK).roles().size() < MIN_HEADER_ROLES;
    }

    private static boolean hasText(WrittenEntry entry) {
        return !entry.get(ColumnRole.TEXT).isEmpty()
                || !entry.get(ColumnRole.COUNTERPARTY).isEmpty();
    }

    private void continueText(WrittenEntry entry, WrittenEntry rest) {
        sink.count("continuedRows");
        if (entry.get(ColumnRole.TEXT).length() > StatementText.MAX_LENGTH) {
            sink.reject("value-too-long", "", rest.position, rest.fragment);
        } else {
            entry.addText(rest.get(ColumnRole.COUNTERPARTY) + " " + rest.get(ColumnRole.TEXT));
        }
    }

    private WrittenEntry toEntry(ColumnMapping current, List<String> cells) {
        var entry = new WrittenEntry(table.position(), table.fragment(), current);
        current.roles().forEach((role, indexes) -> {
            for (int column : indexes) {
                String cell = column < cells.size() ? cells.get(column) : "";
                if (role == ColumnRole.TEXT) {
                    entry.addText(cell);
                } else {
                    entry.values.put(role, cell);
                }
            }
        });
        entry.addText(String.join(" ", listSurplus(current, cells)));
        keptColumns.copy(cells, entry);
        entry.account = titles.getAccount();
        entry.currency = titles.getCurrency();
        entry.isCardAccount = isCardAccount;
        return entry;
    }

    private void flush() {
        if (previous != null) {
            entries.accept(previous);
        }
        previous = null;
    }
}
