package datapunk.lake.store.rollup;

import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Steps, ways and energy that a phone and a watch counted at the same time count once: as the device says that counted
 * most on that day. Others fill the minutes in which it counted nothing.
 */
public final class CountedOnce {
    private static final int MINUTE = 60_000;

    private CountedOnce() {}

    /** The share of each measurement of a day that counts, 0 to 1. */
    static double[] shares(DaySlice<MeasurementTable> day) {
        double[] shares = sharesByDevice(day);
        for (int row = day.to() - 2; row >= day.from(); row--) {
            int at = row - day.from();
            // Equal counts of several devices are one measurement, of which only the first row is read.
            if (day.repeatsKey(row + 1)) {
                shares[at] = Math.max(shares[at], shares[at + 1]);
            }
        }
        return shares;
    }

    private static double[] sharesByDevice(DaySlice<MeasurementTable> day) {
        MeasurementTable table = day.table();
        Map<Long, Double> totals = new HashMap<>();
        for (int row = day.from(); row < day.to(); row++) {
            totals.merge(table.devices()[row], table.value(row), Double::sum);
        }
        double[] shares = new double[day.size()];
        if (totals.size() < 2) {
            Arrays.fill(shares, 1);
            return shares;
        }
        var counted = new BitSet();
        totals.entrySet().stream()
                .sorted(Map.Entry.<Long, Double>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .forEach(device -> {
                    var own = new BitSet();
                    for (int row = day.from(); row < day.to(); row++) {
                        if (table.devices()[row] == device) {
                            int first = table.ints(0)[row] / MINUTE;
                            int end = endMinute(table, row, first);
                            shares[row - day.from()] =
                                    1 - counted.get(first, end).cardinality() / (double) (end - first);
                            own.set(first, end);
                        }
                    }
                    counted.or(own);
                });
        return shares;
    }

    private static int endMinute(MeasurementTable table, int row, int first) {
        int interval = table.interval(row);
        long end = interval == DayTable.NONE ? 0 : (long) table.ints(0)[row] + interval;
        return (int) Math.max(first + 1L, Math.ceilDiv(end, MINUTE));
    }

    /** One day of several sources, summed up by the same steps, as one. */
    public static Rollup merge(List<Rollup> sources) {
        List<Rollup> ordered = sources.stream()
                .sorted(Comparator.comparingDouble(
                        (Rollup source) -> -Arrays.stream(source.sum()).sum()))
                .toList();
        Rollup once = ordered.getFirst();
        for (Rollup other : ordered.subList(1, ordered.size())) {
            once = once.filledWith(other);
        }
        return once;
    }
}
