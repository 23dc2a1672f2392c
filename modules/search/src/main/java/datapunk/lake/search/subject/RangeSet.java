package datapunk.lake.search.subject;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A union of ranges of numbers, each without its end. Ranges that overlap or touch are merged. */
final class RangeSet {
    private final NavigableMap<Long, Long> endsByStart = new TreeMap<>();

    void add(long from, long to) {
        if (from >= to) {
            return;
        }
        Map.Entry<Long, Long> before = endsByStart.floorEntry(from);
        if (before != null && before.getValue() >= to) {
            return;
        }
        long start = before != null && before.getValue() >= from ? before.getKey() : from;
        Map<Long, Long> merged = endsByStart.subMap(start, true, to, true);
        long end = merged.values().stream().reduce(to, Math::max);
        merged.clear();
        endsByStart.put(start, end);
    }

    boolean contains(long number) {
        Map.Entry<Long, Long> before = endsByStart.floorEntry(number);
        return before != null && number < before.getValue();
    }

    /** Counts the numbers of a range that are in the set. */
    long measureOverlap(long from, long to) {
        Long before = endsByStart.floorKey(from);
        return endsByStart.subMap(before == null ? from : before, to).entrySet().stream()
                .mapToLong(range -> Math.max(0, Math.min(to, range.getValue()) - Math.max(from, range.getKey())))
                .sum();
    }

    /** Returns the smallest number of a set that is not empty. */
    long findFirst() {
        return endsByStart.firstKey();
    }

    /** Returns its largest number. */
    long findLast() {
        return endsByStart.sequencedValues().getLast() - 1;
    }
}
