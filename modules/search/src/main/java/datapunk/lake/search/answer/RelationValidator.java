package datapunk.lake.search.answer;

import static datapunk.lake.search.answer.QueryValidator.require;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.search.subject.SubjectRules;
import java.util.Optional;
import java.util.Set;

/** Fills in the defaults of a related query, and refuses relations that have no meaning. */
final class RelationValidator {
    private static final Set<Operation> WITH_ONE_RECORD =
            Set.of(Operation.FIRST, Operation.LAST, Operation.NEXT, Operation.LARGEST, Operation.SMALLEST);

    private RelationValidator() {}

    /** Returns a question with its complete related query; fault {@code question-invalid}. */
    static HistoryQuery complete(HistoryQuery query, HistoryRelation relation) {
        relation.days().ifPresent(days -> checkDays(query, relation, days));
        HistoryQuery related = completeRelated(relation.related());
        require(
                query.subject() != Subject.BIRTHDAYS && related.subject() != Subject.COUNTRIES,
                "Birthdays take no `related`, and countries are no anchors. Use the subject `visits` as an anchor.");
        require(
                query.subject() != Subject.HOMES || relation.needsOneAnchor() || selectsOneRecord(related),
                "Homes need a single anchor. Set `related_unique`.");
        require(query.time().isEmpty() || relation.kind() != Kind.DURING, "Give either `time` or `during`.");
        return query.with(relation.with(related));
    }

    /** Whether a related query has one winner, rather than all records that match. */
    static boolean selectsOneRecord(HistoryQuery related) {
        return WITH_ONE_RECORD.contains(related.operation());
    }

    /** Returns the question whose facts are the anchors. A list is read as a count, which every subject has. */
    static HistoryQuery toScan(HistoryQuery related) {
        return related.operation() == Operation.LIST
                ? QueryValidator.complete(related.with(Operation.COUNT, Optional.empty(), Optional.empty()))
                : related;
    }

    private static HistoryQuery completeRelated(HistoryQuery given) {
        require(given.relation().isEmpty() && given.sides().isEmpty(), "`related` has neither `related` nor `sides`.");
        HistoryQuery filled = QueryDefaults.fillIn(given);
        if (selectsOneRecord(filled) || SubjectRules.limitsDailyTotal(filled)) {
            require(
                    filled.by().orElse(Grouping.DAY) == Grouping.DAY,
                    "`related` finds records or days, so its `by` can only be `day`.");
            return QueryValidator.complete(filled);
        }
        require(
                Set.of(Operation.LIST, Operation.COUNT, Operation.TOTAL).contains(given.operation())
                        && given.by().isEmpty(),
                "The operation of `related` is `list`, `first`, `last`, `next`, `largest` or `smallest`.");
        HistoryQuery list = filled.with(Operation.LIST, Optional.empty(), Optional.empty());
        toScan(list);
        return list;
    }

    private static void checkDays(HistoryQuery query, HistoryRelation relation, String days) {
        Kind kind = relation.kind();
        require(
                kind != Kind.DURING && kind != Kind.SINCE,
                "`related_days` applies to `same-day`, `before` and `after`.");
        String[] ends = days.split("-", 2);
        require(
                ends.length == 1 || Integer.parseInt(ends[0]) <= Integer.parseInt(ends[1]),
                "The range of `related_days` must begin with its smaller number.");
        require(
                !days.equals(kind == Kind.SAME_DAY ? HistoryRelation.OWN_DAY : HistoryRelation.LAST_DAY),
                "`related_days` can be 0 only for `before` and `after`, and `last` only for `same-day`.");
        require(
                !days.equals(HistoryRelation.OWN_DAY) || !SubjectRules.isKnownByDay(query.subject()),
                "This is known only by the day, so `related_days` cannot be 0.");
    }
}
