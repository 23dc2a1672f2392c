package datapunk.lake.timeline.calendar;

import biweekly.util.Frequency;
import biweekly.util.Recurrence;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * The times of a rule that repeats each so many hours, minutes or seconds. It goes to the wanted time at once, even if the
 * rule has repeated every second since 1900.
 */
final class FrequentTimes implements Iterator<LocalDateTime> {
    /** So many steps without anything to show end the search. */
    private static final int MOST_STEPS = 200_000;

    private final Recurrence rule;
    private final RuleDays days;
    private final LocalDateTime start;
    private final LocalDateTime earliest;
    private final LocalDateTime latest;
    private final long step;
    private long number;
    private long left;

    /** See {@link Rule#times}. */
    FrequentTimes(Recurrence rule, LocalDateTime start, LocalDateTime earliest, LocalDateTime latest) {
        this.rule = rule;
        this.days = new RuleDays(rule, start.toLocalDate());
        this.start = start;
        this.earliest = earliest;
        this.latest = latest;
        long unit = rule.getFrequency() == Frequency.HOURLY ? 3600 : rule.getFrequency() == Frequency.MINUTELY ? 60 : 1;
        step = unit * Math.max(1, rule.getInterval() == null ? 1 : rule.getInterval());
        left = rule.getCount() == null ? Long.MAX_VALUE : rule.getCount();
        boolean isLimited = Stream.of(
                        rule.getByMonth(),
                        rule.getByMonthDay(),
                        rule.getByYearDay(),
                        rule.getByDay(),
                        rule.getByHour(),
                        rule.getByMinute(),
                        rule.getBySecond())
                .anyMatch(by -> !by.isEmpty());
        if (!isLimited || rule.getCount() == null) {
            number = Math.max(0, Duration.between(start, earliest).getSeconds() / step);
            left -= rule.getCount() == null ? 0 : number;
        }
    }

    @Override
    public boolean hasNext() {
        for (int steps = 0; left > 0 && steps < MOST_STEPS; steps++) {
            LocalDateTime time = time();
            if (time.isAfter(latest)) {
                break;
            } else if (!days.contain(time.toLocalDate())) {
                LocalDateTime midnight = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
                number = Math.ceilDiv(Duration.between(start, midnight).getSeconds(), step);
            } else if (!isAtTime(time)) {
                number++;
            } else if (time.isBefore(earliest)) {
                number++;
                left--;
            } else {
                return true;
            }
        }
        left = 0;
        return false;
    }

    @Override
    public LocalDateTime next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        LocalDateTime time = time();
        number++;
        left--;
        return time;
    }

    private LocalDateTime time() {
        return start.plusSeconds(number * step);
    }

    private boolean isAtTime(LocalDateTime time) {
        return allows(rule.getByHour(), time.getHour())
                && allows(rule.getByMinute(), time.getMinute())
                && allows(rule.getBySecond(), time.getSecond());
    }

    private static boolean allows(List<Integer> values, int value) {
        return values.isEmpty() || values.contains(value);
    }
}
