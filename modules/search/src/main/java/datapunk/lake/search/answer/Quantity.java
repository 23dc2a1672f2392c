package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.subject.HealthSeries;

/**
 * How the amounts of a question are combined and written.
 *
 * @param isMean whether several amounts are averaged, because their sum has no meaning
 */
record Quantity(Measure measure, String unit, boolean isMean, boolean hasDecimals) {
    static final Quantity COUNT = new Quantity(Measure.COUNT, Measure.COUNT.unit(), false, false);

    static Quantity of(HistoryQuery query) {
        Measure measure = query.measure().orElse(Measure.COUNT);
        if (measure == Measure.VALUE && query.subject() == Subject.HEALTH) {
            HealthSeries series = HealthSeries.of(query);
            String unit = series.findUnit();
            return new Quantity(
                    measure, unit, !series.isTotal(), !series.isTotal() || unit.equals(Measure.ENERGY.unit()));
        }
        boolean isMean = measure == Measure.HEART_RATE;
        return new Quantity(
                measure, measure.unit(), isMean, isMean || measure == Measure.ENERGY || measure == Measure.AMOUNT);
    }

    /** Rounds an amount as an answer shows it. Amounts that look the same are tied. */
    Number round(double amount) {
        if (hasDecimals) {
            return roundToHundredths(amount);
        }
        return Math.round(amount);
    }

    static double roundToHundredths(double amount) {
        return Math.round(100 * amount) / 100.0;
    }
}
