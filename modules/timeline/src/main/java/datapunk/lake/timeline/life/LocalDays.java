package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** Cuts a life into local days. A time zone holds until the first stay or move that begins in another one. */
public final class LocalDays {
    private LocalDays() {}

    /** All days with a stay or a move. Both lists are in order. */
    public static List<LocalDay> of(List<Stay> stays, List<Move> moves, Localities localities) {
        List<Span> spans = Span.of(stays, moves, localities);
        List<LocalDay> days = new ArrayList<>();
        long covered = Long.MIN_VALUE;
        long inZoneUntil = Long.MIN_VALUE;
        ZoneId zone = null;
        for (Span span : spans) {
            int before = days.size();
            removeEarlyDay(days, span, inZoneUntil);
            boolean isWithinLastDay = days.size() == before
                    && span.zone().equals(zone)
                    && span.end() <= days.getLast().end();
            if (!isWithinLastDay) {
                add(days, span, covered);
            }
            zone = span.zone();
            inZoneUntil = Math.max(inZoneUntil, span.inZoneUntil());
            covered = Math.max(covered, span.end());
        }
        return withGaps(days, spans);
    }

    /** Removes a day that began on the way, at midnight in the old zone, if it has not yet begun at the destination. */
    private static void removeEarlyDay(List<LocalDay> days, Span arrival, long inZoneUntil) {
        if (days.size() > 1
                && inZoneUntil <= days.getLast().start()
                && days.get(days.size() - 2).end() == days.getLast().start()
                && date(arrival.start(), arrival.zone()).isBefore(days.getLast().date())) {
            days.removeLast();
        }
    }

    /** Adds the days that begin with a span or during it. @param covered when the spans before it end */
    private static void add(List<LocalDay> days, Span span, long covered) {
        ZoneId zone = span.zone();
        LocalDate date = date(span.start(), zone);
        boolean followsLast = !days.isEmpty() && !date.isAfter(days.getLast().date());
        date = followsLast ? days.getLast().date().plusDays(1) : date;
        long midnight = startOfDay(date, zone);
        if (followsLast) {
            endLast(days, midnight);
        }
        for (; midnight < span.end(); date = date.plusDays(1)) {
            long start = Math.max(midnight, Math.min(covered, span.start()));
            midnight = startOfDay(date.plusDays(1), zone);
            if (!days.isEmpty()
                    && (start < days.getLast().end()
                            || days.getLast().date().plusDays(1).equals(date))) {
                endLast(days, start);
            }
            days.add(new LocalDay(date, start, midnight, zone, List.of()));
        }
    }

    private static void endLast(List<LocalDay> days, long end) {
        LocalDay last = days.getLast();
        if (last.end() != end) {
            days.set(days.size() - 1, new LocalDay(last.date(), last.start(), end, last.zone(), List.of()));
        }
    }

    private static List<LocalDay> withGaps(List<LocalDay> days, List<Span> spans) {
        List<LocalDay> found = new ArrayList<>(days.size());
        int first = 0;
        for (LocalDay day : days) {
            while (first < spans.size() && spans.get(first).end() <= day.start()) {
                first++;
            }
            int end = first;
            while (end < spans.size() && spans.get(end).start() < day.end()) {
                end++;
            }
            List<Gap> gaps = Gap.of(day, spans.subList(first, end));
            found.add(new LocalDay(day.date(), day.start(), day.end(), day.zone(), gaps));
        }
        return found;
    }

    /** The one of these days that contains a moment (UTC milliseconds), or the last one before it. */
    static LocalDay at(List<LocalDay> days, long moment) {
        return days.get(indexAt(days, moment));
    }

    /** The days that overlap a period of a stay or move, UTC milliseconds. */
    static List<LocalDay> during(List<LocalDay> days, long start, long end) {
        return days.subList(indexAt(days, start), indexAt(days, Math.max(start, end - 1)) + 1);
    }

    private static int indexAt(List<LocalDay> days, long moment) {
        int from = 0;
        int to = days.size() - 1;
        while (from < to) {
            int middle = (from + to + 1) / 2;
            if (days.get(middle).start() <= moment) {
                from = middle;
            } else {
                to = middle - 1;
            }
        }
        return from;
    }

    private static LocalDate date(long millis, ZoneId zone) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
    }

    private static long startOfDay(LocalDate date, ZoneId zone) {
        return date.atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
