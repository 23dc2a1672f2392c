package datapunk.lake.store.removal.traces;

import datapunk.lake.model.Fix;
import datapunk.lake.store.day.DeletedTime;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the times in the excerpt of a rejected record. The excerpt is the source's own text, in any format and perhaps
 * cut off, so every reading of it counts: all zones for a time without one, and both orders of day and month.
 */
final class ExcerptTimes {
    private static final long MOST_OFFSET = 14 * 3_600_000L;
    private static final Pattern DATE = Pattern.compile("(?<![\\d.])(\\d{1,4})[-./](\\d{1,2})[-./](\\d{1,4})(?!\\d)"
            + "(?:[T ,;\\t\"]{1,3}(\\d{2}):(\\d{2}):(\\d{2})(?:[.,]\\d{1,9})?(Z|[+-]\\d{2}:?\\d{2}))?");

    /** Seconds since 1970 or a thousandth of them, and so on. Google's coordinates of type E7 look the same. */
    private static final Pattern EPOCH = Pattern.compile("(?<!E7\": ?-?)(?<![\\d.])([12]\\d{9})(?:\\d{3}){0,3}(?!\\d)");

    private static final Pattern COORDINATE = Pattern.compile("\\d[.,]\\d{3}|E7\"");

    /** The first and last moment that a time may stand for, in UTC milliseconds. */
    private record Range(long first, long last) {}

    private final String reason;
    private final String text;
    private final List<Range> ranges = new ArrayList<>();

    ExcerptTimes(String reason, String text) {
        this.reason = reason;
        this.text = text;
        for (Matcher date = DATE.matcher(text); date.find(); ) {
            if (date.group(1).length() == 4) {
                addDate(date, 1, 2, 3);
            } else {
                addDate(date, 3, 2, 1);
                addDate(date, 3, 1, 2);
            }
        }
        for (Matcher epoch = EPOCH.matcher(text); epoch.find(); ) {
            long millis = Long.parseLong(epoch.group(1)) * 1000;
            ranges.add(new Range(millis, millis + 999));
        }
    }

    private void addDate(Matcher date, int yearGroup, int monthGroup, int dayGroup) {
        try {
            int year = number(date, yearGroup);
            var day = LocalDate.of(year < 100 ? 2000 + year : year, number(date, monthGroup), number(date, dayGroup));
            if (date.group(7) == null) {
                long midnight = day.toEpochDay() * Fix.DAY;
                ranges.add(new Range(midnight - MOST_OFFSET, midnight + Fix.DAY + MOST_OFFSET));
            } else {
                var time = LocalTime.of(number(date, 4), number(date, 5), number(date, 6));
                long millis = day.toEpochSecond(time, ZoneOffset.of(date.group(7))) * 1000;
                ranges.add(new Range(millis, millis + 999));
            }
        } catch (DateTimeException _) {
            // Not a date in this order.
        }
    }

    private static int number(Matcher match, int group) {
        return Integer.parseInt(match.group(group));
    }

    /**
     * Whether the record may be of one of these periods.
     *
     * @param isFileNear whether its file has records of about those days. Then a position counts even if the excerpt
     *     does not show its time, unless the record was rejected for having none.
     */
    boolean mayBeIn(List<DeletedTime> periods, boolean isFileNear) {
        if (ranges.isEmpty()) {
            return isFileNear
                    && !reason.startsWith("time-")
                    && COORDINATE.matcher(text).find();
        }
        return ranges.stream()
                .anyMatch(
                        range -> periods.stream().anyMatch(p -> range.first() < p.end() && range.last() >= p.start()));
    }
}
