package datapunk.lake.store.query.vitals;

import java.util.Map;

/** A running mean with the lowest and highest value. */
final class Mean {
    private long count;
    private double sum;
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;

    void add(long n, double total, double lowest, double highest) {
        count += n;
        sum += total;
        min = Math.min(min, lowest);
        max = Math.max(max, highest);
    }

    void add(DayValue one) {
        add(1, one.value(), one.min(), one.max());
    }

    double sum() {
        return sum;
    }

    DayValue value() {
        return new DayValue(sum / count, min, max, false, Map.of());
    }
}
