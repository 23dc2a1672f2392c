package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.CsvTimestamp.Order;
import datapunk.lake.model.ElementNames;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries among the rows of a table. Banks put titles above the header, totals below it, further tables behind
 * it, and the rest of a long text into a row of its own.
 */
final class StatementRows {
    /** The header must be among so many rows. */
    static final int MAX_TITLE_ROWS = 40;

    private static final Pattern TOTAL = Pattern.compile(
            "(?i)((opening|closing|beginning|ending|starting|previous|new|alter|neuer|letzter|anfangs|end|schluss) ?)?(balance|saldo|kontostand)"
                    + "( (brought|carried) forward| (as of|vom|am) .*)?:?|(sub)?totals?:?|(gesamt)?summe:?");
    private static final Pattern ACCOUNT_NAME =
            Pattern.compile("iban|konto|account|card|karte|compte|cuenta|conto|rekening|^number$");
    private static final Pattern REFERENCE_NAME =
            Pattern.compile("id$|ref|dat|valuta|wert|check|cheque|saldo|balance|kontostand|amount|betrag");
    private static final Pattern LABELLED_ACCOUNT =
            Pattern.compile("(?i)(?:account|konto|card|karte)[^\\d]{0,30}(\\d[\\d*xX -]{3,30}\\d)");
    private static final Pattern LABELLED_CURRENCY =
            Pattern.compile("(?i:currency|währung|bewertet in)\\W+([A-Z]{3})\\b|\\d[.,]\\d\\d ?([A-Z]{3}\\b|€)");

    /** The roles whose cells are also kept as they are, because no field has all that they say. */
    private static final Set<ColumnRole> KEPT = EnumSet.of(
            ColumnRole.TYPE,
            ColumnRole.STATUS,
            ColumnRole.ID,
            ColumnRole.BALANCE,
            ColumnRole.FEE,
            ColumnRole.PAYER,
            ColumnRole.ORIGINAL_AMOUNT);

    private final StatementDialect dialect;
    private final List<Column> columns;
    private final CsvTable table;
    private final Sink sink;
    private final Consumer<WrittenEntry> entries;
    private final Map<Integer, UnaryOperator<String>> keptColumns = new TreeMap<>();
    private @Nullable ColumnMapping mapping;
    private @Nullable WrittenEntry previous;
    private String account = "";
    private String currency = "";
    private boolean isCardAccount;

    StatementRows(
            StatementDialect dialect, List<Column> columns, CsvTable table, Sink sink, Consumer<WrittenEntry> entries) {
        this.dialect = dialect;
        this.columns = columns;
        this.table = table;
        this.sink = sink;
        this.entries = entries;
    }

    /** Returns the mapping of a table that begins at this row. Without a header, the row is its first entry. */
    static Optional<ColumnMapping> findMapping(StatementDialect dialect, List<String> row, List<Column> columns) {
        if (row.stream().filter(cell -> !cell.isEmpty()).count() < 2) {
            return Optional.empty();
        }
        if (row.stream().noneMatch(StatementRows::isDate)) {
            return dialect.findMapping(row, columns);
        }
        return columns.isEmpty()
                ? Optional.empty()
                : dialect.findMapping(Collections.nCopies(row.size(), ""), columns)
                        .filter(found -> isDate(row.get(
                                found.getColumn(found.has(ColumnRole.BOOKED) ? ColumnRole.BOOKED : ColumnRole.PAID))));
    }

    /** Whether a cell is a date in any order. */
    static boolean isDate(String cell) {
        int digits = AccountNumbers.countDigits(cell);
        boolean isNumber = digits == cell.length() && digits != "yyyymmdd".length();
        if (digits < "dmyy".length() - 1 || isNumber || cell.length() > 40) {
            return false;
        }
        var parser = new CsvTimestamp(Order.DAY_MONTH_YEAR);
        return (parser.parse(CsvCell.of(cell))
                        || (parser.numericDate().isPresent()
                                && (parser.reorder(Order.MONTH_DAY_YEAR) || parser.reorder(Order.YEAR_MONTH_DAY))))
                && PaymentTime.of(parser).isPlausible()
                && (WrittenAmount.parse(cell).isEmpty() || digits == cell.length());
    }

