package datapunk.lake.formats.calendar;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.temporal.TemporalAdjusters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * When a time zone changes its offset each year, such as at 2:00 on the last Sunday in March.
 *
 * @param first the first time, local
 * @param last no later than this, local
 * @param month from 1
 * @param week 1 to 5 or -1 to -5 for the n-th such weekday of the month, 0 when a day of the month is given
 * @param weekday empty for any
 * @param day of the month; with a weekday, the first such weekday from this day on
 */
record YearlyOnset(LocalDateTime first, LocalDateTime last, int month, int week, Optional<DayOfWeek> weekday, int day) {
    private static final List<String> WEEKDAYS = List.of("MO", "TU", "WE", "TH", "FR", "SA", "SU");

    /** The onset that a rule ({@code RRULE}) describes, if it is a yearly one. @param offset from UTC before it, seconds */
    static Optional<YearlyOnset> parse(String rule, LocalDateTime first, int offset) {
        Map<String, String> parts = new HashMap<>();
        for (String part : rule.replace(" ", "").split(";", 20)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                String value = part.substring(equals + 1);
                int comma = value.indexOf(',');
                parts.put(part.substring(0, equals), comma < 0 ? value : value.substring(0, comma));
            }
        }
        if (!"YEARLY".equals(parts.get("FREQ"))) {
            return Optional.empty();
        }
        LocalDateTime last = CalendarTime.parse(parts.getOrDefault("UNTIL", "99991231"))
                .map(until -> until.isUtc() ? until.local().plusSeconds(offset) : until.local())
                .orElse(LocalDateTime.MAX);
        String byDay = parts.getOrDefault("BYDAY", "");
        int weekday = byDay.length() < 2 ? -1 : WEEKDAYS.indexOf(byDay.substring(byDay.length() - 2));
        try {
            int week = byDay.length() > 2 ? Integer.parseInt(byDay.substring(0, byDay.length() - 2)) : 0;
            String month = parts.getOrDefault("BYMONTH", String.valueOf(first.getMonthValue()));
            String day = parts.getOrDefault("BYMONTHDAY", weekday < 0 ? String.valueOf(first.getDayOfMonth()) : "1");
            return Optional.of(new YearlyOnset(
                    first,
                    last,
                    Integer.parseInt(month),
                    week,
                    weekday < 0 ? Optional.empty() : Optional.of(DayOfWeek.of(weekday + 1)),
                    Integer.parseInt(day)));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** The last time that is not after this one, if there is any. */
    Optional<LocalDateTime> until(LocalDateTime time) {
        LocalDateTime latest = time.isBefore(last) ? time : last;
        for (int year = latest.getYear(); year >= first.getYear() && year > latest.getYear() - 3; year--) {
            LocalDateTime onset = in(year);
            if (!onset.isAfter(latest) && !onset.isBefore(first)) {
                return Optional.of(onset);
            }
        }
        return Optional.empty();
    }

    private LocalDateTime in(int year) {
        int dayOfMonth = week == 0 ? day : 1;
        if (month < 1 || month > 12 || !YearMonth.of(year, month).isValidDay(dayOfMonth)) {
            return LocalDateTime.MAX;
        }
        LocalDate date = LocalDate.of(year, month, dayOfMonth);
        if (weekday.isPresent()) {
            date = date.with(
                    week == 0
                            ? TemporalAdjusters.nextOrSame(weekday.get())
                            : TemporalAdjusters.dayOfWeekInMonth(week, weekday.get()));
        }
        return date.atTime(first.toLocalTime());
    }
}
