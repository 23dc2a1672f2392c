package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.KindGroup;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects days by their number of records or their total, for "days with more than 20 photos", "days with over 10 km on
 * foot" and "days without a workout".
 *
 * <p>An inner scan adds up the matching records of each day. Every day whose sum is wanted then becomes one fact. If zero
 * is wanted, so do the days of the {@link DayCoverage} that have no record.
 */
final class DailyCounts {
    /** Sums are rounded, so that amounts of money that add up to a limit do not miss it. */
    private static final double PRECISION = 1e6;

    private final FactScan scan;
    private final HistoryLimits limits;

    /** A record of several days is counted on the first, but none of its days is without it. */
    private final Measure added;

    private final Map<LocalDate, DaySum> days = new HashMap<>();

    /** One record stands for its day as evidence. The sum is NaN as long as no record has the measure. */
    private record DaySum(Fact example, double sum) {
        DaySum plus(DaySum other) {
            return Double.isNaN(sum) ? other : new DaySum(example, sum + (Double.isNaN(other.sum) ? 0 : other.sum));
        }
    }

    DailyCounts(FactScan scan) {
        this.scan = scan;
        limits = scan.query.limits();
        added = limits.without() ? Measure.DAYS : limits.bounded().orElseThrow();
    }

    /** Passes the selected days to the scan, and returns whether the period has data. */
    boolean run() throws IOException {
        boolean hasData = scan.runInner(describeRecords(), this::add);
        if (!days.isEmpty() && days.values().stream().allMatch(day -> Double.isNaN(day.sum()))) {
            return false;
        }
        if (!limits.without()) {
            days.values().stream()
                    .filter(day -> FactLimits.isWithin(limits, Math.rint(day.sum() * PRECISION) / PRECISION))
                    .forEach(day -> scan.accept(day.example().withAmounts(Map.of(added, day.sum()))));
            if (!FactLimits.isWithin(limits, 0)) {
                return hasData;
            }
        }
        List<LocalDate> candidates = listCandidates();
        for (LocalDate day : candidates) {
            if (!days.containsKey(day)) {
                long start = scan.timeline.findStart(day);
                scan.accept(Fact.of(day, new Period(start, start), Site.UNKNOWN, "", Map.of(Measure.COUNT, 0.0)));
            }
        }
        return !candidates.isEmpty();
    }

    private HistoryQuery describeRecords() {
        HistoryLimits ofRecords = limits.without()
                ? new HistoryLimits(limits.hours(), limits.min(), limits.max(), limits.bounded(), false)
                : new HistoryLimits(limits.hours(), Optional.empty(), Optional.empty(), Optional.empty(), false);
        return scan.query
                .with(Operation.TOTAL, Optional.of(added), Optional.empty())
                .with(ofRecords);
    }

    private void add(Fact fact) {
        if (fact.isDated()) {
            days.merge(fact.day(), new DaySum(fact, fact.measure(added)), DaySum::plus);
            if (Double.isNaN(fact.measure(added))) {
                scan.noteMissingValue();
            }
        }
    }

    /** Lists the days that are known to be empty unless they have a record. */
    private List<LocalDate> listCandidates() throws IOException {
        DayCoverage coverage = DayCoverage.read(scan);
        // A day without data for steps is a day without steps, but not one that missed a number of them.
        boolean needsData = scan.rules.group() == KindGroup.PLACES || limits.hasBounds();
        return (needsData ? coverage.listKnownDays() : coverage.listDays())
                .stream().filter(day -> !isPlaceOfDays() || scan.isAtPlace(day)).toList();
    }

    /** The place chooses the days in "days without a run in Japan", but the records in "days without going to work". */
    private boolean isPlaceOfDays() {
        HistoryQuery query = scan.query;
        boolean isAboutPlace = query.subject() == Subject.MOVES
                ? query.conditions().direction().isPresent()
                : scan.rules.group() == KindGroup.PLACES;
        return query.conditions().hasPlace() && scan.place.isArea() && !isAboutPlace;
    }
}
