package datapunk.lake.store.block;

import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;

/**
 * The rows of one UTC day in a normalised table: a sorted set of observations.
 *
 * @param table table that contains the rows
 * @param from first row
 * @param to row after the last
 */
public record DaySlice<T extends DayTable<T>>(T table, int from, int to) {

    /** Milliseconds of an hour. */
    public static final int HOUR = 3_600_000;

    private static final int CHARACTERS_PER_POINT = 100;

    /** A whole table whose rows are all of one day. */
    public static <T extends DayTable<T>> DaySlice<T> whole(T table) {
        return new DaySlice<>(table, 0, table.size());
    }

    /** Number of observations. */
    public int size() {
        return to - from;
    }

    /** The memory that the observations need, in units of one point without attributes. */
    public long weight() {
        long weight = 0;
        for (int row = from; row < to; row++) {
            weight += weight(row);
        }
        return weight;
    }

    int weight(int row) {
        String text = table instanceof FixTable fixes ? fixes.attributes(row) : null;
        return text == null ? 1 : 1 + text.codePointCount(0, text.length()) / CHARACTERS_PER_POINT;
    }

    /** The observations of one UTC hour; there may be none. */
    public DaySlice<T> hour(int hour) {
        return new DaySlice<>(table, firstFrom(hour * HOUR), firstFrom((hour + 1) * HOUR));
    }

    private int firstFrom(int millis) {
        int[] times = table.ints(0);
        int low = from;
        for (int high = to; low < high; ) {
            int middle = (low + high) >>> 1;
            if (times[middle] < millis) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Appends the observations to another table. */
    public void appendTo(T other) {
        for (int row = from; row < to; row++) {
            other.add(table, row);
        }
    }

    /** A copy with only the observations at some positions, which count from the first one. */
    public DaySlice<T> only(SupportBitmap positions) {
        T some = table.empty(positions.count());
        for (int i = 0; i < size(); i++) {
            if (positions.contains(i)) {
                some.add(table, from + i);
            }
        }
        return whole(some);
    }

    /** UTC day, days since the epoch, or {@link DayTable#TIMELESS}. */
    public int day() {
        return table.day(from);
    }

    /** Whether the row has the same key as the row before it, with another payload. */
    public boolean repeatsKey(int row) {
        return row > from && table.compareKeys(row - 1, table, row) == 0;
    }

    /** Number of distinct natural keys. */
    public int countKeys() {
        int keys = 0;
        for (int i = from; i < to; i++) {
            if (!repeatsKey(i)) {
                keys++;
            }
        }
        return keys;
    }
}
