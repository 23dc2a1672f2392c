package datapunk.lake.formats.media;

import datapunk.lake.formats.media.CaptureTime.Source;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the date that phones, screenshot tools and messengers put into a file name. The year must come first. */
public final class NameDate {
    /** Eight digits without separators can also be a counter, so they must be a year of digital photography. */
    private static final Pattern DATE = Pattern.compile("(?<!\\d)(?:((?:19|20)\\d\\d)([-_. ])(\\d\\d)\\2(\\d\\d)(?!\\d)"
            + "|(199\\d|20[0-3]\\d)(\\d\\d)(\\d\\d)(?=T?\\d{6}(?:\\d{3})?(?![\\da-f])|[^\\p{Alnum}]|$))");
    /** Such as {@code _181500123}, {@code -18-15-00} or {@code at 6.15.00 PM}, with "at" in any language. */
    private static final Pattern TIME = Pattern.compile("(?:[-_ T]|,? \\p{L}{1,5}(?: \\p{L}{1,3})? )?"
            + "(?:(\\d\\d?)[-_.:h](\\d\\d)[-_.:m](\\d\\d)|(\\d\\d)(\\d\\d)(\\d\\d)(?:\\d{3})?)(?!\\d)"
            + "(?:\\h?([AaPp])\\.?[Mm](?!\\p{L}))?");

    private NameDate() {}

    /** Finds the first valid date in a name. */
    public static Optional<LocalDate> findDay(String name) {
        var times = new CaptureTime();
        read(name, times);
        return times.best().map(time -> LocalDate.ofInstant(Instant.ofEpochMilli(time.clock()), ZoneOffset.UTC));
    }

    /** Adds the first valid date in a name, with the time of day if one follows it. */
    static void read(String name, CaptureTime times) {
        Matcher date = DATE.matcher(name);
        while (date.find()) {
            boolean isSeparated = date.group(1) != null;
            try {
                LocalDate day = LocalDate.of(
                        number(date, isSeparated ? 1 : 5),
                        number(date, isSeparated ? 3 : 6),
                        number(date, isSeparated ? 4 : 7));
                add(day, TIME.matcher(name).region(date.end(), name.length()), name.startsWith("PXL_"), times);
                return;
            } catch (DateTimeException e) {
                // These digits are no date.
            }
        }
    }

    private static void add(LocalDate day, Matcher time, boolean isUtc, CaptureTime times) {
        try {
            if (time.lookingAt()) {
                long clock =
                        day.atTime(timeOfDay(time)).toInstant(ZoneOffset.UTC).toEpochMilli();
                times.addFromName(isUtc ? Source.FILE_NAME_UTC : Source.FILE_NAME, clock, false);
                return;
            }
        } catch (DateTimeException e) {
            // These digits are a counter.
        }
        times.addFromName(
                Source.FILE_NAME, day.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli(), true);
    }

    private static LocalTime timeOfDay(Matcher time) {
        int first = time.group(1) != null ? 1 : 4;
        int hour = number(time, first);
        if (time.group(7) != null && hour <= 12) {
            hour = hour % 12 + (time.group(7).toLowerCase(Locale.ROOT).equals("p") ? 12 : 0);
        }
        return LocalTime.of(hour, number(time, first + 1), number(time, first + 2));
    }

    private static int number(Matcher match, int group) {
        return Integer.parseInt(match.group(group));
    }
}
