package datapunk.lake.store.block;

import datapunk.lake.model.table.DayTable;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The union of the stored observations of a day and those that a file states. Because importing is this set union,
 * repeating it, changing the order or doing it in parallel gives the same day.
 */
public final class DayMerge<T extends DayTable<T>> implements DayPositions {
    private final DaySlice<T> merged;
    private final int[] oldPositions;
    private final int[] newPositions;
    private final boolean[] fresh;
    private int stored;
    private int duplicate;
    private int superseded;
    private boolean onlyNewKeys = true;

    private DayMerge(DaySlice<T> merged, int[] oldPositions, int[] newPositions, boolean[] fresh) {
        this.merged = merged;
        this.oldPositions = oldPositions;
        this.newPositions = newPositions;
        this.fresh = fresh;
    }

    /** A day of which nothing was stored before. */
    public static <T extends DayTable<T>> DayMerge<T> ofNewDay(DaySlice<T> incoming) {
        int n = incoming.size();
        int[] at = new int[n];
        boolean[] fresh = new boolean[n];
        var merge = new DayMerge<>(incoming, new int[0], at, fresh);
        for (int i = 0; i < n; i++) {
            at[i] = i;
            fresh[i] = !incoming.repeatsKey(incoming.from() + i);
            merge.count(fresh[i]);
            merge.onlyNewKeys &= fresh[i];
        }
        return merge;
    }

    /** A day that was stored already, with exactly the same content. */
    public static <T extends DayTable<T>> DayMerge<T> unchanged(DaySlice<T> incoming) {
        int n = incoming.size();
        int[] at = new int[n];
        for (int i = 0; i < n; i++) {
            at[i] = i;
        }
        var merge = new DayMerge<>(incoming, at, at, new boolean[n]);
        merge.duplicate = n;
        return merge;
    }

    /**
     * The union with the stored day.
     *
     * @param counts whether a stored observation counts when another payload for its key arrives; if not, the new one is
     *     counted as stored and not as superseded
     */
    public static <T extends DayTable<T>> DayMerge<T> of(
            DaySlice<T> incoming, DaySlice<T> existing, IntPredicate counts) {
        T in = incoming.table();
        T ex = existing.table();
        T out = in.empty(incoming.size() + existing.size());
        int[] oldPositions = new int[existing.size()];
        int[] newPositions = new int[incoming.size()];
        boolean[] fresh = new boolean[incoming.size() + existing.size()];
        boolean[] counted = new boolean[incoming.size() + existing.size()];
        int duplicates = 0;
        int i = incoming.from();
        int j = existing.from();
        while (i < incoming.to() || j < existing.to()) {
            int order = i >= incoming.to() ? 1 : j >= existing.to() ? -1 : in.compare(i, ex, j);
            if (order <= 0) {
                newPositions[i - incoming.from()] = out.size();
            }
            if (order >= 0) {
                oldPositions[j - existing.from()] = out.size();
                counted[out.size()] = counts.test(j - existing.from());
            }
            if (order < 0) {
                fresh[out.size()] = true;
                out.add(in, i++);
            } else {
                duplicates += order == 0 ? 1 : 0;
                i += order == 0 ? 1 : 0;
                out.add(ex, j++);
            }
        }
        var merge = new DayMerge<>(DaySlice.whole(out), oldPositions, newPositions, fresh);
        merge.duplicate = duplicates;
        merge.classify(counted);
        return merge;
    }

    /**
     * An incoming row is new if it is the first of a key that was not stored before.
     *
     * @param counted stored rows that make an incoming row of the same key another statement
     */
    private void classify(boolean[] counted) {
        T table = merged.table();
        for (int group = 0; group < table.size(); ) {
            int end = group;
            boolean known = false;
            boolean stated = false;
            do {
                known |= !fresh[end];
                stated |= counted[end];
                end++;
            } while (end < table.size() && table.compareKeys(group, table, end) == 0);
            for (int row = group; row < end; row++) {
                if (fresh[row]) {
                    fresh[row] = !known;
                    onlyNewKeys &= !known;
                    count(!stated);
                    known = true;
                    stated = true;
                }
            }
            group = end;
        }
    }

    private void count(boolean isNewKey) {
        if (isNewKey) {
            stored++;
        } else {
            superseded++;
        }
    }

    /** The day after the union. */
    public DaySlice<T> merged() {
        return merged;
    }

    @Override
    public int size() {
        return merged.size();
    }

    /** Whether some rows of the merged day hold an observation that was not stored before. */
    public boolean addsTo(DaySlice<T> rows) {
        return oldBefore(rows.to()) - oldBefore(rows.from()) < rows.size();
    }

    private int oldBefore(int row) {
        int at = Arrays.binarySearch(oldPositions, row - merged.from());
        return at < 0 ? -at - 1 : at;
    }

    @Override
    public int[] oldPositions() {
        return oldPositions;
    }

    @Override
    public int[] newPositions() {
        return newPositions;
    }

    /** Whether a row of the merged day is the first of a key that was not stored before. */
    public boolean isNewKey(int row) {
        return fresh[row - merged.from()];
    }

    /** Whether every added observation has a new key, and is not another payload for the key of a stored one. */
    public boolean hasOnlyNewKeys() {
        return onlyNewKeys;
    }

    @Override
    public int stored() {
        return stored;
    }

    @Override
    public int duplicate() {
        return duplicate;
    }

    @Override
    public int superseded() {
        return superseded;
    }
}
