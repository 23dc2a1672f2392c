package datapunk.lake.formats;

import datapunk.lake.model.MaskedNumber;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The read options for bank statements.
 *
 * @param columns what the columns of a table mean; empty if their names decide
 * @param currency an ISO 4217 code, for amounts that have none
 * @param account a name for the account of a file that has no number
 * @param decimalMark a point or a comma
 */
public record StatementOptions(
        List<Column> columns, Optional<String> currency, Optional<String> account, Optional<Character> decimalMark) {
    /** The reader decides everything. */
    public static final StatementOptions NONE =
            new StatementOptions(List.of(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final int MAX_COLUMNS_LENGTH = 2_000;
    private static final int MAX_ACCOUNT_LENGTH = 60;
    private static final int DIGITS_OF_NUMBER = 5;

    /**
     * The role of one column.
     *
     * @param name its header, or its number as in {@code #3}; empty if no column has the role
     */
    public record Column(ColumnRole role, String name) {}

    /** Writes columns as the value of the option. */
    public static String format(List<Column> columns) {
        return columns.stream()
                .map(column -> column.role().code() + "=" + column.name())
                .collect(Collectors.joining(";"));
    }

    /**
     * Parses {@code booked=Date;amount=Amount}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static List<Column> parseColumns(String text) {
        if (text.length() > MAX_COLUMNS_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("Invalid columns. Use one line of at most 2,000 characters.");
        }
        List<Column> columns = Stream.of(text.split(";"))
                .filter(pair -> !pair.isBlank())
                .map(StatementOptions::parseColumn)
                .toList();
        Set<ColumnRole> roles = EnumSet.noneOf(ColumnRole.class);
        for (Column column : columns) {
            if (!column.name().isEmpty() && !roles.add(column.role()) && column.role() != ColumnRole.TEXT) {
                throw new IllegalArgumentException(
                        "Invalid columns: " + column.role().code() + " is given twice.");
            }
        }
        boolean hasSides = roles.contains(ColumnRole.DEBIT) || roles.contains(ColumnRole.CREDIT);
        if (!(roles.contains(ColumnRole.BOOKED) || roles.contains(ColumnRole.PAID))
                || roles.contains(ColumnRole.AMOUNT) == hasSides) {
            throw new IllegalArgumentException(
                    "Invalid columns. Name the column for booked, and either that for amount or"
                            + " those for debit and credit, as in booked=Date;amount=Amount;text=Description.");
        }
        return columns;
    }

    private static Column parseColumn(String pair) {
        String[] parts = pair.split("=", 2);
        return Stream.of(ColumnRole.values())
                .filter(role -> parts.length == 2 && role.code().equalsIgnoreCase(parts[0].strip()))
                .map(role -> new Column(role, parts[1].strip()))
                .findFirst()
                .orElseThrow(() -> ReadOptions.invalid(
                        "column",
                        pair,
                        "role=header with one of the roles "
                                + Stream.of(ColumnRole.values())
                                        .map(ColumnRole::code)
                                        .collect(Collectors.joining(", "))
                                + ","));
    }

    static String parseCurrency(String text) {
        try {
            return Currency.getInstance(text.toUpperCase(Locale.ROOT)).getCurrencyCode();
        } catch (IllegalArgumentException e) {
            throw ReadOptions.invalid("currency", text, "a code such as EUR, USD or JPY,");
        }
    }

    /** Options are stored, so a number is masked here. Four digits stand for a number that ends with them. */
    static String parseAccount(String text) {
        if (text.isEmpty() || text.length() > MAX_ACCOUNT_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("Invalid account name. Use one line of 1 to 60 characters, or auto.");
        }
        boolean isNumber = text.matches("\\d{4}")
                || text.chars().filter(Character::isDigit).count() >= DIGITS_OF_NUMBER;
        return isNumber ? MaskedNumber.of(text) : text;
    }

    static char parseDecimalMark(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "point", "." -> '.';
            case "comma", "," -> ',';
            default -> throw ReadOptions.invalid("decimal mark", text, "point, comma");
        };
    }
}
