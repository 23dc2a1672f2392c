package datapunk.lake.search.subject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Values by their distinct start times. Unlike a tree, it costs nothing to build from values that are in order. */
final class TimeIndex<T> {

    private final List<T> values = new ArrayList<>();
    private long[] starts = new long[64];

    /** Most searches are for a time close to the previous one, so its result is tried first. */
    private int lastFound;

    /** Adds a value that starts no earlier than the last one, which it replaces if they start together. */
    void add(long start, T value) {
        if (!values.isEmpty() && starts[values.size() - 1] == start) {
            values.removeLast();
        } else if (values.size() == starts.length) {
            starts = Arrays.copyOf(starts, 2 * starts.length);
        }
        starts[values.size()] = start;
        values.add(value);
    }

    List<T> values() {
        return values;
    }

    /** Finds the last value that starts at a time or before it. */
    @Nullable
    T findUntil(long time) {
        int count = time == Long.MAX_VALUE ? values.size() : countBefore(time + 1);
        return count == 0 ? null : values.get(count - 1);
    }

    /** Finds the first value that starts at a time or after it. */
    @Nullable
    T findFrom(long time) {
        int index = countBefore(time);
        return index == values.size() ? null : values.get(index);
    }

    /** Lists the values that start at one time or later, and before another. */
    List<T> listBetween(long from, long to) {
        return values.subList(countBefore(from), countBefore(Math.max(from, to)));
    }

    private int countBefore(long time) {
        int count = lastFound;
        if ((count > 0 && starts[count - 1] >= time) || (count < values.size() && starts[count] < time)) {
            int found = Arrays.binarySearch(starts, 0, values.size(), time);
            count = found >= 0 ? found : -found - 1;
            lastFound = count;
        }
        return count;
    }
}
