package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Proposes the roles of a table's columns where its headers are unknown, from what its first rows look like. */
final class ColumnProposal {
    private static final Pattern MONEY = Pattern.compile(".*[.,]\\d\\d");

    private ColumnProposal() {}

    /** Returns a mapping if the table has dates and amounts. */
    static Optional<ColumnMapping> propose(List<List<String>> rows) {
        int width = rows.stream()
                .filter(row -> row.stream().anyMatch(StatementRows::isDate))
                .mapToInt(List::size)
                .max()
                .orElse(0);
        Predicate<List<String>> isEntry = row -> 2 * row.size() > width
                && row.stream().anyMatch(StatementRows::isDate)
                && row.stream()
                        .anyMatch(cell -> !StatementRows.isDate(cell)
                                && WrittenAmount.parse(cell).isPresent());
        int first = (int) rows.stream().takeWhile(isEntry.negate()).count();
        List<List<String>> entries = rows.stream().filter(isEntry).toList();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        List<String> header = rows.subList(0, first).reversed().stream()
                .filter(row -> row.stream().filter(cell -> !cell.isEmpty()).count() * 2 >= width
                        && row.stream()
                                .noneMatch(cell -> WrittenAmount.parse(cell).isPresent()))
                .findFirst()
                .orElse(Collections.nCopies(width, ""));
        ColumnMapping mapping = ColumnMapping.ofNames(header, ColumnNames.BANK);
        boolean isNamed = mapping.hasAmount()
                && !ColumnNames.simplify(mapping.describe(ColumnRole.AMOUNT)).equals("value");
        if (!isNamed) {
            mapping.roles().remove(ColumnRole.AMOUNT);
        }
        addByContent(mapping, entries);
        boolean hasText = mapping.has(ColumnRole.TEXT) || mapping.has(ColumnRole.COUNTERPARTY);
        return Optional.of(mapping).filter(_ -> mapping.hasDateAndAmount() && (isNamed || hasText));
    }

    private static void addByContent(ColumnMapping mapping, List<List<String>> entries) {
        addFirst(mapping, ColumnRole.BOOKED, findColumns(mapping, entries, StatementRows::isDate));
        addFirst(
                mapping,
                ColumnRole.CURRENCY,
                findColumns(mapping, entries, cell -> cell.matches("[A-Z]{3}") && Currencies.isCurrency(cell)));
        if (!mapping.hasAmount()) {
            List<Integer> money = findColumns(mapping, entries, ColumnProposal::isMoney);
            // Of two columns that take turns, banks write that of debits first.
            boolean hasSides = money.size() > 1
                    && entries.stream()
                            .allMatch(row -> getCell(row, money.get(0)).isEmpty()
                                    || getCell(row, money.get(1)).isEmpty());
            addFirst(mapping, hasSides ? ColumnRole.DEBIT : ColumnRole.AMOUNT, money);
            addFirst(mapping, ColumnRole.CREDIT, hasSides ? money.subList(1, 2) : List.of());
        } else if (mapping.has(ColumnRole.AMOUNT)
                && !mapping.has(ColumnRole.SIGN)
                && isMostlyUnsigned(entries, mapping.getColumn(ColumnRole.AMOUNT))) {
            mapping.roles().put(ColumnRole.DEBIT, mapping.roles().remove(ColumnRole.AMOUNT));
        }
        if (!mapping.has(ColumnRole.COUNTERPARTY)) {
            List<Integer> texts = findColumns(
                    mapping,
                    entries,
                    cell -> cell.chars().filter(Character::isLetter).count() * 2 > cell.length());
            ToIntFunction<Integer> variety = column -> entries.stream()
                    .map(row -> getCell(row, column))
                    .distinct()
                    .mapToInt(String::length)
                    .sum();
            addFirst(
                    mapping,
                    ColumnRole.TEXT,
                    texts.stream().max(Comparator.comparingInt(variety)).stream()
                            .toList());
        }
    }

    private static boolean isMoney(String cell) {
        return WrittenAmount.parse(cell)
                .filter(amount -> !amount.currency().isEmpty()
                        || MONEY.matcher(amount.digits()).matches())
                .isPresent();
    }

    /** That is how the statement of a card lists spending. */
    private static boolean isMostlyUnsigned(List<List<String>> entries, int column) {
        long unsigned = entries.stream()
                .flatMap(row -> WrittenAmount.parse(getCell(row, column)).stream())
                .filter(amount -> amount.sign() == WrittenAmount.Sign.NONE)
                .count();
        return 3 * unsigned > 2L * entries.size();
    }

    /** Lists the columns without a role in which all cells that are not empty pass a test. */
    private static List<Integer> findColumns(
            ColumnMapping mapping, List<List<String>> entries, Predicate<String> test) {
        return IntStream.range(0, mapping.header().size())
                .filter(column -> {
                    List<String> cells = entries.stream()
                            .map(row -> getCell(row, column))
                            .filter(cell -> !cell.isEmpty())
                            .toList();
                    return !mapping.isUsed(column)
                            && !cells.isEmpty()
                            && cells.stream().allMatch(test);
                })
                .boxed()
                .toList();
    }

    private static void addFirst(ColumnMapping mapping, ColumnRole role, List<Integer> columns) {
        if (!columns.isEmpty()) {
            mapping.roles().putIfAbsent(role, columns.subList(0, 1));
        }
    }

    private static String getCell(List<String> row, int column) {
        return column < row.size() ? row.get(column) : "";
    }
}
