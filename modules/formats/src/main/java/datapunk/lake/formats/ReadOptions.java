package datapunk.lake.formats;

import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How the user wants a file read. An option replaces a guess of the reader, never something that the file specifies.
 *
 * @param zone time zone of times that have none
 * @param dateOrder order of day, month and year in numeric dates
 * @param encoding character encoding of text that does not declare one
 * @param statement the options for bank statements
 */
public record ReadOptions(
        Optional<ZoneId> zone, Optional<DateOrder> dateOrder, Optional<Charset> encoding, StatementOptions statement) {
    /** The reader decides everything. */
    public static final ReadOptions NONE = new ReadOptions(Optional.empty(), Optional.empty(), Optional.empty());

    /** The value of an option that lets the reader decide. */
    private static final String AUTO = "auto";

    /** Options without those for bank statements. */
    public ReadOptions(Optional<ZoneId> zone, Optional<DateOrder> dateOrder, Optional<Charset> encoding) {
        this(zone, dateOrder, encoding, StatementOptions.NONE);
    }

    /** The options, for {@link FormatReader#options}. */
    public enum Option {
        ZONE("zone", "--zone"),
        DATE_ORDER("dateOrder", "--date-order"),
        ENCODING("encoding", "--encoding"),
        COLUMNS("columns", "--columns"),
        CURRENCY("currency", "--currency"),
        ACCOUNT("account", "--account-name"),
        DECIMAL_MARK("decimalMark", "--decimal-mark");

        private final String key;
        private final String flag;

        Option(String key, String flag) {
            this.key = key;
            this.flag = flag;
        }

        /** Its name in the API and in the database. */
        public String key() {
            return key;
        }

        /** Its name on the command line. */
        public String flag() {
            return flag;
        }
    }

    /** The order of the fields in a date such as {@code 03/04/21}. */
    public enum DateOrder {
        /** Day, month, year. */
        DMY,
        /** Month, day, year. */
        MDY,
        /** Year, month, day. */
        YMD
    }

    /**
     * The options with these values.
     *
     * @param values by {@link Option#key}; {@code auto} is the same as no value
     * @throws IllegalArgumentException with a message for the user, if a value is invalid
     */
    public static ReadOptions parse(Map<String, String> values) {
        return new ReadOptions(
                value(values, Option.ZONE).map(ReadOptions::parseZone),
                value(values, Option.DATE_ORDER).map(ReadOptions::parseDateOrder),
                value(values, Option.ENCODING).map(ReadOptions::parseEncoding),
                new StatementOptions(
                        value(values, Option.COLUMNS)
                                .map(StatementOptions::parseColumns)
                                .orElse(List.of()),
                        value(values, Option.CURRENCY).map(StatementOptions::parseCurrency),
                        value(values, Option.ACCOUNT).map(StatementOptions::parseAccount),
                        value(values, Option.DECIMAL_MARK).map(StatementOptions::parseDecimalMark)));
    }

    /** The same values in their standard spelling. @throws IllegalArgumentException as {@link #parse} does */
    public static Map<String, String> normalized(Map<String, String> values) {
        ReadOptions options = parse(values);
        var normalized = new HashMap<>(values);
        normalized.replaceAll((_, _) -> AUTO);
        options.zone.ifPresent(
                zone -> normalized.put(Option.ZONE.key, zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId()));
        options.dateOrder.ifPresent(
                order -> normalized.put(Option.DATE_ORDER.key, order.name().toLowerCase(Locale.ROOT)));
        options.encoding.ifPresent(charset -> normalized.put(Option.ENCODING.key, charset.name()));
        StatementOptions statement = options.statement;
        if (!statement.columns().isEmpty()) {
            normalized.put(Option.COLUMNS.key, StatementOptions.format(statement.columns()));
        }
        statement.currency().ifPresent(code -> normalized.put(Option.CURRENCY.key, code));
        statement.account().ifPresent(name -> normalized.put(Option.ACCOUNT.key, name));
        statement
                .decimalMark()
                .ifPresent(mark -> normalized.put(Option.DECIMAL_MARK.key, mark == '.' ? "point" : "comma"));
        return normalized;
    }

    private static Optional<String> value(Map<String, String> values, Option option) {
        return Optional.ofNullable(values.get(option.key))
                .map(String::strip)
                .filter(text -> !text.equalsIgnoreCase(AUTO));
    }

    private static ZoneId parseZone(String text) {
        try {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(text::equalsIgnoreCase)
                    .findFirst()
                    .orElse(text));
        } catch (DateTimeException e) {
            throw invalid("time zone", text, "a name such as Europe/Berlin, an offset such as +02:00, UTC");
        }
    }

    private static DateOrder parseDateOrder(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "dmy", "day-first" -> DateOrder.DMY;
            case "mdy", "month-first" -> DateOrder.MDY;
            case "ymd", "year-first" -> DateOrder.YMD;
            default -> throw invalid("date order", text, "dmy, mdy, ymd");
        };
    }

    private static Charset parseEncoding(String text) {
        try {
            return Charset.forName(text);
        } catch (IllegalArgumentException e) {
            throw invalid("encoding", text, "a name such as utf-8, windows-1251 or shift_jis,");
        }
    }

    static IllegalArgumentException invalid(String what, String text, String choices) {
        String shown = text.substring(0, Math.min(text.length(), 60)).replaceAll("\\p{Cntrl}", "?");
        return new IllegalArgumentException("Invalid " + what + " \"" + shown + "\". Use " + choices + " or auto.");
    }

    /** These options with another time zone. */
    public ReadOptions withZone(ZoneId value) {
        return new ReadOptions(Optional.of(value), dateOrder, encoding, statement);
    }

    /** These options with another date order. */
    public ReadOptions withDateOrder(DateOrder value) {
        return new ReadOptions(zone, Optional.of(value), encoding, statement);
    }

    /** These options with another encoding. */
    public ReadOptions withEncoding(Charset value) {
        return new ReadOptions(zone, dateOrder, Optional.of(value), statement);
    }
}
