package datapunk.lake.search.answer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.search.receipt.PurchaseKind;
import datapunk.lake.search.subject.HealthSeries;
import datapunk.lake.search.subject.IndexedSubjects;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.subject.SubjectRules;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills in the defaults of a structured question, and refuses combinations that have no meaning. */
final class QueryValidator {
    private static final int MAX_DAYS_AT = 7;

    private static final Set<String> SHARED_CONDITIONS = Set.of("place", "place_id", "weekdays");
    private static final Set<String> COUNTED_UNITS = Set.of("count", "day", "night");
    private static final Set<Subject> WITHOUT_LIST =
            Set.of(Subject.DAYS, Subject.COUNTRIES, Subject.TRIPS, Subject.STEPS, Subject.SLEEP, Subject.HEALTH);

    private QueryValidator() {}

    /** Returns the complete question; fault {@code question-invalid}. */
    static HistoryQuery complete(HistoryQuery given) {
        if (given.operation() == Operation.COMPARE) {
            return SideComparison.complete(given);
        }
        require(given.sides().isEmpty(), "`sides` applies only to the operation `compare`.");
        HistoryQuery query = QueryDefaults.fillIn(given);
        checkPeriod(query, false);
        checkSubject(query);
        IndexedSubjects.checkConditions(query);
        checkMoney(query);
        LimitValidator.check(query);
        checkOperation(query);
        checkQuantity(query);
        return query.relation()
                .map(relation -> RelationValidator.complete(query, relation))
                .orElse(query);
    }

    /** Checks the period as it was given, or as the anchors have narrowed it. */
    static void checkPeriod(HistoryQuery query, boolean isNarrowed) {
        require(
                Stream.of(query.from(), query.to())
                        .flatMap(Optional::stream)
                        .allMatch(day -> day.getYear() >= 1800 && day.getYear() < 2200),
                "`from` and `to` must be in the years 1800 to 2199.");
        long days = ChronoUnit.DAYS.between(
                        query.from().orElse(LocalDate.MIN), query.to().orElse(LocalDate.MAX))
                + 1;
        require(days > 0, "`to` must not be before `from`.");
        boolean isAt = query.operation() == Operation.AT;
        // The anchors may shorten the period, which is then checked again.
        boolean isOpen = query.relation().isPresent() && !isNarrowed;
        require(
                !isAt || isOpen || days <= MAX_DAYS_AT,
                "`at` needs `from`, and covers at most " + MAX_DAYS_AT + " days.");
        query.time()
                .ifPresent(time -> require(
                        isAt && (isOpen || days == 1) && time.matches("([01]\\d|2[0-3]):[0-5]\\d"),
                        "`time` must be like 14:30, and needs the operation `at` and one day."));
    }

    private static void checkSubject(HistoryQuery query) {
        SubjectRules rules = SubjectRules.of(query.subject());
        String subject = RecordJson.toCode(query.subject());
        HistoryConditions conditions = query.conditions();
        for (String name : RecordJson.write(conditions).fieldNames()) {
            require(
                    SHARED_CONDITIONS.contains(name) || rules.conditions().contains(name),
                    "`" + name + "` does not apply to " + subject + ".");
        }
        query.measure()
                .ifPresent(measure -> require(
                        rules.measures().contains(measure),
                        "The measures of " + subject + " are: "
                                + rules.measures().stream()
                                        .map(RecordJson::toCode)
                                        .collect(Collectors.joining(", ")) + "."));
        query.by()
                .ifPresent(by -> require(
                        query.subject() == Subject.COUNTRIES
                                ? by == Grouping.COUNTRY
                                : by.isInterval()
                                        || by.isLocation()
                                        || by == Grouping.WEEKDAY
                                        || by == Grouping.HOUR
                                        || rules.groupings().contains(by),
                        "You cannot group " + subject + " by " + RecordJson.toCode(by) + "."));
        conditions
                .direction()
                .ifPresent(direction -> require(
                        (direction == Direction.TO || direction == Direction.FROM)
                                == (query.subject() == Subject.MOVES),
                        "The direction of moves is `to` or `from`, and that of contact is `sent` or `received`."));
        require(
                query.subject() != Subject.HOMES
                        || (conditions.weekdays().isEmpty()
                                && query.by().map(Grouping::isLocation).orElse(true)),
                "Homes take no weekdays, and are grouped only by place, town or country.");
        require(
                query.subject() != Subject.CONTACT
                        || !List.of(query.measure(), query.limits().bounded()).contains(Optional.of(Measure.DURATION))
                        || conditions.channel().equals(Optional.of(Channel.CALL)),
                "Only calls have a duration. Set `channel` to `call`.");
    }