    void readAll() throws IOException {
        int width = 0;
        for (long row = 0; table.nextComplete(width) && (mapping != null || row < MAX_TITLE_ROWS); row++) {
            List<String> cells = table.cells();
            if (mapping == null) {
                findMapping(dialect, cells, columns).ifPresentOrElse(this::begin, () -> readTitle(cells));
            }
            if (mapping != null && readRow(mapping, cells)) {
                width = countNeededCells(mapping, cells.size());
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

    /** A last row is cut off if it lacks a cell with a role that the row before it has. */
    private static int countNeededCells(ColumnMapping mapping, int cells) {
        return Math.min(
                cells,
                1
                        + mapping.roles().values().stream()
                                .flatMap(List::stream)
                                .max(Integer::compare)
                                .orElse(0));
    }

    private void begin(ColumnMapping found) {
        if (mapping == null && dialect == StatementDialect.BANK && found.hasHeader()) {
            sink.count(ElementNames.STATEMENT_LAYOUT + found.computeLayout());
        }
        mapping = found;
        isCardAccount = ColumnNames.simplify(found.describe(ColumnRole.ACCOUNT)).matches("(card|karte).*");
        keptColumns.clear();
        for (int column = 0; column < found.header().size(); column++) {
            int index = column;
            String name = ColumnNames.simplify(found.header().get(column));
            if (!found.isUsed(column) || KEPT.stream().anyMatch(role -> found.getColumn(role) == index)) {
                boolean isReference =
                        found.isUsed(column) || REFERENCE_NAME.matcher(name).find();
                keptColumns.put(
                        column,
                        isReference && !name.contains("accountid")
                                ? cell -> cell
                                : ACCOUNT_NAME.matcher(name).find()
                                        ? AccountNumbers::maskField
                                        : StatementRows::maskIfNumber);
            }
        }
    }

    /** A column with an unknown header may hold accounts. */
    private static String maskIfNumber(String cell) {
        return cell.matches("[A-Z]{0,2}[\\d -]{7,}(\\.\\d+[A-Z])?") && !isDate(cell)
                ? AccountNumbers.maskField(cell)
                : cell;
    }

    /** The rows above a header may name the account and its currency. */
    private void readTitle(List<String> cells) {
        String text = String.join(" ", cells);
        Matcher number = LABELLED_ACCOUNT.matcher(text);
        Matcher code = LABELLED_CURRENCY.matcher(text);
        Optional<String> iban = AccountNumbers.findIban(text);
        if (iban.isPresent()
                || (account.isEmpty()
                        && number.find()
                        && !isDate(number.group(1))
                        && AccountNumbers.countDigits(number.group(1)) > 4)) {
            account = iban.orElseGet(() -> number.group(1));
        }
        if (code.find()) {
            currency = Currencies.find(Objects.requireNonNullElse(code.group(1), code.group(2)))
                    .orElse(currency);
        }
        sink.count("titleRows");
    }

    /** Returns whether the row is an entry. */
    private boolean readRow(ColumnMapping current, List<String> cells) {
        if (cells.equals(current.header())) {
            return false;
        }
        WrittenEntry entry = toEntry(current, cells);
        boolean hasDate = AccountNumbers.countDigits(entry.get(entry.findDateRole())) > 0;
        List<String> amounts = Stream.of(ColumnRole.AMOUNT, ColumnRole.DEBIT, ColumnRole.CREDIT)
                .map(entry::get)
                .filter(cell -> !Notation.isBlank(cell))
                .toList();
        boolean hasAmount = amounts.stream().anyMatch(cell -> AccountNumbers.countDigits(cell) > 0);
        if (isTotal(entry, cells, hasDate && hasAmount)) {
            flush();
            sink.count("totalRows");
        } else if (cells.stream().skip(current.header().size()).anyMatch(cell -> !cell.isEmpty()) && hasDate) {
            flush();
            sink.reject("too-many-cells", "", entry.position, entry.fragment);
        } else if (hasAmount || (hasDate && isDate(entry.get(entry.findDateRole())))) {
            flush();
            previous = entry;
            return true;
        } else if (previous != null
                && amounts.isEmpty()
                && entry.get(entry.findDateRole()).isEmpty()
                && hasText(entry)) {
            continueText(previous, entry);
        } else {
            flush();
            findNextMapping(cells).ifPresentOrElse(this::begin, () -> readTitle(cells));
        }
        return false;
    }

    /** A further table has its own columns. Under the earlier ones, its rows would be misread. */
    private Optional<ColumnMapping> findNextMapping(List<String> cells) {
        return findMapping(dialect, cells, columns)
                .filter(ColumnMapping::hasHeader)
                .or(() -> Optional.of(ColumnMapping.ofNames(cells, ColumnNames.BANK))
                        .filter(ColumnMapping::hasDateAndAmount));
    }

    /** A shop can be called "Total", so a row with a date and an amount is a total only if it names a balance in two words. */
    private static boolean isTotal(WrittenEntry entry, List<String> cells, boolean isComplete) {
        if (isComplete && isDate(entry.get(entry.findDateRole()))) {
            String text = entry.get(ColumnRole.TEXT).isEmpty()
                    ? entry.get(ColumnRole.COUNTERPARTY)
                    : entry.get(ColumnRole.TEXT);
            Matcher total = TOTAL.matcher(text);
            return total.matches()
                    && ((total.group(1) != null && !text.regionMatches(true, 0, "new", 0, 3))
                            || total.group(4) != null);
        }
        return !entry.isPending()
                && cells.stream().anyMatch(cell -> TOTAL.matcher(cell).matches())
                && ColumnMapping.ofNames(cells, ColumnNames.BANK).roles().size() < 3;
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
            entry.values.put(
                    ColumnRole.TEXT,
                    (entry.get(ColumnRole.TEXT) + "\n" + rest.get(ColumnRole.COUNTERPARTY) + " "
                                    + rest.get(ColumnRole.TEXT))
                            .strip());
        }
    }

    private WrittenEntry toEntry(ColumnMapping current, List<String> cells) {
        var entry = new WrittenEntry(table.position(), table.fragment(), current);
        IntFunction<String> cell = column -> column < cells.size() ? cells.get(column) : "";
        current.roles()
                .forEach((role, indexes) -> entry.values.put(
                        role,
                        indexes.size() == 1
                                ? cell.apply(indexes.getFirst())
                                : indexes.stream()
                                        .map(cell::apply)
                                        .filter(text -> !text.isEmpty())
                                        .collect(Collectors.joining("\n"))));
        keptColumns.forEach((column, mask) -> {
            if (!cell.apply(column).isEmpty()) {
                entry.others.put(current.nameColumn(column), mask.apply(cell.apply(column)));
            }
        });
        entry.account = account;
        entry.currency = currency;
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
