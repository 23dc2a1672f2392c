package datapunk.lake.formats.netflix;

import datapunk.lake.formats.ReadOptions.DateOrder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.DateOrderGuess;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses one date order for a file. It is the one with the most valid dates, then the one that keeps the rows sorted,
 * and then the usual one for the way the dates are written.
 */
final class DateSurvey {
    private final List<Candidate> candidates =
            Stream.of(DateOrder.values()).map(Candidate::new).toList();
    private boolean looksAmerican;

    private static final class Candidate {
        private final DateOrder order;
        private long invalid;
        private long later;
        private long earlier;
        private long previous = -1;
        /** Differs between two orders unless they mean the same dates. */
        private long checksum;

        Candidate(DateOrder order) {
            this.order = order;
        }

        void add(ViewingDate date) {
            long day = date.epochDay(order).orElse(-1);
            if (day < 0) {
                invalid++;
                return;
            }
            later += previous >= 0 && day > previous ? 1 : 0;
            earlier += day < previous ? 1 : 0;
            previous = day;
            checksum = 31 * checksum + day;
        }

        /** Netflix lists the newest first, but a spreadsheet may have turned that around. */
        long unsorted() {
            return Math.min(later, earlier);
        }
    }

    void add(ViewingDate date) {
        looksAmerican |= date.looksAmerican();
        candidates.forEach(candidate -> candidate.add(date));
    }

    /** The order to read the file in. Reports it if that is a guess, or not what the user asked for. */
    DateOrder decide(Optional<DateOrder> requested, Sink sink) {
        long fewest = candidates.stream().mapToLong(one -> one.invalid).min().orElseThrow();
        List<Candidate> possible =
                candidates.stream().filter(one -> one.invalid == fewest).toList();
        if (requested.isPresent()) {
            if (possible.stream().anyMatch(one -> one.order == requested.get())) {
                return requested.get();
            }
            sink.assumed(DateOrderGuess.IMPOSSIBLE);
        }
        DateOrder usual = looksAmerican ? DateOrder.MDY : DateOrder.DMY;
        Candidate best = Collections.min(
                possible, Comparator.comparingLong(Candidate::unsorted).thenComparing(one -> one.order != usual));
        if (possible.stream().anyMatch(one -> one.checksum != best.checksum)) {
            sink.assumed(DateOrderGuess.sentence(best.order));
        }
        return best.order;
    }
}
