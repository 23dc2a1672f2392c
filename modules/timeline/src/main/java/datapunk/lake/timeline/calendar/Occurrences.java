package datapunk.lake.timeline.calendar;

import datapunk.lake.model.Span;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The occurrences of a {@link Series}. The first one always takes place, also if the rules leave it out. A time that a
 * change of the clock skips is as much later as the clock was moved; of one that there is twice, the first one is meant.
 * A rule that nobody can follow gives nothing. Immutable.
 */
public final class Occurrences {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");
    private static final int DATE_LENGTH = 8;

    private final ZoneId zone;
    private final LocalDateTime start;
    private final long length;
    private final boolean hasEnd;
    private final List<LocalDateTime> dates;
    private final List<Rule> rules;
    private final Set<Long> exceptions;
    private final Set<LocalDate> exceptionalDays;

    /** No occurrence begins before this, ends after that, or begins on another day; for {@link #mayOverlap}. */
    private final long notBefore;

    private final long notAfter;
    private final long daySet;

    /** Parses a series, whose first occurrence must have a start. */
    public Occurrences(Series series) {
        long first = series.first().start().orElseThrow();
        zone = series.zone();
        start = Instant.ofEpochMilli(first).atZone(zone).toLocalDateTime();
        length = series.first().end().orElse(first) - first;
        hasEnd = series.first().end().isPresent();
        dates = List.copyOf(dates(series.dates(), start));
        rules = Stream.of(series.rules().split("\n"))
                .flatMap(rule -> Rule.parse(rule, zone).stream())
                .map(rule -> rule.withoutCount(start))
                .toList();
        var times = new HashSet<Long>();
        var days = new HashSet<LocalDate>();
        for (String text : series.exceptions().split(",")) {
            if (text.length() == DATE_LENGTH) {
                parse(text, zone).ifPresent(time -> days.add(time.toLocalDate()));
            } else {
                parse(text, zone).ifPresent(time -> times.add(millis(time)));
            }
        }
        exceptions = Set.copyOf(times);
        exceptionalDays = Set.copyOf(days);
        LocalDateTime last = Stream.concat(dates.stream(), rules.stream().map(Rule::until))
                .max(LocalDateTime::compareTo)
                .orElseThrow();
        notBefore = millis(dates.getFirst()) - Window.MAX_OFFSET;
        notAfter = last.equals(LocalDateTime.MAX)
                ? Long.MAX_VALUE
                : millis(last) + Math.max(0, length) + Window.MAX_OFFSET;
        daySet = length > Window.MAX_LENGTH || length < 0 ? DaySet.ALL : daySet();
    }

    private long daySet() {
        long set = 0;
        for (LocalDateTime date : dates) {
            set |= DaySet.of(date.toLocalDate());
        }
        for (Rule rule : rules) {
            set |= new RuleDays(rule.recurrence(), start.toLocalDate()).daySet();
        }
        return set;
    }

    /** A test of a few nanoseconds: false only if no occurrence overlaps the window. */
    public boolean mayOverlap(Window window) {
        return notBefore < window.to() && notAfter >= window.from() && window.hasDayOf(daySet);
    }

    /**
     * The occurrences that have not ended by {@code from} and begin before {@code to}, in the order of time. They are
     * computed one by one, when they are asked for. Both instants are UTC milliseconds.
     */
    public Stream<Span> between(long from, long to) {
        // A day earlier and later, so that no change of an offset matters.
        LocalDateTime earliest = LocalDateTime.ofInstant(Instant.ofEpochMilli(from - length), zone)
                .minusDays(1);
        LocalDateTime latest =
                LocalDateTime.ofInstant(Instant.ofEpochMilli(to), zone).plusDays(1);
        var times = new ArrayList<Iterator<LocalDateTime>>();
        times.add(dates.iterator());
        for (Rule rule : rules) {
            times.add(rule.times(start, earliest, latest));
        }
        return InOrder.of(times)
                .filter(time -> !exceptionalDays.contains(time.toLocalDate()))
                .map(this::millis)
                .takeWhile(time -> time < to)
                .filter(time -> (length == 0 ? time >= from : time + length > from) && !exceptions.contains(time))
                .map(time -> hasEnd ? Span.between(time, time + length) : Span.at(time));
    }

    /** The first occurrence and those that are stated one by one. */
    private Set<LocalDateTime> dates(String stated, LocalDateTime start) {
        var dates = new TreeSet<>(Set.of(start));
        for (String text : stated.split(",")) {
            parse(text, zone)
                    .map(time -> text.length() == DATE_LENGTH ? time.with(start.toLocalTime()) : time)
                    .ifPresent(dates::add);
        }
        return dates;
    }

    private long millis(LocalDateTime time) {
        return time.atZone(zone).toInstant().toEpochMilli();
    }

    /** The local time of {@code 20240229}, {@code 20240229T180000} or {@code 20240229T170000Z}. */
    private static Optional<LocalDateTime> parse(String text, ZoneId zone) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            if (text.length() == DATE_LENGTH) {
                return Optional.of(
                        LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE).atStartOfDay());
            }
            boolean utc = text.endsWith("Z");
            LocalDateTime time = LocalDateTime.parse(utc ? text.substring(0, text.length() - 1) : text, TIME);
            return Optional.of(
                    utc ? time.atOffset(ZoneOffset.UTC).atZoneSameInstant(zone).toLocalDateTime() : time);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
