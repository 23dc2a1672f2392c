package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.model.Feed;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** How the statements differ whose entries are a {@link WrittenEntry}. */
enum StatementDialect {
    BANK(PaymentWriter.BANK, ColumnNames.BANK),
    QIF(PaymentWriter.BANK, ColumnNames.BANK),
    PAYPAL(new Feed("paypal", Feed.Precision.SECOND, false), ColumnNames.PAYPAL),
    REVOLUT(new Feed("revolut", Feed.Precision.SECOND, false), ColumnNames.REVOLUT);

    private static final Set<String> MEMOS = Set.of("memo", "mémo", "nota", "promemoria");
    private static final int TABLE_NAME_LENGTH = 4;

    @SuppressWarnings("ImmutableEnumChecker") // It is a record of constants.
    final Feed feed;

    @SuppressWarnings("ImmutableEnumChecker") // The names are only read.
    private final ColumnNames names;

    StatementDialect(Feed feed, ColumnNames names) {
        this.feed = feed;
        this.names = names;
    }

    /**
     * Returns the mapping of a table that begins at this row. Without a header, the row is its first entry.
     *
     * @param columns the user's roles, if any
     * @param hasAccountAbove whether the rows above name an account or its balance
     */
    Optional<ColumnMapping> findMapping(List<String> row, List<Column> columns, BooleanSupplier hasAccountAbove) {
        if (row.stream().filter(cell -> !cell.isEmpty()).count() < 2) {
            return Optional.empty();
        }
        if (this == BANK && !columns.isEmpty()) {
            return applyColumns(row, columns);
        }
        if (!names.hasDateHeader(row) || row.stream().anyMatch(WrittenDate::isDate)) {
            return Optional.empty();
        }
        ColumnMapping mapping = ColumnMapping.ofNames(row, names);
        return mapping.hasDateAndAmount() && isCertain(mapping, hasAccountAbove)
                ? Optional.of(mapping)
                : Optional.empty();
    }

    private static Optional<ColumnMapping> applyColumns(List<String> row, List<Column> columns) {
        if (row.stream().noneMatch(WrittenDate::isDate)) {
            return ColumnMapping.ofColumns(row, columns);
        }
        return ColumnMapping.ofColumns(Collections.nCopies(row.size(), ""), columns)
                .filter(mapping -> {
                    ColumnRole date = mapping.has(ColumnRole.BOOKED) ? ColumnRole.BOOKED : ColumnRole.PAID;
                    return WrittenDate.isDate(row.get(mapping.getColumn(date)));
                });
    }

    private boolean isCertain(ColumnMapping mapping, BooleanSupplier hasAccountAbove) {
        return switch (this) {
            case PAYPAL ->
                Stream.of(ColumnRole.ZONE, ColumnRole.ID, ColumnRole.CURRENCY).allMatch(mapping::has);
            case REVOLUT ->
                Stream.of(ColumnRole.PAID, ColumnRole.FEE, ColumnRole.STATUS, ColumnRole.ACCOUNT)
                        .allMatch(mapping::has);
            case BANK, QIF -> mapping.isCertain(hasAccountAbove);
        };
    }

    /** PayPal's conversions, funding and withdrawals have no counterparty, and its holds name PayPal itself. */
    boolean isTransfer(WrittenEntry entry) {
        String name = entry.get(ColumnRole.COUNTERPARTY);
        return this == PAYPAL && (name.isEmpty() || name.equals("PayPal"));
    }

    /** Two mappings of one table give a payment different keys, so they count as two formats. */
    String nameFormat(ColumnMapping mapping) {
        return this == BANK ? "table-" + mapping.computeMeaning() : name().toLowerCase(Locale.ROOT);
    }

    /** PayPal lists authorisations as memos, and repeats a payment for each item of its basket, without a net amount. */
    boolean isVoid(WrittenEntry entry) {
        String impact = entry.get(ColumnRole.SIGN);
        String status = entry.get(ColumnRole.STATUS);
        return switch (this) {
            case PAYPAL ->
                MEMOS.contains(impact.toLowerCase(Locale.ROOT))
                        || entry.get(ColumnRole.AMOUNT).isEmpty()
                        || (impact.isEmpty() && EntryStatus.of(status) == EntryStatus.VOID);
            case REVOLUT -> EntryStatus.of(status) == EntryStatus.VOID || status.equalsIgnoreCase("storniert");
            case BANK, QIF -> EntryStatus.of(status) == EntryStatus.VOID;
        };
    }

    BankAccount findAccount(String stated, ColumnMapping mapping, ReadOptions options, Sink sink) {
        Optional<String> named = options.statement().account();
        return switch (this) {
            case PAYPAL -> BankAccount.named(named.orElse("PayPal"));
            case REVOLUT -> {
                boolean isMainAccount = stated.matches("(?i)current|giro|");
                yield BankAccount.named(
                        named.orElse("Revolut") + (isMainAccount ? "" : " " + AccountNumbers.mask(stated)));
            }
            case QIF -> StatementReader.chooseAccount(stated, "", "QIF", options, sink);
            case BANK -> {
                String layout = mapping.computeLayout().substring(0, TABLE_NAME_LENGTH);
                yield StatementReader.chooseAccount(
                        stated, "", "Table " + layout.toUpperCase(Locale.ROOT), options, sink);
            }
        };
    }
}
