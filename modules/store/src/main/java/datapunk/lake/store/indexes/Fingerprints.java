package datapunk.lake.store.indexes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The differences between two multisets of cells, without storing either. Each group of cells has a sum of their hashes,
 * to which one side adds and from which the other subtracts.
 */
final class Fingerprints {
    private final Map<Group, Sum> sums = new HashMap<>();

    /** The cells of one level, for a month or for all time. */
    record Group(long stream, int month, int level) {}

    /** The sum of a group. */
    static final class Sum {
        private long hash;

        /** Adds a cell this many times; a negative count subtracts it. */
        void add(long cell, long count) {
            // The finaliser of SplitMix64. Without the increment, cell 0 would have no effect.
            long mixed = cell + 0x9e3779b97f4a7c15L;
            mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
            mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
            hash += count * (mixed ^ (mixed >>> 31));
        }
    }

    Sum of(long stream, int month, int level) {
        return sums.computeIfAbsent(new Group(stream, month, level), _ -> new Sum());
    }

    /** The groups in which the two sides differ. */
    List<Group> differences() {
        return sums.entrySet().stream()
                .filter(entry -> entry.getValue().hash != 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
