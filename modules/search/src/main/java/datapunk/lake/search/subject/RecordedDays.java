package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryAnswer.Gaps;
import datapunk.lake.bus.search.HistoryQuery;
import java.time.LocalDate;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The days on which there is data for a subject, whether or not it meets the conditions. */
final class RecordedDays {
    private final NavigableSet<LocalDate> days = new TreeSet<>();
    private @Nullable LocalDate lastAdded;

    /** Most records follow one of the same day. */
    void add(LocalDate day) {
        if (!day.equals(lastAdded)) {
            lastAdded = day;
            days.add(day);
        }
    }

    /** Notes that there is data before or after the period that was read. */
    void extend(boolean hasEarlier, boolean hasLater) {
        if (hasEarlier) {
            days.add(LocalDate.MIN);
        }
        if (hasLater) {
            days.add(LocalDate.MAX);
        }
    }

    boolean contains(LocalDate day) {
        return days.contains(day);
    }

    /** Returns the first day; the last possible one if there is none. */
    LocalDate findFirst() {
        return days.isEmpty() ? LocalDate.MAX : days.first();
    }

    /** Returns the last day; the first possible one if there is none. */
    LocalDate findLast() {
        return days.isEmpty() ? LocalDate.MIN : days.last();
    }

    NavigableSet<LocalDate> select(HistoryQuery query) {
        return days.subSet(
                query.from().orElse(LocalDate.MIN),
                query.from().isPresent(),
                query.to().orElse(LocalDate.MAX),
                query.to().isPresent());
    }

    /** Describes the missing days of a period that has data, among those that the question needs. */
    Gaps describeGaps(HistoryQuery query, LocalDate today, Predicate<LocalDate> isNeeded, int recordsWithoutValue) {
        NavigableSet<LocalDate> within = select(query);
        LocalDate first = query.from().filter(days.first()::isBefore).orElse(within.first());
        LocalDate last = query.to().filter(days.last()::isAfter).orElse(within.last());
        return new Gaps(
                (int) first.datesUntil(last.plusDays(1))
                        .filter(day -> !days.contains(day) && isNeeded.test(day))
                        .count(),
                recordsWithoutValue,
                query.from().filter(first::isAfter).map(_ -> first),
                query.to()
                        .or(() -> query.from().map(_ -> today))
                        .filter(to -> last.isBefore(to) && last.isBefore(today))
                        .map(_ -> last));
    }
}
