package datapunk.lake.store.query.vitals;

/**
 * One kind's value on one day: a total, or a mean with the lowest and highest measurement.
 *
 * @param isInBed whether a sleep value includes time in bed for which no sleep was recorded
 */
record DayValue(double value, double min, double max, boolean isInBed) {
    static DayValue of(double value) {
        return new DayValue(value, value, value, false);
    }
}
