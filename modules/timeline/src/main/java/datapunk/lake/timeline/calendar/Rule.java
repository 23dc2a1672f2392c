package datapunk.lake.timeline.calendar;

import biweekly.ICalVersion;
import biweekly.io.CannotParseException;
import biweekly.io.DataModelConversionException;
import biweekly.io.ParseContext;
import biweekly.io.scribe.property.RecurrenceRuleScribe;
import biweekly.parameter.ICalParameters;
import biweekly.util.ByDay;
import biweekly.util.DateTimeComponents;
import biweekly.util.Frequency;
import biweekly.util.ICalDate;
import biweekly.util.Recurrence;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One rule of recurrence (RFC 5545, or the older form of vCalendar). It works with local times, so that changes of the
 * clock do not matter to it.
 *
 * @param recurrence the rule without its end
 * @param until no occurrence is later than this, local time
 */
record Rule(Recurrence recurrence, LocalDateTime until) {
    private static final int LONGEST = 2000;
    /** Most occurrences in one day, and longest interval; what is beyond is no rule for people. */
    private static final int MOST = 10_000;

    /** A count up to this is replaced by the last time, if that is within so many years. */
    private static final int MOST_COUNTED = 1000;

    private static final int COUNTED_YEARS = 100;

    /** The rule that a text says, if it can be followed. @param zone of the appointment */
    static Optional<Rule> parse(String text, ZoneId zone) {
        if (text.isBlank() || text.length() > LONGEST) {
            return Optional.empty();
        }
        var context = new ParseContext();
        context.setVersion(text.indexOf('=') < 0 ? ICalVersion.V1_0 : ICalVersion.V2_0);
        try {
            Recurrence stated = new RecurrenceRuleScribe()
                    .parseText(text, null, new ICalParameters(), context)
                    .getValue();
            if (stated == null || stated.getFrequency() == null || !isReasonable(stated)) {
                return Optional.empty();
            }
            LocalDateTime until = stated.getUntil() == null ? LocalDateTime.MAX : local(stated.getUntil(), zone);
            var endless = new Recurrence.Builder(stated).until((ICalDate) null).build();
            return Optional.of(new Rule(endless, until));
        } catch (CannotParseException | DataModelConversionException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static boolean isReasonable(Recurrence rule) {
        long times = Math.max(1L, rule.getByHour().size())
                * Math.max(1, rule.getByMinute().size())
                * Math.max(1, rule.getBySecond().size());
        return times <= MOST / (rule.getBySetPos().isEmpty() ? 1 : 366)
                && (rule.getInterval() == null || rule.getInterval() <= MOST)
                && isWithin(rule.getBySecond(), 0, 59)
                && isWithin(rule.getByMinute(), 0, 59)
                && isWithin(rule.getByHour(), 0, 23)
                && isWithin(rule.getByMonth(), 1, 12)
                && isWithin(rule.getByMonthDay(), -31, 31)
                && isWithin(rule.getByYearDay(), -366, 366)
                && isWithin(rule.getByWeekNo(), -53, 53)
                && isWithin(rule.getBySetPos(), -366, 366)
                && isWithin(
                        rule.getByDay().stream()
                                .map(ByDay::getNum)
                                .filter(Objects::nonNull)
                                .toList(),
                        -53,
                        53);
    }

    /** Whether all are in this range; one that counts from the end too has no zero. */
    private static boolean isWithin(List<Integer> values, int least, int most) {
        return values.stream().allMatch(value -> value >= least && value <= most && (value != 0 || least == 0));
    }

    /** The last local time that an end allows; a date is meant with its whole day. */
    private static LocalDateTime local(ICalDate end, ZoneId zone) {
        DateTimeComponents parts = end.getRawComponents();
        LocalDateTime time = LocalDateTime.of(
                parts.getYear(),
                parts.getMonth(),
                parts.getDate(),
                parts.getHour(),
                parts.getMinute(),
                parts.getSecond());
        if (!end.hasTime()) {
            return time.plusDays(1).minusSeconds(1);
        }
        return parts.isUtc()
                ? time.atOffset(ZoneOffset.UTC).atZoneSameInstant(zone).toLocalDateTime()
                : time;
    }

    /** The same times with an end instead of a small count, so that they need not be counted from the first one again. */
    Rule withoutCount(LocalDateTime start) {
        Integer count = recurrence.getCount();
        if (count == null || count < 1 || count > MOST_COUNTED) {
            return this;
        }
        List<LocalDateTime> all = new ArrayList<>();
        times(start, start, start.plusYears(COUNTED_YEARS)).forEachRemaining(all::add);
        return all.size() < count
                ? this
                : new Rule(new Recurrence.Builder(recurrence).count(null).build(), all.getLast());
    }

    /**
     * Its times, one by one.
     *
     * @param start of the first occurrence, to which intervals and counts refer
     * @param earliest what is before this may be left out
     * @param latest what is after this is left out
     */
    Iterator<LocalDateTime> times(LocalDateTime start, LocalDateTime earliest, LocalDateTime latest) {
        LocalDateTime last = latest.isBefore(until) ? latest : until;
        return recurrence.getFrequency().compareTo(Frequency.DAILY) < 0
                ? new FrequentTimes(recurrence, start, earliest, last)
                : new PeriodicTimes(recurrence, start, earliest, last);
    }
}
