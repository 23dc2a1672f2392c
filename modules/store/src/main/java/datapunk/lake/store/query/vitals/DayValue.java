package datapunk.lake.store.query.vitals;

import java.util.Map;

/**
 * One kind's value on one day: a total, or a mean with the lowest and highest measurement.
 *
 * @param isInBed whether a sleep value includes time in bed for which no sleep was recorded
 * @param phases the seconds of each sleep phase
 */
record DayValue(double value, double min, double max, boolean isInBed, Map<Nights.State, Double> phases) {
    static DayValue of(double value) {
        return new DayValue(value, value, value, false, Map.of());
    }
}
