package datapunk.lake.timeline.calendar;

import java.time.LocalDate;
import java.util.List;

/**
 * Sets of days as one bit for each month, day of the month and weekday. A set contains a day if it has all three of its
 * bits. The union of two sets may contain more days than they do, never fewer.
 */
final class DaySet {
    static final long ALL = -1L;

    private static final int MONTHS = 0;
    private static final int MONTH_DAYS = 13;
    private static final int WEEKDAYS = 45;

    private DaySet() {}

    static long of(LocalDate day) {
        return of(
                List.of(day.getMonthValue()),
                List.of(day.getDayOfMonth()),
                List.of(day.getDayOfWeek().getValue()));
    }

    /** An empty list stands for all values, and so does one that counts from the end. */
    static long of(List<Integer> months, List<Integer> monthDays, List<Integer> weekdays) {
        return bits(months, 12) << MONTHS | bits(monthDays, 31) << MONTH_DAYS | bits(weekdays, 7) << WEEKDAYS;
    }

    private static long bits(List<Integer> values, int last) {
        long all = (2L << last) - 1;
        long bits = values.isEmpty() ? all : 0;
        for (int value : values) {
            bits |= value < 0 ? all : 1L << value;
        }
        return bits;
    }
}
