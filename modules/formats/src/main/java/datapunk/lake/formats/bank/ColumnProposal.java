package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.bank.WrittenAmount.Sign;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proposes the roles of a table's columns where its headers are unknown, from what its first rows look like. */
final class ColumnProposal {
    private static final Pattern WITH_CENTS = Pattern.compile(".*[.,]\\d\\d");
    private static final int MIN_LETTERS = 3;

    private final ColumnMapping mapping;
    private final List<List<String>> entries;

    private ColumnProposal(List<String> header, List<List<String>> entries) {
        this.mapping = ColumnMapping.ofNames(header, ColumnNames.BANK);
        this.entries = entries;
    }

    /** Returns a mapping if the table has dates and amounts. */
    static Optional<ColumnMapping> propose(List<List<String>> rows) {
        int width = rows.stream()
                .filter(row -> row.stream().anyMatch(WrittenDate::isDate))
                .mapToInt(List::size)
                .max()
                .orElse(0);
        int header = findHeader(rows, width);
        List<List<String>> entries = rows.stream()
                .skip(header + 1L)
                .filter(row -> isEntry(row, width))
                .toList();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        return new ColumnProposal(header < 0 ? Collections.nCopies(width, "") : rows.get(header), entries).complete();
    }

    /** Returns the last row of names above the entries, or -1. A single title may look like an entry. */
    private static int findHeader(List<List<String>> rows, int width) {
        int header = -1;
        int entries = 0;
        for (int row = 0; row < rows.size() && entries < (header < 0 ? 2 : 1); row++) {
            if (isEntry(rows.get(row), width)) {
                entries++;
            } else if (isHeader(rows.get(row), width)) {
                header = row;
                entries = 0;
            }
        }
        return entries == 0 ? -1 : header;
    }

    private static boolean isEntry(List<String> row, int width) {
        return 2 * row.size() > width
                && row.stream().anyMatch(WrittenDate::isDate)
                && row.stream().anyMatch(cell -> isNumber(cell) && !WrittenDate.isDate(cell));
    }

    private static boolean isHeader(List<String> row, int width) {
        long filled = row.stream().filter(cell -> !cell.isEmpty()).count();
        return 2 * filled >= width && row.stream().noneMatch(cell -> isNumber(cell) || WrittenDate.isDate(cell));
    }

    private Optional<ColumnMapping> complete() {
        // Any table of measurements has a "value".
        if (ColumnNames.simplify(mapping.describe(ColumnRole.AMOUNT)).equals("value")) {
            mapping.roles().remove(ColumnRole.AMOUNT);
        }
        // A header may mean something else in another language or at another bank.
        removeUnless(ColumnRole.BOOKED, WrittenDate::isDate);
        removeUnless(ColumnRole.SIGN, cell -> !isNumber(cell));
        boolean isAmountNamed = mapping.hasAmount();
        addFirst(ColumnRole.BOOKED, findColumns(WrittenDate::isDate));
        addFirst(ColumnRole.CURRENCY, findColumns(cell -> cell.matches("[A-Z]{3}") && Currencies.isCurrency(cell)));
        if (!isAmountNamed) {
            addAmounts();
        }
        if (mapping.has(ColumnRole.AMOUNT)) {
            addSigns(mapping.getColumn(ColumnRole.AMOUNT));
        }
        if (!mapping.has(ColumnRole.COUNTERPARTY)) {
            addText();
        }
        return mapping.hasDateAndAmount() && (isAmountNamed || mapping.hasText())
                ? Optional.of(mapping)
                : Optional.empty();
    }

    private void removeUnless(ColumnRole role, Predicate<String> test) {
        if (mapping.has(role) && listCells(mapping.getColumn(role)).noneMatch(test)) {
            mapping.roles().remove(role);
        }
    }

    private void addAmounts() {
        List<Integer> money = findColumns(ColumnProposal::isNumber).stream()
                .filter(this::isMoney)
                .toList();
        List<Integer> amounts = money.stream()
                .filter(column -> money.stream().noneMatch(other -> !other.equals(column) && isBalance(column, other)))
                .toList();
        if (amounts.size() > 1 && takeTurns(amounts.get(0), amounts.get(1))) {
            // Banks write the debits first.
            addFirst(ColumnRole.DEBIT, amounts);
            addFirst(ColumnRole.CREDIT, amounts.subList(1, 2));
        } else {
            addFirst(ColumnRole.AMOUNT, amounts.isEmpty() ? money : amounts);
        }
    }

