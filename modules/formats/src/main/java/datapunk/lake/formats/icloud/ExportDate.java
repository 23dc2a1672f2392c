package datapunk.lake.formats.icloud;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the times in Apple's tables, such as {@code Friday October 6,2023 12:11 PM GMT}. */
final class ExportDate {
    private static final Pattern DATE = Pattern.compile("(?i)(?:[a-z]+,?\\h)?(?<month>[a-z]+)\\h(?<day>\\d{1,2}),\\h?"
            + "(?<year>\\d{4})\\h(?<hour>\\d{1,2}):(?<minute>\\d\\d)\\h?(?<half>[AP]M)?\\h(?:GMT|UTC)");

    private ExportDate() {}

    /** Returns UTC milliseconds, or nothing if the text is not such a time. */
    static OptionalLong parse(String text) {
        Matcher date = DATE.matcher(text);
        if (!date.matches()) {
            return OptionalLong.empty();
        }
        int hour = Integer.parseInt(date.group("hour"));
        if (date.group("half") != null && hour <= 12) {
            hour = hour % 12 + (date.group("half").equalsIgnoreCase("PM") ? 12 : 0);
        }
        try {
            var time = LocalDateTime.of(
                    Integer.parseInt(date.group("year")),
                    Month.valueOf(date.group("month").toUpperCase(Locale.ROOT)),
                    Integer.parseInt(date.group("day")),
                    hour,
                    Integer.parseInt(date.group("minute")));
            return OptionalLong.of(time.toInstant(ZoneOffset.UTC).toEpochMilli());
        } catch (DateTimeException | IllegalArgumentException _) {
            return OptionalLong.empty();
        }
    }
}
