package datapunk.lake.app.cli.options;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** Parses a date on the command line: YYYY-MM-DD, {@code today} or {@code yesterday}. */
public final class DateArgument {
    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4)
            .appendPattern("-MM-dd")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private DateArgument() {}

    /** The date, with relative dates in this computer's time zone. */
    public static LocalDate parse(String text) {
        return parse(text, Clock.system(ZoneId.systemDefault()));
    }

    /**
     * The date, with relative dates in the clock's time zone.
     *
     * @throws UsageException if the text is not a date
     */
    public static LocalDate parse(String text, Clock clock) {
        try {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "today" -> LocalDate.now(clock);
                case "yesterday" -> LocalDate.now(clock).minusDays(1);
                default -> LocalDate.parse(text, FORMAT);
            };
        } catch (DateTimeException e) {
            throw new UsageException("Invalid date \"" + text + "\". Use YYYY-MM-DD, today or yesterday.");
        }
    }
}