    /** Whether more than a tenth of a column's numbers have cents or a currency. Some banks leave out cents of zero. */
    private boolean isMoney(int column) {
        List<WrittenAmount> numbers =
                listAmounts(column).filter(amount -> !amount.isZero()).toList();
        long likeMoney = numbers.stream()
                .filter(amount -> !amount.currency().isEmpty()
                        || WITH_CENTS.matcher(amount.digits()).matches())
                .count();
        return 10 * likeMoney > numbers.size();
    }

    /** Whether a column always changes by the amount in the same row or in the one above. */
    private boolean isBalance(int column, int amounts) {
        return entries.size() > 2
                && IntStream.range(1, entries.size()).allMatch(row -> {
                    BigDecimal change = readNumber(row, column)
                            .subtract(readNumber(row - 1, column))
                            .abs();
                    return change.compareTo(readNumber(row, amounts).abs()) == 0
                            || change.compareTo(readNumber(row - 1, amounts).abs()) == 0;
                })
                && !takeTurns(column, amounts);
    }

    private boolean takeTurns(int first, int second) {
        return IntStream.range(0, entries.size())
                .allMatch(row -> readNumber(row, first).signum() == 0
                        || readNumber(row, second).signum() == 0);
    }

    /** Amounts without signs have them in another column, or else they are spending, as on the statement of a card. */
    private void addSigns(int amounts) {
        long unsigned = listAmounts(amounts)
                .filter(amount -> amount.sign() == Sign.NONE)
                .count();
        if (3 * unsigned <= 2L * entries.size()) {
            return;
        }
        // A column of nothing but "C" or "-" means something else.
        List<Integer> signs = findColumns(cell -> Sign.of(cell) != Sign.NONE).stream()
                .filter(column ->
                        listCells(column).map(Sign::of).anyMatch(sign -> sign == Sign.DEBIT || sign == Sign.PLUS))
                .toList();
        addFirst(ColumnRole.SIGN, signs);
        if (!mapping.has(ColumnRole.SIGN)) {
            mapping.roles().remove(ColumnRole.AMOUNT);
            addFirst(ColumnRole.DEBIT, List.of(amounts));
        }
    }

    /** The text is the column whose different cells have the most letters. */
    private void addText() {
        Optional<Integer> best = listUnusedColumns()
                .filter(column -> listCells(column).anyMatch(ColumnProposal::isText))
                .max(Comparator.comparingLong(column -> listCells(column)
                        .distinct()
                        .mapToLong(ColumnProposal::countLetters)
                        .sum()));
        addFirst(ColumnRole.TEXT, best.stream().toList());
    }

    private static boolean isText(String cell) {
        return countLetters(cell) >= MIN_LETTERS && !isNumber(cell) && !WrittenDate.isDate(cell);
    }

    private static long countLetters(String cell) {
        return cell.chars().filter(Character::isLetter).count();
    }

    private static boolean isNumber(String cell) {
        return WrittenAmount.parse(cell).isPresent();
    }

    /** Lists the columns without a role that have cells, all of which pass a test. */
    private List<Integer> findColumns(Predicate<String> test) {
        return listUnusedColumns()
                .filter(column -> listCells(column).findAny().isPresent()
                        && listCells(column).allMatch(test))
                .toList();
    }

    private Stream<Integer> listUnusedColumns() {
        return IntStream.range(0, mapping.header().size())
                .filter(column -> !mapping.isUsed(column))
                .boxed();
    }

    private void addFirst(ColumnRole role, List<Integer> columns) {
        if (!columns.isEmpty()) {
            mapping.roles().putIfAbsent(role, columns.subList(0, 1));
        }
    }

    /** Lists the cells of a column that are not empty. */
    private Stream<String> listCells(int column) {
        return entries.stream().map(row -> getCell(row, column)).filter(cell -> !cell.isEmpty());
    }

    private Stream<WrittenAmount> listAmounts(int column) {
        return listCells(column).flatMap(cell -> WrittenAmount.parse(cell).stream());
    }

    /** Returns the number in a cell with whichever decimal mark fits it, or zero. */
    private BigDecimal readNumber(int row, int column) {
        return WrittenAmount.parse(getCell(entries.get(row), column))
                .flatMap(amount -> amount.readPreferring('.'))
                .orElse(BigDecimal.ZERO);
    }

    private static String getCell(List<String> row, int column) {
        return column < row.size() ? row.get(column) : "";
    }
}
