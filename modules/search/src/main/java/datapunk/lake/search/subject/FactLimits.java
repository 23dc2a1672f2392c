package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.Period;
import datapunk.lake.search.subject.Fact.Label;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Applies {@code min}, {@code max} and {@code hours} to the facts of any subject, and labels them with their hour.
 *
 * <p>The minimum and maximum test the whole record. A sum or average of time or distance is cut to the hours, and
 * everything else goes by the record's start. With the hours {@code 09:00-11:00}, a ride of 30 km from 08:00 to 10:00
 * adds one hour and 15 km to a total, but is not counted as a ride.
 */
final class FactLimits {
    private static final List<Map<Grouping, List<Label>>> HOUR_LABELS = IntStream.range(0, 24)
            .mapToObj(hour -> Map.of(Grouping.HOUR, Label.of((hour < 10 ? "0" : "") + hour)))
            .toList();

    private final HistoryQuery query;
    private final TimelineOutline timeline;
    private final Period bounds;
    private final Optional<HourWindow> hours;
    private final boolean isByHour;
    private final boolean cutsToHours;

    /** Whether whole records are listed if any part of them is within the hours. */
    private final boolean goesByOverlap;

    private boolean hasTested;
    private int untested;

    /** The bounds are the exact time of the question's days. */
    FactLimits(HistoryQuery query, TimelineOutline timeline, Period bounds) {
        this.query = query;
        this.timeline = timeline;
        this.bounds = bounds;
        hours = query.limits().hours().map(HourWindow::parse);
        isByHour = query.by().equals(Optional.of(Grouping.HOUR));
        goesByOverlap = query.operation() == Operation.AT || SubjectRules.isAgenda(query);
        boolean isSum = SubjectRules.isSplitByDay(query) || query.operation() == Operation.AVERAGE;
        cutsToHours = switch (query.measure().orElse(Measure.COUNT)) {
            case DURATION, DISTANCE -> isSum;
            // A day at work in the evening is one on which the user was still there.
            case DAYS -> isSum && (query.subject() == Subject.VISITS || query.subject() == Subject.DAYS);
            default -> goesByOverlap;
        };
    }

    /** Whether an amount is within the minimum and maximum. */
    static boolean isWithin(HistoryLimits limits, double amount) {
        return amount >= limits.min().map(Number::doubleValue).orElse(amount)
                && amount <= limits.max().map(Number::doubleValue).orElse(amount);
    }

    /** Returns what counts of a part of a record. The part may be the record itself. */
    Optional<Fact> apply(Fact record, Fact part) {
        boolean usesClock = hours.isPresent() || isByHour;
        Optional<Measure> bounded = query.limits().bounded();
        if (!usesClock && bounded.isEmpty()) {
            return Optional.of(part);
        }
        if ((usesClock && (!record.isDated() || record.lacksTime()))
                || (bounded.isPresent() && Double.isNaN(record.measure(bounded.get())))) {
            untested++;
            return Optional.empty();
        }
        hasTested = true;
        if (bounded.isPresent() && !isWithin(query.limits(), record.measure(bounded.get()))) {
            return Optional.empty();
        }
        return usesClock ? applyClock(record, part) : Optional.of(part);
    }

    private Optional<Fact> applyClock(Fact record, Fact part) {
        LocalTime start = LocalTime.ofInstant(Instant.ofEpochMilli(record.start()), findZone(record));
        boolean beginsEarlier = record.day().isBefore(query.from().orElse(record.day()));
        Fact labelled = isByHour ? part.withLabels(HOUR_LABELS.get(start.getHour())) : part;
        if (hours.isPresent() && cutsToHours && record.end() > record.start()) {
            return cut(labelled, hours.get());
        }
        return beginsEarlier || (hours.isPresent() && !hours.get().contains(start))
                ? Optional.empty()
                : Optional.of(labelled);
    }

    private Optional<Fact> cut(Fact part, HourWindow window) {
        long overlap = goesByOverlap
                ? window.measureOverlap(
                        Math.max(part.start(), bounds.from()), Math.min(part.end(), bounds.to()), findZone(part))
                : window.measureOverlap(part.start(), part.end(), findZone(part));
        if (overlap == 0) {
            return Optional.empty();
        }
        if (goesByOverlap) {
            return Optional.of(part);
        }
        double share = overlap / (double) (part.end() - part.start());
        Map<Measure, Double> amounts = new HashMap<>(part.amounts());
        amounts.computeIfPresent(Measure.DURATION, (_, seconds) -> seconds * share);
        amounts.computeIfPresent(Measure.DISTANCE, (_, metres) -> metres * share);
        return Optional.of(part.withAmounts(amounts));
    }

    /** The site of a move may be its destination, but its clock is that of its origin. */
    private ZoneId findZone(Fact fact) {
        return timeline.findZone(
                fact.start(), query.subject() == Subject.MOVES ? timeline.locate(fact.start()) : fact.site());
    }

    /** Counts the records that were left out because they lack the bounded measure or a time of day. */
    int countUntested() {
        return untested;
    }

    /** Whether there were records, but the limits could be applied to none. */
    boolean lacksValues() {
        return untested > 0 && !hasTested;
    }
}
