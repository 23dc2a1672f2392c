package datapunk.lake.timeline.calendar;

import biweekly.util.Frequency;
import biweekly.util.Recurrence;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.TreeSet;

/**
 * The times of a rule that repeats each so many days, weeks, months or years. It computes one such period after the other,
 * and goes to the wanted one at once unless the rule counts its occurrences.
 */
final class PeriodicTimes implements Iterator<LocalDateTime> {
    /** So many periods without an occurrence end the search, as does the year 9999. */
    private static final int MOST_EMPTY = 100_000;

    private static final int LAST_YEAR = 9999;

    private final Recurrence rule;
    private final RuleDays days;
    private final LocalDateTime start;
    private final LocalDateTime earliest;
    private final LocalDateTime latest;
    private final ChronoUnit unit;
    private final int interval;
    private final Collection<LocalTime> timesOfDay;
    private final Deque<LocalDateTime> found = new ArrayDeque<>();
    private LocalDate period;
    private long left;

    /** See {@link Rule#times}. */
    PeriodicTimes(Recurrence rule, LocalDateTime start, LocalDateTime earliest, LocalDateTime latest) {
        this.rule = rule;
        this.start = start;
        this.earliest = earliest;
        this.latest = latest;
        LocalDate first = start.toLocalDate();
        days = new RuleDays(rule, first);
        interval = Math.max(1, rule.getInterval() == null ? 1 : rule.getInterval());
        timesOfDay = timesOfDay(rule, start.toLocalTime());
        left = rule.getCount() == null ? Long.MAX_VALUE : rule.getCount();
        Frequency frequency = rule.getFrequency();
        unit = switch (frequency) {
            case YEARLY -> ChronoUnit.YEARS;
            case MONTHLY -> ChronoUnit.MONTHS;
            case WEEKLY -> ChronoUnit.WEEKS;
            default -> ChronoUnit.DAYS;
        };
        period = switch (frequency) {
            case YEARLY -> first.withDayOfYear(1);
            case MONTHLY -> first.withDayOfMonth(1);
            case WEEKLY -> days.startOfWeek(first);
            default -> first;
        };
        if (rule.getCount() == null && earliest.isAfter(start)) {
            period = period.plus(unit.between(period, earliest.toLocalDate()) / interval * interval, unit);
        }
    }

    private static Collection<LocalTime> timesOfDay(Recurrence rule, LocalTime first) {
        var times = new TreeSet<LocalTime>();
        for (int hour : or(rule.getByHour(), first.getHour())) {
            for (int minute : or(rule.getByMinute(), first.getMinute())) {
                for (int second : or(rule.getBySecond(), first.getSecond())) {
                    times.add(LocalTime.of(hour, minute, second));
                }
            }
        }
        return times;
    }

    private static List<Integer> or(List<Integer> listed, int first) {
        return listed.isEmpty() ? List.of(first) : listed;
    }

    @Override
    public boolean hasNext() {
        for (int empty = 0;
                found.isEmpty()
                        && empty < MOST_EMPTY
                        && left > 0
                        && period.getYear() <= LAST_YEAR
                        && !period.isAfter(latest.toLocalDate());
                empty++) {
            find();
            period = period.plus(interval, unit);
        }
        return !found.isEmpty();
    }

    @Override
    public LocalDateTime next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return found.remove();
    }

    /** Finds the occurrences in this period. */
    private void find() {
        var times = new ArrayList<LocalDateTime>();
        LocalDate end = period.plus(1, unit);
        LocalDate first = period;
        // Positions and counts need the whole period.
        if (rule.getBySetPos().isEmpty() && rule.getCount() == null) {
            first = Collections.max(List.of(first, earliest.toLocalDate()));
            end = Collections.min(List.of(end, latest.toLocalDate().plusDays(1)));
        }
        for (LocalDate day = first; day.isBefore(end); day = day.plusDays(1)) {
            if (days.contain(day)) {
                for (LocalTime time : timesOfDay) {
                    times.add(day.atTime(time));
                }
            }
        }
        for (LocalDateTime time : chosen(times)) {
            if (!time.isBefore(start) && left > 0) {
                left--;
                if (!time.isBefore(earliest) && !time.isAfter(latest)) {
                    found.add(time);
                }
            }
        }
    }

    /** Those at the positions that the rule names, such as the last one. */
    private Collection<LocalDateTime> chosen(List<LocalDateTime> times) {
        if (rule.getBySetPos().isEmpty()) {
            return times;
        }
        var chosen = new TreeSet<LocalDateTime>();
        for (int position : rule.getBySetPos()) {
            int index = position > 0 ? position - 1 : times.size() + position;
            if (index >= 0 && index < times.size()) {
                chosen.add(times.get(index));
            }
        }
        return chosen;
    }
}
