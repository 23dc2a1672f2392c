package datapunk.lake.formats.whatsapp;

import datapunk.lake.formats.ReadOptions.DateOrder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.DateOrderGuess;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses one date order for a file. It is the one with the most valid dates, then the one that keeps the entries in order,
 * then the one in which the days are closest together, and then the usual one for the way the header is written.
 */
final class DateOrders {
    /** Fewer days may be close together by chance. */
    private static final int TELLING_DAYS = 3;

    private static final long FIRST_DAY = LocalDate.of(2009, 1, 1).toEpochDay();

    private final List<Candidate> candidates =
            Stream.of(DateOrder.values()).map(Candidate::new).toList();
    private @Nullable Header first;
    private @Nullable WrittenDate previous;
    private int days;

    private static final class Candidate {
        private final DateOrder order;
        private long invalid;
        private long backwards;
        private long distance;
        private long previous = WrittenDate.INVALID;
        /** Differs between two orders unless they mean the same dates. */
        private long checksum;

        Candidate(DateOrder order) {
            this.order = order;
        }

        void add(WrittenDate date) {
            long day = date.epochDay(order);
            if (day == WrittenDate.INVALID || (order == DateOrder.YMD && day < FIRST_DAY)) {
                invalid++;
                return;
            }
            if (previous != WrittenDate.INVALID) {
                backwards += day < previous ? 1 : 0;
                distance += Math.abs(day - previous);
            }
            previous = day;
            checksum = 31 * checksum + day;
        }
    }

    void add(Header header) {
        WrittenDate date = header.date();
        if (!date.isYearFirst() && !date.equals(previous)) {
            first = first == null ? header : first;
            previous = date;
            days++;
            candidates.forEach(candidate -> candidate.add(date));
        }
    }

    /** The order to read the file in. Tells the sink if that is a guess, or not what the user asked for. */
    DateOrder decide(Optional<DateOrder> requested, Sink sink) {
        long fewest = candidates.stream().mapToLong(c -> c.invalid).min().orElseThrow();
        List<Candidate> possible =
                candidates.stream().filter(c -> c.invalid == fewest).toList();
        Header header = first;
        if (requested.isPresent() && header != null && possible.stream().anyMatch(c -> c.order == requested.get())) {
            return requested.get();
        }
        if (requested.isPresent() && (header != null || requested.get() != DateOrder.YMD)) {
            sink.assumed(DateOrderGuess.IMPOSSIBLE);
        }
        if (header == null) {
            return DateOrder.YMD;
        }
        List<DateOrder> usual = usual(header);
        boolean byDistance = days >= TELLING_DAYS && header.date().separator() != '.';
        Candidate best = Collections.min(
                possible,
                Comparator.<Candidate>comparingLong(c -> c.backwards)
                        .thenComparingLong(c -> byDistance ? c.distance : 0)
                        .thenComparingInt(c -> usual.indexOf(c.order)));
        // Nearly every date with a short year could begin with the year, but few phones write it so.
        boolean shortYearFirst = usual.getLast() != DateOrder.YMD;
        if (possible.stream()
                .anyMatch(c -> c.checksum != best.checksum && (c.order != DateOrder.YMD || shortYearFirst))) {
            sink.assumed(DateOrderGuess.sentence(best.order));
        }
        return best.order;
    }

    private static List<DateOrder> usual(Header header) {
        if (header.isEastAsian()) {
            return List.of(DateOrder.YMD, DateOrder.DMY, DateOrder.MDY);
        }
        boolean isAmerican = header.period() != DayPeriod.NONE
                && header.date().separator() == '/'
                && !header.date().hasFullYear();
        return isAmerican
                ? List.of(DateOrder.MDY, DateOrder.DMY, DateOrder.YMD)
                : List.of(DateOrder.DMY, DateOrder.MDY, DateOrder.YMD);
    }
}
