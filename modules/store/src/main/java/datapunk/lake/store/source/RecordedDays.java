package datapunk.lake.store.source;

import datapunk.lake.bus.store.source.SourceView.Coverage;
import datapunk.lake.bus.store.source.SourceView.Gap;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The days on which one source has records.
 *
 * <p>What counts as a gap depends on the source's rhythm. A run of empty days is a gap if it is ten times as long as the
 * average number of empty days for each day with records, and at least two days long. A phone that records daily thus has a
 * gap after two empty days. Somebody who posts on 48 days of ten years has 75 empty days for each post, and a gap only after
 * 750.
 */
final class RecordedDays {
    /** No record is older. */
    static final int EARLIEST = (int) LocalDate.of(1, 1, 1).toEpochDay();

    private static final int GAP_FACTOR = 10;
    private static final int SHORTEST_GAP = 2;

    /** The days since {@link #EARLIEST}. */
    private final BitSet days = new BitSet();

    void add(int epochDay) {
        days.set(epochDay - EARLIEST);
    }

    Optional<LocalDate> findLast() {
        return days.isEmpty() ? Optional.empty() : Optional.of(toDate(days.length() - 1));
    }

    /** The fewest empty days that make a gap. */
    int findShortestGap() {
        int count = days.cardinality();
        if (count == 0) {
            return SHORTEST_GAP;
        }
        int empty = days.length() - days.nextSetBit(0) - count;
        return Math.max(SHORTEST_GAP, Math.ceilDiv(GAP_FACTOR * empty, count));
    }

    Coverage describe() {
        int shortestGap = findShortestGap();
        Map<YearMonth, Integer> counts = new HashMap<>();
        List<Gap> gaps = new ArrayList<>();
        int first = days.nextSetBit(0);
        int previous = first;
        for (int day = first; day >= 0; day = days.nextSetBit(day + 1)) {
            counts.merge(YearMonth.from(toDate(day)), 1, Integer::sum);
            if (day - previous - 1 >= shortestGap) {
                gaps.add(new Gap(toDate(previous + 1), toDate(day - 1)));
            }
            previous = day;
        }
        Map<String, Integer> months = new HashMap<>();
        counts.forEach((month, count) -> months.put(month.toString(), count));
        return new Coverage(findLast().map(_ -> toDate(first)), findLast(), days.cardinality(), months, gaps);
    }

    private static LocalDate toDate(int index) {
        return LocalDate.ofEpochDay((long) index + EARLIEST);
    }
}
