package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.subject.HealthSeries;
import datapunk.lake.search.subject.SubjectRules;
import java.util.List;
import java.util.Optional;

/** Fills in what a structured question leaves open. */
final class QueryDefaults {
    private QueryDefaults() {}

    static HistoryQuery fillIn(HistoryQuery given) {
        return new HistoryQuery(
                given.operation(),
                given.subject(),
                given.measure().or(() -> chooseMeasure(given)),
                chooseGrouping(given),
                given.from(),
                given.operation() == Operation.AT && given.relation().isEmpty()
                        ? given.to().or(given::from)
                        : given.to(),
                given.time(),
                given.conditions(),
                chooseLimits(given),
                given.relation(),
                given.sides());
    }

    /** The average of daily records is already that of a day. */
    private static Optional<Grouping> chooseGrouping(HistoryQuery query) {
        if (query.subject() == Subject.COUNTRIES && query.by().isEmpty()) {
            return Optional.of(Grouping.COUNTRY);
        }
        boolean isDailyAverage = query.operation() == Operation.AVERAGE
                && query.by().equals(Optional.of(Grouping.DAY))
                && SubjectRules.hasOneRecordPerDay(query.subject())
                && !query.measure().equals(Optional.of(Measure.DAYS))
                && !SubjectRules.usesClock(query);
        return isDailyAverage ? Optional.empty() : query.by();
    }

    /** A minimum or maximum is that of the question's measure if a single record has it, or else of the subject's first. */
    private static HistoryLimits chooseLimits(HistoryQuery query) {
        HistoryLimits limits = query.limits();
        if (!limits.hasBounds() || limits.bounded().isPresent()) {
            return limits;
        }
        Measure bounded = query.measure()
                .filter(measure -> QueryValidator.hasSize(query.subject(), measure))
                .orElse(SubjectRules.of(query.subject()).measures().getFirst());
        return new HistoryLimits(limits.hours(), limits.min(), limits.max(), Optional.of(bounded), limits.without());
    }

    private static Optional<Measure> chooseMeasure(HistoryQuery query) {
        if (query.limits().without()) {
            return Optional.of(Measure.DAYS);
        }
        List<Measure> measures = SubjectRules.of(query.subject()).measures();
        Measure counted = measures.contains(Measure.COUNT) ? Measure.COUNT : measures.getFirst();
        // The usual bedtime is the hour in which most nights begin.
        boolean ranksDays = query.subject() == Subject.COUNTRIES
                || query.subject() == Subject.HOMES
                || (query.subject() == Subject.SLEEP && query.by().equals(Optional.of(Grouping.HOUR)));
        Measure ranked = ranksDays ? Measure.DAYS : query.subject().isMoney() ? Measure.AMOUNT : counted;
        return switch (query.operation()) {
            case AT, LIST, NEXT, COMPARE -> Optional.empty();
            case FIRST, LAST -> query.subject() == Subject.HEALTH ? Optional.of(Measure.VALUE) : Optional.empty();
            case COUNT -> Optional.of(countsDays(query) ? Measure.DAYS : counted);
            case RANK -> Optional.of(ranked);
            case SMALLEST ->
                Optional.of(query.by().orElse(Grouping.DAY) == Grouping.DAY ? measures.getFirst() : ranked);
            case TOTAL, AVERAGE, LARGEST -> Optional.of(measures.getFirst());
        };
    }

    /** A count of daily records is one of days, unless it can be one of all steps or floors. */
    private static boolean countsDays(HistoryQuery query) {
        return SubjectRules.hasOneRecordPerDay(query.subject())
                && query.by().isEmpty()
                && (query.limits().hasBounds()
                        || !HealthSeries.of(query).findUnit().equals(Measure.COUNT.unit()));
    }
}
