package datapunk.lake.formats.netflix;

import datapunk.lake.formats.ReadOptions.DateOrder;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The three numbers of a date in the language of a profile, such as {@code 6/19/25} or {@code 2023. 01. 24.}. */
record ViewingDate(int first, int second, int third, char separator, boolean isPadded) {
    private static final Pattern DATE = Pattern.compile(
            "(\\d\\d?|\\d{4})([-./]) ?(\\d\\d?)\\2 ?(\\d\\d?|\\d{4})\\.?", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern DIRECTION_MARKS = Pattern.compile("[\\u200e\\u200f\\u061c]");

    /** Netflix began to stream in 2007. */
    private static final int FIRST_YEAR = 2007;

    private static final int LAST_YEAR = 2099;

    static Optional<ViewingDate> parse(String text) {
        Matcher date = DATE.matcher(DIRECTION_MARKS.matcher(text).replaceAll(""));
        return date.matches()
                ? Optional.of(new ViewingDate(
                        Integer.parseInt(date.group(1)),
                        Integer.parseInt(date.group(3)),
                        Integer.parseInt(date.group(4)),
                        date.group(2).charAt(0),
                        date.group(1).length() > 1 && date.group(3).length() > 1))
                : Optional.empty();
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
