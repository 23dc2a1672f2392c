package datapunk.lake.search.subject;

import static datapunk.lake.bus.search.HistoryQuery.Measure.COUNT;
import static datapunk.lake.bus.search.HistoryQuery.Measure.DAYS;
import static datapunk.lake.bus.search.HistoryQuery.Measure.DISTANCE;
import static datapunk.lake.bus.search.HistoryQuery.Measure.DURATION;
import static datapunk.lake.bus.search.HistoryQuery.Measure.ELEVATION;
import static datapunk.lake.bus.search.HistoryQuery.Measure.ENERGY;
import static datapunk.lake.bus.search.HistoryQuery.Measure.HEART_RATE;
import static datapunk.lake.bus.search.HistoryQuery.Measure.NIGHTS;
import static datapunk.lake.bus.search.HistoryQuery.Measure.VALUE;
import static datapunk.lake.model.kind.KindGroup.HEALTH;
import static datapunk.lake.model.kind.KindGroup.PLACES;

import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.model.kind.KindGroup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What can be asked about a subject.
 *
 * @param group the data that the caller must be allowed to read
 * @param isDaily whether a day without a record is a gap
 * @param measures the first is the default of totals, averages and the largest
 * @param groupings other than those of time and location
 * @param conditions other than the place and the weekdays
 */
