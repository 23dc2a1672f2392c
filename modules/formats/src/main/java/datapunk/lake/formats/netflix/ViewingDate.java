package datapunk.lake.formats.netflix;

import datapunk.lake.formats.ReadOptions.DateOrder;
import datapunk.lake.formats.TimestampParser;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The three numbers of a date in the language of a profile or of a spreadsheet, such as {@code 6/19/25} or {@code 2023. 01.
 * 24.}.
 *
 * @param seconds the time of day, if the date has one
 */
record ViewingDate(int first, int second, int third, boolean looksAmerican, OptionalInt seconds) {
    private static final Pattern DATE = Pattern.compile(
            "(\\d\\d?|\\d{4})([-./]) ?(\\d\\d?)\\2 ?(\\d\\d?|\\d{4})\\.?"
                    + "(?:[ T]([01]?\\d|2[0-3]):([0-5]\\d)(?::([0-5]\\d))?(?: ([AP])M|Z)?)?",
            Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern DIRECTION_MARKS = Pattern.compile("[\\u200e\\u200f\\u061c]");

    /** Netflix began to stream in 2007. */
    private static final int FIRST_YEAR = 2007;

    private static final int LAST_YEAR = 2099;

    static Optional<ViewingDate> parse(String text) {
        var exact = new TimestampParser();
        if (text.length() == 19 && text.charAt(4) == '-' && exact.parse(text)) {
            // What the full export writes, without the cost of the pattern.
            var time = LocalDateTime.ofEpochSecond(exact.millis() / 1000, 0, ZoneOffset.UTC);
            return Optional.of(new ViewingDate(
                    time.getYear(),
                    time.getMonthValue(),
                    time.getDayOfMonth(),
                    false,
                    OptionalInt.of(time.toLocalTime().toSecondOfDay())));
        }
        Matcher date = DATE.matcher(DIRECTION_MARKS.matcher(text).replaceAll(""));
        if (!date.matches()) {
            return Optional.empty();
        }
        boolean isPadded = date.group(1).length() > 1 && date.group(3).length() > 1;
        return Optional.of(new ViewingDate(
                Integer.parseInt(date.group(1)),
                Integer.parseInt(date.group(3)),
                Integer.parseInt(date.group(4)),
                date.group(2).equals("/") && !isPadded,
                date.group(5) == null ? OptionalInt.empty() : OptionalInt.of(seconds(date))));
    }

    private static int seconds(Matcher date) {
        int hour = Integer.parseInt(date.group(5));
        if (date.group(8) != null) {
            hour = (hour % 12) + (date.group(8).equals("P") ? 12 : 0);
        }
        return 3600 * hour
                + 60 * Integer.parseInt(date.group(6))
                + Integer.parseInt(Objects.requireNonNullElse(date.group(7), "0"));
    }

    /** The milliseconds of a date with a time of day in UTC, if the text is one. */
    static OptionalLong instant(String text, DateOrder order) {
        ViewingDate date = parse(text).orElse(null);
        OptionalLong day = date == null ? OptionalLong.empty() : date.epochDay(order);
        return date != null && day.isPresent() && date.seconds().isPresent()
                ? OptionalLong.of(
                        86_400_000 * day.getAsLong() + 1000L * date.seconds().getAsInt())
                : OptionalLong.empty();
    }

    /** The day since 1970 that it means in this order, if it is one. */
    OptionalLong epochDay(DateOrder order) {
        return switch (order) {
            case DMY -> epochDay(third, second, first);
            case MDY -> epochDay(third, first, second);
            case YMD -> epochDay(first, second, third);
        };
    }

    private static OptionalLong epochDay(int written, int month, int day) {
        int year = written < 100 ? 2000 + written : written;
        boolean isValid = year >= FIRST_YEAR
                && year <= LAST_YEAR
                && month >= 1
                && month <= 12
                && YearMonth.of(year, month).isValidDay(day);
        return isValid ? OptionalLong.of(LocalDate.of(year, month, day).toEpochDay()) : OptionalLong.empty();
    }
}
