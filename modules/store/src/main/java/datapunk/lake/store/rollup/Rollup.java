package datapunk.lake.store.rollup;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A UTC day of measurements, summed up by equal steps. A measurement counts where it begins, and once if several payloads
 * state it.
 *
 * @param minutes length of a step; 1440 is a multiple of it
 * @param at number of each step of the day in which anything was measured, ascending
 * @param n number of measurements of each of them
 */
public record Rollup(int minutes, short[] at, int[] n, double[] sum, double[] min, double[] max) {
    /** A day with more measurements is summed up in pieces, which do not see each other's overlapping counters. */
    public static final int MEASUREMENTS_AT_ONCE = 200_000;

    private static final int MINUTE = 60_000;

    /** Sums up a day of measurements of a kind. What several devices {@linkplain CountedOnce counted} counts once. */
    public static Rollup of(DaySlice<MeasurementTable> day, ObservationKind kind, int minutes) {
        double[] shares = kind.isCounter() ? CountedOnce.shares(day) : new double[0];
        int most = Math.min(day.size(), 24 * 60 / minutes);
        var rollup = new Rollup(
                minutes, new short[most], new int[most], new double[most], new double[most], new double[most]);
        int[] times = day.table().ints(0);
        int size = 0;
        for (int row = day.from(); row < day.to(); row++) {
            double share = shares.length == 0 ? 1 : shares[row - day.from()];
            if (day.repeatsKey(row) || share == 0) {
                continue;
            }
            short step = (short) (times[row] / (minutes * MINUTE));
            if (size == 0 || rollup.at[size - 1] != step) {
                rollup.at[size] = step;
                rollup.min[size] = Double.POSITIVE_INFINITY;
                rollup.max[size] = Double.NEGATIVE_INFINITY;
                size++;
            }
            rollup.add(size - 1, share * day.table().value(row));
        }
        return rollup.first(size);
    }

    private void add(int index, double value) {
        n[index]++;
        sum[index] += value;
        min[index] = Math.min(min[index], value);
        max[index] = Math.max(max[index], value);
    }

    /** This one, continued by that of later measurements of the same day. */
    public Rollup followedBy(Rollup later) {
        Rollup both = filledWith(later);
        int last = size() - 1;
        if (last >= 0 && later.size() > 0 && at[last] == later.at[0]) {
            both.n[last] += later.n[0];
            both.sum[last] += later.sum[0];
            both.min[last] = Math.min(min[last], later.min[0]);
            both.max[last] = Math.max(max[last], later.max[0]);
        }
        return both;
    }

    /** This one, with the steps of another one in which nothing was measured here. */
    Rollup filledWith(Rollup other) {
        int size = size() + other.size();
        var filled = new Rollup(
                minutes, new short[size], new int[size], new double[size], new double[size], new double[size]);
        int count = 0;
        for (int i = 0, j = 0; i < size() || j < other.size(); count++) {
            boolean own = j == other.size() || i < size() && at[i] <= other.at[j];
            j += own && j < other.size() && at[i] == other.at[j] ? 1 : 0;
            filled.copy(count, own ? this : other, own ? i++ : j++);
        }
        return filled.first(count);
    }

    /** This one without the steps at these indexes. */
    public Rollup omit(BitSet indexes) {
        int size = size() - indexes.cardinality();
        var rest = new Rollup(
                minutes, new short[size], new int[size], new double[size], new double[size], new double[size]);
        for (int to = 0, from = indexes.nextClearBit(0); to < size; to++, from = indexes.nextClearBit(from + 1)) {
            rest.copy(to, this, from);
        }
        return rest;
    }

    private void copy(int to, Rollup from, int index) {
        at[to] = from.at[index];
        n[to] = from.n[index];
        sum[to] = from.sum[index];
        min[to] = from.min[index];
        max[to] = from.max[index];
    }

    private Rollup first(int size) {
        return size == at.length
                ? this
                : new Rollup(
                        minutes,
                        Arrays.copyOf(at, size),
                        Arrays.copyOf(n, size),
                        Arrays.copyOf(sum, size),
                        Arrays.copyOf(min, size),
                        Arrays.copyOf(max, size));
    }

    /** Number of steps in which anything was measured. */
    public int size() {
        return at.length;
    }
}
