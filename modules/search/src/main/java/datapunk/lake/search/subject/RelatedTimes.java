package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.model.kind.KindGroup;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The days and times to which the anchors limit a question.
 *
 * <p>Every relation gives a set of local days. {@code during} also gives a set of times, and {@code before} and {@code
 * after} give a limit on the anchor's own day. After a trip that ends on 9 May at 18:00, the days are those from 9 May
 * on, and a record of 9 May must start at 18:00 or later. A subject that is known only by the day begins on 10 May.
 *
 * <p>A record goes by its start. Only a visit counts during an anchor if the two overlap, and with that part of its
 * duration, since one is usually somewhere before an appointment or a call begins.
 */
public final class RelatedTimes {
    private static final long FIRST_DAY = LocalDate.MIN.toEpochDay();
    private static final long LAST_DAY = LocalDate.MAX.toEpochDay();

    private final HistoryQuery query;
    private final HistoryRelation relation;
    private final boolean isByDay;
    private final RangeSet days = new RangeSet();
    private final RangeSet times = new RangeSet();

    /** The days of the anchors that are long enough to have the records of which only the day is known. */
    private final RangeSet coveredDays = new RangeSet();

    /** On each of these days, the start of the first anchor or the end of the last one. */
    private final Map<LocalDate, Long> limits = new HashMap<>();

    /** Days since the epoch. The last is included. */
    private record DayRange(long first, long last) {}

    /** No times yet, for a question with a relation. */
    public RelatedTimes(HistoryQuery query) {
        this.query = query;
        relation = query.relation().orElseThrow();
        isByDay = SubjectRules.isKnownByDay(query.subject());
    }

    /** Whether an anchor leaves any day of the question's own period. */
    public boolean reaches(Anchor anchor) {
        DayRange range = findDays(anchor);
        return range.first() <= range.last();
    }

    /** Adds the times of an anchor that {@link #reaches} the question. */
    public void add(Anchor anchor) {
        DayRange range = findDays(anchor);
        days.add(range.first(), range.last() + 1);
        if (anchor.coversDays()) {
            coveredDays.add(range.first(), range.last() + 1);
        }
        if (isByDay || !relation.days().orElse(HistoryRelation.OWN_DAY).equals(HistoryRelation.OWN_DAY)) {
            return;
        }
        switch (relation.kind()) {
            case DURING -> times.add(anchor.time().from(), anchor.time().to());
            case BEFORE -> limits.merge(anchor.firstDay(), anchor.time().from(), Math::min);
            case AFTER -> limits.merge(anchor.lastDay(), anchor.time().to(), Math::max);
            case SAME_DAY, SINCE -> {}
        }
    }

    /** Sleep counts on the day of its end, so the sleep of an anchor's first day comes before it. */
    private DayRange findDays(Anchor anchor) {
        long first = anchor.firstDay().toEpochDay();
        long last = anchor.lastDay().toEpochDay();
        boolean isSleep = query.subject() == Subject.SLEEP;
        Optional<DayRange> counted = relation.days().map(text -> parseDays(text, last - first + 1));
        DayRange range = switch (relation.kind()) {
            case DURING -> new DayRange(isSleep && last > first ? first + 1 : first, last);
            case SAME_DAY ->
                counted.map(some -> new DayRange(first + some.first() - 1, Math.min(last, first + some.last() - 1)))
                        .orElse(new DayRange(first, countsOnEachDay() ? last : first));
            case BEFORE ->
                counted.map(some -> new DayRange(first - some.last(), first - some.first()))
                        .orElse(new DayRange(FIRST_DAY, isByDay && !isSleep ? first - 1 : first));
            case AFTER ->
                counted.map(some -> new DayRange(last + some.first(), last + some.last()))
                        .orElse(new DayRange(isByDay ? last + 1 : last, LAST_DAY));
            case SINCE -> new DayRange(first, LAST_DAY);
        };
        return new DayRange(
                Math.max(range.first(), query.from().orElse(LocalDate.MIN).toEpochDay()),
                Math.min(range.last(), query.to().orElse(LocalDate.MAX).toEpochDay()));
    }

    /** A run or call across midnight counts on the day of its start, as it does in a count of days. */
    private boolean countsOnEachDay() {
        KindGroup group = SubjectRules.of(relation.related().subject()).group();
        return group == KindGroup.PLACES || group == KindGroup.APPOINTMENTS;
    }

    private static DayRange parseDays(String text, long length) {
        if (text.equals(HistoryRelation.LAST_DAY)) {
            return new DayRange(length, length);
        }
        String[] ends = text.split("-", 2);
        return new DayRange(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    /** Returns the question with the period from the first to the last of its days, once an anchor has been added. */
    public HistoryQuery narrowQuery() {
        return query.withPeriod(
                Optional.of(LocalDate.ofEpochDay(days.findFirst())).filter(LocalDate.MIN::isBefore),
                Optional.of(LocalDate.ofEpochDay(days.findLast())).filter(LocalDate.MAX::isAfter));
    }

    boolean includes(LocalDate day) {
        return days.contains(day.toEpochDay());
    }

    /** Returns what counts of a fact. A home is limited by the narrowed period alone. */
    Optional<Fact> apply(Fact fact) {
        boolean isDuring = relation.kind() == Kind.DURING && !isByDay;
        boolean isVisit = query.subject() == Subject.VISITS
                || query.subject() == Subject.DAYS
                || query.subject() == Subject.COUNTRIES;
        if (isDuring && isVisit && fact.end() > fact.start()) {
            return cut(fact);
        }
        // A trip has the bookings of its days, since their stated times are often wrong.
        if (isDuring
                && (fact.lacksTime()
                        || (query.subject() == Subject.PURCHASES
                                && relation.related().subject() == Subject.TRIPS))) {
            return Optional.of(fact).filter(_ -> coveredDays.contains(fact.day().toEpochDay()));
        }
        boolean isWanted = query.subject() == Subject.HOMES
                || (fact.isDated() && (isDuring ? times.contains(fact.start()) : isOnWantedSide(fact)));
        return isWanted ? Optional.of(fact) : Optional.empty();
    }

    private boolean isOnWantedSide(Fact fact) {
        Long limit = limits.get(fact.day());
        return includes(fact.day()) && (limit == null || (fact.start() < limit) == (relation.kind() == Kind.BEFORE));
    }

    private Optional<Fact> cut(Fact visit) {
        double share = times.measureOverlap(visit.start(), visit.end()) / (double) (visit.end() - visit.start());
        Map<Measure, Double> amounts = new HashMap<>(visit.amounts());
        amounts.computeIfPresent(Measure.DURATION, (_, seconds) -> seconds * share);
        return share == 0 ? Optional.empty() : Optional.of(visit.withAmounts(amounts));
    }
}
