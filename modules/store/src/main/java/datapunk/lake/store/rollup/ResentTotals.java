package datapunk.lake.store.rollup;

import datapunk.lake.model.Feed;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses one of the counts that a device has reported for the same interval: the latest if that is known, and otherwise
 * the largest.
 *
 * @param lowered the latest counts of the feed that are not the largest
 */
public record ResentTotals(String feed, Set<Total> lowered) {
    /** A count. Start and length are milliseconds, and an instant has the length 0. */
    public record Total(long start, int length, long device, double value) {
        static Total of(MeasurementTable table, int row) {
            return new Total(table.time(row), Math.max(0, table.interval(row)), table.devices()[row], table.value(row));
        }
    }

    /** Returns the rows of a counter that count. */
    public DaySlice<MeasurementTable> choose(DaySlice<MeasurementTable> day) {
        // A FIT file has one count for each activity within an interval, such as walking and running.
        if (feed.equals("fit")) {
            return day;
        }
        MeasurementTable table = day.table();
        var replaced = new BitSet();
        for (int from = day.from(), to = from; from < day.to(); from = to) {
            while (to < day.to() && table.time(to) == table.time(from)) {
                to++;
            }
            if (to - from > 1) {
                markReplaced(table, from, to, replaced);
            }
        }
        if (replaced.isEmpty()) {
            return day;
        }
        var counted = new MeasurementTable(day.size());
        IntStream.range(day.from(), day.to()).filter(row -> !replaced.get(row)).forEach(row -> counted.add(table, row));
        return DaySlice.whole(counted);
    }

    /** Compares rows with the same start, which are ordered by length and then by value. */
    private void markReplaced(MeasurementTable table, int from, int to, BitSet replaced) {
        // An app that pushes also sends running totals, such as the steps since midnight.
        boolean isPushed = Feed.isLive(feed) || feed.equals("owntracks");
        Map<Long, Integer> chosen = new HashMap<>();
        for (int row = from; row < to; row++) {
            Total total = Total.of(table, row);
            Integer rival = chosen.put(total.device(), row);
            if (rival == null) {
                continue;
            }
            Total other = Total.of(table, rival);
            boolean isSameInterval = other.length() == total.length();
            if (isSameInterval && lowered.contains(other)) {
                replaced.set(row);
                chosen.put(total.device(), rival);
            } else if (isPushed || (isSameInterval && total.length() > 0)) {
                replaced.set(rival);
            }
        }
    }
}
