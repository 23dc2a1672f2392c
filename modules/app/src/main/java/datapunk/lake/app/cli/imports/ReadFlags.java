package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.formats.ReadOptions;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code import} and {@code reread} that replace what a reader would guess. */
final class ReadFlags {
    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone for timestamps without one, such as Europe/Berlin or +02:00. Use auto to reset.")
    private @Nullable String zone;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description = "Order of day, month and year in dates such as 03/04/21: dmy, mdy or ymd. Use auto to reset.")
    private @Nullable String dateOrder;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Character encoding of tables, such as utf-8, windows-1251 or shift_jis. Use auto to reset.")
    private @Nullable String encoding;

    @Option(
            names = "--columns",
            paramLabel = "ROLES",
            description =
                    "Read a table as a bank statement, with these columns: 'booked=Date;amount=Amount;text=Description'."
                            + " Use debit instead of amount if spending is positive. They are remembered for the header. Use auto to reset.")
    private @Nullable String columns;

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "Currency of a statement that names none, such as EUR. Use auto to reset.")
    private @Nullable String currency;

    @Option(
            names = "--account-name",
            paramLabel = "NAME",
            description =
                    "Name or last four digits of the bank account, for a statement that names none. Use auto to reset.")
    private @Nullable String account;

    @Option(
            names = "--decimal-mark",
            paramLabel = "MARK",
            description = "Decimal mark of a statement's amounts: point or comma. Use auto to reset.")
    private @Nullable String decimalMark;

    /** The flags that were given, by their names in the API. @throws CommandException if a value is invalid */
    Map<String, String> values() {
        var values = new HashMap<String, String>();
        values.compute(ReadOptions.Option.ZONE.key(), (_, _) -> zone);
        values.compute(ReadOptions.Option.DATE_ORDER.key(), (_, _) -> dateOrder);
        values.compute(ReadOptions.Option.ENCODING.key(), (_, _) -> encoding);
        values.compute(ReadOptions.Option.COLUMNS.key(), (_, _) -> columns);
        values.compute(ReadOptions.Option.CURRENCY.key(), (_, _) -> currency);
        values.compute(ReadOptions.Option.ACCOUNT.key(), (_, _) -> account);
        values.compute(ReadOptions.Option.DECIMAL_MARK.key(), (_, _) -> decimalMark);
        try {
            return ReadOptions.normalized(values);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