    private static void checkMoney(HistoryQuery query) {
        String kind = query.conditions().kind();
        require(
                query.subject() != Subject.PURCHASES
                        || kind.isEmpty()
                        || PurchaseKind.parse(kind).isPresent(),
                "The kinds of purchases are: " + String.join(", ", HistoryQueryReader.listCodes(PurchaseKind.class))
                        + ".");
        require(
                query.subject() != Subject.PURCHASES || !SubjectRules.selectsDaysByCount(query),
                "Not every purchase is recorded, so they are not counted or added up by day. Use the subject `spending`.");
        require(
                !query.subject().isMoney()
                        || !SubjectRules.limitsDailyTotal(query)
                        || !query.conditions().currency().isEmpty(),
                "A limit on the amount of a day needs `currency`.");
    }

    private static void checkOperation(HistoryQuery query) {
        Optional<Grouping> by = query.by();
        Measure measure = query.measure().orElse(Measure.COUNT);
        boolean hasSize = hasSize(query.subject(), measure);
        switch (query.operation()) {
            case AT ->
                require(
                        query.subject() == Subject.VISITS
                                && by.isEmpty()
                                && query.measure().isEmpty(),
                        "`at` applies to visits, without `by` and `measure`.");
            case FIRST, LAST ->
                require(
                        by.isEmpty() && (hasSize || query.measure().isEmpty()),
                        "`first` and `last` take no `by`, and only a measure of a single record.");
            case NEXT ->
                require(
                        SubjectRules.of(query.subject()).hasFuture()
                                && by.isEmpty()
                                && (hasSize || query.measure().isEmpty()),
                        "`next` applies to events, birthdays and purchases, without `by`.");
            case SMALLEST ->
                require(by.isPresent() || hasSize, "Set `by`, or a measure of a single record such as `duration`.");
            case COMPARE -> throw new IllegalStateException("Each side is checked by itself.");
            case TOTAL -> require(by.isEmpty(), "For a total of each group, use the operation `rank`.");
            case COUNT ->
                require(
                        by.isPresent()
                                || COUNTED_UNITS.contains(Quantity.of(query).unit()),
                        "For a distance, a duration or another amount, use the operation `total` or `average`.");
            case AVERAGE ->
                require(
                        by.map(Grouping::isInterval).orElse(hasSize),
                        "This average needs `by`: day, week, month or year.");
            case LARGEST ->
                require(
                        by.map(Grouping.DAY::equals).orElse(hasSize),
                        "Set `by` to `day` for the largest day, or use the operation `rank`.");
            case RANK -> require(by.isPresent(), "`rank` needs `by`.");
            case LIST ->
                require(
                        by.isEmpty() && !WITHOUT_LIST.contains(query.subject()),
                        "`list` takes no `by`, and does not apply to days, countries, trips, steps, sleep and health.");
        }
    }

    /** Refuses an unknown health series, and a sum of amounts that can only be averaged. */
    private static void checkQuantity(HistoryQuery query) {
        if (SubjectRules.hasOneRecordPerDay(query.subject())) {
            HealthSeries.of(query);
        }
        if (Quantity.of(query).isMean()) {
            boolean isOneDay = query.from().isPresent() && query.from().equals(query.to());
            require(
                    query.operation() != Operation.TOTAL || isOneDay,
                    "These values cannot be added up. Use the operation `average`.");
            require(
                    query.operation() != Operation.AVERAGE || query.by().isEmpty(),
                    "This average takes no `by`. For the mean of each group, use the operation `rank`.");
        }
    }

    /** Refuses a single place where only towns and countries are known, since the answer would be a false zero. */
    static void checkPlace(HistoryQuery query, PlaceCondition place) {
        boolean isSingle =
                (query.conditions().hasPlace() && !place.isArea()) || query.by().equals(Optional.of(Grouping.PLACE));
        require(
                !isSingle
                        || !Set.of(Subject.STEPS, Subject.HEALTH, Subject.TRIPS).contains(query.subject()),
                "Steps, health and trips are known only by town and country.");
        require(
                !isSingle
                        || query.subject() != Subject.MOVES
                        || query.conditions().direction().isPresent(),
                "For the moves of a single place, set `direction` to `to` or `from`.");
    }

    /** Whether the single records of a subject differ in a measure. */
    static boolean hasSize(Subject subject, Measure measure) {
        return switch (measure) {
            case COUNT -> subject == Subject.STEPS;
            case DAYS, NIGHTS -> subject == Subject.TRIPS || subject == Subject.VISITS || subject == Subject.HOMES;
            case DISTANCE, DURATION, VALUE, HEART_RATE, ENERGY, ELEVATION, AMOUNT -> true;
        };
    }

    static void require(boolean isValid, String problem) {
        if (!isValid) {
            throw Fault.user("question-invalid", problem).exception();
        }
    }
}