public record SubjectRules(
        KindGroup group,
        boolean isDaily,
        List<Measure> measures,
        Set<Grouping> groupings,
        Set<String> conditions,
        FactReader reader) {

    /** Offers the facts of a subject to a scan. */
    public interface FactReader {
        /** Offers them. */
        void read(FactScan scan) throws IOException;
    }

    /** Returns the rules of a subject. */
    public static SubjectRules of(Subject subject) {
        List<Measure> ofMotion = List.of(DISTANCE, COUNT, DURATION, DAYS);
        List<Measure> ofWorkouts = List.of(DISTANCE, COUNT, DURATION, DAYS, HEART_RATE, ENERGY, ELEVATION);
        return switch (subject) {
            case VISITS -> createDailyWithKinds(PLACES, VisitFacts::read, DURATION, COUNT, DAYS);
            case DAYS -> createDailyWithKinds(PLACES, VisitFacts::read, DAYS, NIGHTS);
            case COUNTRIES -> createDaily(PLACES, VisitFacts::read, DAYS, COUNT);
            case TRIPS ->
                new SubjectRules(
                        PLACES, true, List.of(NIGHTS, COUNT, DAYS), Set.of(), Set.of("title"), TripFacts::read);
            case MOVES ->
                new SubjectRules(
                        PLACES, true, ofMotion, Set.of(Grouping.MODE), Set.of("mode", "direction"), MoveFacts::read);
            case WORKOUTS ->
                new SubjectRules(
                        HEALTH,
                        false,
                        ofWorkouts,
                        Set.of(Grouping.SPORT),
                        Set.of("sport", "title"),
                        WorkoutFacts::read);
            case STEPS -> createDaily(HEALTH, DailyFacts::read, COUNT, DAYS);
            case SLEEP -> createDailyWithKinds(HEALTH, DailyFacts::read, DURATION, DAYS);
            case HEALTH -> createDailyWithKinds(HEALTH, DailyFacts::read, VALUE, DAYS);
            case HOMES ->
                new SubjectRules(PLACES, false, List.of(DAYS, COUNT, DURATION), Set.of(), Set.of(), HomeFacts::read);
            case SPENDING -> createMoney(KindGroup.MONEY, SpendingFacts::read, "title", "currency");
            case PURCHASES -> createMoney(KindGroup.BOOKINGS, PurchaseFacts::read, "title", "currency", "kind");
            default -> IndexedSubjects.describe(subject);
        };
    }

    /** Summarises the rules of all subjects. */
    public static AnswersApi.Subjects summariseAll() {
        return new AnswersApi.Subjects(
                Stream.of(Subject.values()).map(SubjectRules::summarise).toList());
    }

    private static AnswersApi.SubjectSummary summarise(Subject subject) {
        SubjectRules rules = of(subject);
        return new AnswersApi.SubjectSummary(
                subject,
                IndexedSubjects.contains(subject)
                        ? IndexedSubjects.listGroups(subject, Channel.WRITTEN)
                        : subject == Subject.PURCHASES ? PurchaseFacts.GROUPS : Set.of(rules.group),
                rules.measures,
                rules.conditions.stream().sorted().toList(),
                rules.groupings.stream().sorted().toList(),
                rules.hasFuture());
    }

    /** Whether its records may lie in the future. */
    public boolean hasFuture() {
        return group == KindGroup.APPOINTMENTS || group == KindGroup.CONTACTS || group == KindGroup.BOOKINGS;
    }

    private static SubjectRules createMoney(KindGroup group, FactReader reader, String... conditions) {
        return new SubjectRules(
                group, false, List.of(Measure.AMOUNT, COUNT, DAYS), Set.of(Grouping.TITLE), Set.of(conditions), reader);
    }

    private static SubjectRules createDaily(KindGroup group, FactReader reader, Measure... measures) {
        return new SubjectRules(group, true, List.of(measures), Set.of(), Set.of(), reader);
    }

    private static SubjectRules createDailyWithKinds(KindGroup group, FactReader reader, Measure... measures) {
        return new SubjectRules(group, true, List.of(measures), Set.of(), Set.of("kind"), reader);
    }

    /** Whether a question is limited to a kind of place, such as museums. */
    public static boolean hasKindOfPlace(HistoryQuery query) {
        return (query.subject() == Subject.VISITS || query.subject() == Subject.DAYS)
                && !query.conditions().kind().isEmpty();
    }

    /** Whether a question lists the appointments or birthdays of a period, which is done in the order of time. */
    public static boolean isAgenda(HistoryQuery query) {
        return query.operation() == Operation.LIST
                && query.measure().isEmpty()
                && query.from().isPresent()
                && query.to().isPresent()
                && of(query.subject()).hasFuture();
    }

    /** Whether a question filters or groups by where the user was. */
    public static boolean needsLocation(HistoryQuery query) {
        return query.conditions().hasPlace()
                || query.by().filter(Grouping::isLocation).isPresent();
    }

    /** Whether each day is one record, whose amount is the day's total or mean. */
    public static boolean hasOneRecordPerDay(Subject subject) {
        return subject == Subject.STEPS || subject == Subject.SLEEP || subject == Subject.HEALTH;
    }

    /** Whether the records of a subject have days, but no times of their own. */
    public static boolean isKnownByDay(Subject subject) {
        return hasOneRecordPerDay(subject) || subject == Subject.TRIPS || subject == Subject.HOMES;
    }

    /** Whether a question filters or groups by the time of day. */
    public static boolean usesClock(HistoryQuery query) {
        return query.limits().hours().isPresent() || query.by().equals(Optional.of(Grouping.HOUR));
    }

    /** Whether a question counts the days whose total is within limits, such as those with over 10 km on foot. */
    public static boolean limitsDailyTotal(HistoryQuery query) {
        return query.operation() == Operation.COUNT
                && query.by().equals(Optional.of(Grouping.DAY))
                && query.measure().equals(Optional.of(DAYS))
                && !hasOneRecordPerDay(query.subject())
                && query.limits()
                        .bounded()
                        .map(Set.of(DISTANCE, DURATION, ENERGY, ELEVATION, Measure.AMOUNT)::contains)
                        .orElse(false);
    }

    /** Whether a question is about the days that have no record, or a certain number or total of them. */
    public static boolean selectsDaysByCount(HistoryQuery query) {
        return query.limits().without()
                || limitsDailyTotal(query)
                || (query.limits().bounded().equals(Optional.of(COUNT)) && !hasOneRecordPerDay(query.subject()));
    }

    /** Whether amounts are added up by day, so that a record of several days counts on each with a part. */
    public static boolean isSplitByDay(HistoryQuery query) {
        boolean isSum =
                query.by().isPresent() || query.operation() == Operation.COUNT || query.operation() == Operation.TOTAL;
        return isSum && query.measure().orElse(COUNT) != COUNT;
    }
}
