package datapunk.lake.timeline.calendar;

import biweekly.util.ByDay;
import biweekly.util.Frequency;
import biweekly.util.Recurrence;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalField;
import java.time.temporal.WeekFields;
import java.util.List;

/** Tells on which days a rule takes place. What the rule leaves open is as on the first day. */
final class RuleDays {
    private final Frequency frequency;
    private final List<Integer> months;
    private final List<Integer> monthDays;
    private final List<Integer> yearDays;
    private final List<Integer> weeks;
    private final List<ByDay> weekdays;
    private final DayOfWeek firstOfWeek;

    /** @param first day of the first occurrence */
    RuleDays(Recurrence rule, LocalDate first) {
        frequency = rule.getFrequency();
        yearDays = rule.getByYearDay();
        weeks = frequency == Frequency.YEARLY ? rule.getByWeekNo() : List.of();
        firstOfWeek = rule.getWorkweekStarts() == null
                ? DayOfWeek.MONDAY
                : DayOfWeek.valueOf(rule.getWorkweekStarts().name());
        boolean anyDay = rule.getByMonthDay().isEmpty() && rule.getByDay().isEmpty() && yearDays.isEmpty();
        boolean sameWeekday = anyDay && (frequency == Frequency.WEEKLY || !weeks.isEmpty());
        boolean sameDay = anyDay && !sameWeekday && isMonthly();
        boolean sameMonth =
                sameDay && frequency == Frequency.YEARLY && rule.getByMonth().isEmpty();
        months = sameMonth ? List.of(first.getMonthValue()) : rule.getByMonth();
        monthDays = sameDay ? List.of(first.getDayOfMonth()) : rule.getByMonthDay();
        weekdays = sameWeekday
                ? List.of(new ByDay(
                        biweekly.util.DayOfWeek.valueOf(first.getDayOfWeek().name())))
                : rule.getByDay();
    }

    private boolean isMonthly() {
        return frequency == Frequency.MONTHLY || frequency == Frequency.YEARLY;
    }

    /** A {@link DaySet} that contains at least its days. */
    long daySet() {
        List<Integer> numbers = weekdays.stream()
                .map(by -> DayOfWeek.valueOf(by.getDay().name()).getValue())
                .toList();
        return DaySet.of(months, monthDays, numbers);
    }

    /** The first day of the week of a day, as the rule counts weeks. */
    LocalDate startOfWeek(LocalDate day) {
        return day.minusDays(Math.floorMod(day.getDayOfWeek().getValue() - firstOfWeek.getValue(), 7));
    }

    /** Whether the rule takes place on this day, if it does so in its week, month or year at all. */
    boolean contain(LocalDate day) {
        return (months.isEmpty() || months.contains(day.getMonthValue()))
                && isOneOf(monthDays, day.getDayOfMonth(), day.lengthOfMonth())
                && isOneOf(yearDays, day.getDayOfYear(), day.lengthOfYear())
                && (weeks.isEmpty() || isInWeek(day))
                && (weekdays.isEmpty() || isWeekday(day));
    }

    private boolean isInWeek(LocalDate day) {
        TemporalField week = WeekFields.of(firstOfWeek, 4).weekOfWeekBasedYear();
        return isOneOf(weeks, day.get(week), (int) day.range(week).getMaximum());
    }

    private boolean isWeekday(LocalDate day) {
        boolean inYear = frequency == Frequency.YEARLY && months.isEmpty();
        int number = inYear ? day.getDayOfYear() : day.getDayOfMonth();
        int last = inYear ? day.lengthOfYear() : day.lengthOfMonth();
        for (ByDay by : weekdays) {
            if (by.getDay().name().equals(day.getDayOfWeek().name())) {
                Integer nth = isMonthly() && weeks.isEmpty() ? by.getNum() : null;
                if (nth == null || nth == (number - 1) / 7 + 1 || nth == -(last - number) / 7 - 1) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a number is listed, counted from the first or, negative, from the last one. */
    private static boolean isOneOf(List<Integer> listed, int number, int last) {
        return listed.isEmpty() || listed.contains(number) || listed.contains(number - last - 1);
    }
}
