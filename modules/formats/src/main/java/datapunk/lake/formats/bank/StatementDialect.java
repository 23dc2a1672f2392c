package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.model.Feed;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How the statements differ whose entries are a {@link WrittenEntry}. */
enum StatementDialect {
    BANK(PaymentWriter.BANK, ColumnNames.BANK),
    QIF(PaymentWriter.BANK, ColumnNames.BANK),
    PAYPAL(new Feed("paypal", Feed.Precision.SECOND, false), ColumnNames.PAYPAL),
    REVOLUT(new Feed("revolut", Feed.Precision.SECOND, false), ColumnNames.REVOLUT);

    final Feed feed;
    private final ColumnNames names;

    StatementDialect(Feed feed, ColumnNames names) {
        this.feed = feed;
        this.names = names;
    }

    /** Returns the roles of a row's cells, if it is the header of such a table. */
    Optional<ColumnMapping> findMapping(List<String> row, List<Column> columns) {
        if (this == BANK && !columns.isEmpty()) {
            return ColumnMapping.ofColumns(row, columns);
        }
        return Optional.of(ColumnMapping.ofNames(row, names))
                .filter(mapping -> mapping.hasDateAndAmount()
                        && switch (this) {
                            case PAYPAL ->
                                Stream.of(ColumnRole.ZONE, ColumnRole.ID, ColumnRole.CURRENCY)
                                        .allMatch(mapping::has);
                            case REVOLUT ->
                                Stream.of(ColumnRole.PAID, ColumnRole.FEE, ColumnRole.STATUS, ColumnRole.ACCOUNT)
                                        .allMatch(mapping::has);
                            case BANK, QIF -> mapping.isCertain();
                        });
    }

    String nameFormat(ColumnMapping mapping) {
        return this == BANK ? "table-" + mapping.computeLayout() : name().toLowerCase(Locale.ROOT);
    }

    /** PayPal lists authorisations as memos, and repeats a payment for each item of its basket, without a net amount. */
    boolean isVoid(WrittenEntry entry) {
        String impact = entry.get(ColumnRole.SIGN).toLowerCase(Locale.ROOT);
        String status = entry.get(ColumnRole.STATUS);
        return switch (this) {
            case PAYPAL ->
                impact.matches("m[eé]mo|nota|promemoria")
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
            case REVOLUT ->
                BankAccount.named(named.orElse("Revolut")
                        + (stated.matches("(?i)current|giro|") ? "" : " " + AccountNumbers.mask(stated)));
            case QIF -> StatementReader.chooseAccount(stated, "", "QIF", options, sink);
            case BANK ->
                StatementReader.chooseAccount(
                        stated,
                        "",
                        "Table " + mapping.computeLayout().substring(0, 4).toUpperCase(Locale.ROOT),
                        options,
                        sink);
        };
    }
}
