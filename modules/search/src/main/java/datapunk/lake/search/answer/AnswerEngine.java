package datapunk.lake.search.answer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.Unanswered;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.FactScan;
import datapunk.lake.search.subject.IndexedSubjects;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.subject.PurchaseFacts;
import datapunk.lake.search.subject.RecordNames;
import datapunk.lake.search.subject.RelatedTimes;
import datapunk.lake.search.subject.SubjectRules;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the questions of one request. Calls block. */
public final class AnswerEngine {
    /** The most choices for an ambiguous name or anchor. */
    static final int MAX_CANDIDATES = 10;

    private final CallerData data;
    private final NameResolver names;

    /** The question for each meaning of its names. If there is only one, it is about this place. */
    record Meanings(List<AnswersApi.Candidate> candidates, PlaceCondition place) {
        boolean isAmbiguous() {
            return candidates.size() > 1;
        }

        HistoryQuery query() {
            return candidates.getFirst().interpretation();
        }
    }

    /** An engine for one caller's data. */
    public AnswerEngine(CallerData data) {
        this.data = data;
        this.names = new NameResolver(data);
    }

    NameResolver names() {
        return names;
    }

    /** Completes a question; faults {@code question-invalid} and {@code api-key-forbidden}. */
    public HistoryQuery admit(HistoryQuery given) {
        HistoryQuery query = QueryValidator.complete(given);
        QueryValidator.require(
                listParts(query).stream()
                        .allMatch(part ->
                                part.equals(query) || part.conditions().shows().isEmpty()),
                "`shows` does not apply to comparisons and related queries.");
        Set<KindGroup> needed = EnumSet.noneOf(KindGroup.class);
        for (HistoryQuery side : listParts(query)) {
            needed.addAll(listGroups(side));
            if (SubjectRules.needsLocation(side)) {
                needed.add(KindGroup.PLACES);
            }
        }
        needed.removeIf(data::allows);
        if (!needed.isEmpty()) {
            throw Fault.user(
                            "api-key-forbidden",
                            "This question needs an API key that may also read: "
                                    + needed.stream().map(KindGroup::code).collect(Collectors.joining(", ")) + ".")
                    .exception();
        }
        return query;
    }

    private Set<KindGroup> listGroups(HistoryQuery query) {
        if (query.subject() == Subject.PURCHASES) {
            return PurchaseFacts.listNeededGroups(data, query);
        }
        return IndexedSubjects.contains(query.subject())
                ? IndexedSubjects.listGroups(query)
                : Set.of(SubjectRules.of(query.subject()).group());
    }

    /** Answers a question as {@link AnswersApi#COMPUTE} does. */
    public Outcome answer(HistoryQuery given, int offset, OptionalInt limit) throws IOException {
        HistoryQuery query = admit(given);
        QueryValidator.require(
                offset <= Aggregation.MAX_OFFSET, "`offset` must be at most 50,000. Choose a shorter period.");
        Outcome outcome = answerAdmitted(query, offset, limit);
        return hasSubject(query, Subject.PURCHASES::equals) && PurchaseFacts.hasPendingScans(data)
                ? new Outcome(outcome.answer(), outcome.unanswered(), true)
                : outcome;
    }

    private static boolean hasSubject(HistoryQuery query, Predicate<Subject> test) {
        return listParts(query).stream().map(HistoryQuery::subject).anyMatch(test);
    }

    private Outcome answerAdmitted(HistoryQuery query, int offset, OptionalInt limit) throws IOException {
        if (query.operation() == Operation.COMPARE) {
            return new SideComparison(this, query).answer(offset, limit);
        }
        if ((hasSubject(query, IndexedSubjects::contains)
                        && !data.openIndex().snapshot().isCurrent())
                || (hasSubject(query, Subject.PURCHASES::equals) && PurchaseFacts.isLagging(data))) {
            return decline(Reason.INDEXING, query);
        }
        if (!query.conditions().shows().isEmpty()
                && !canSearchContent(query.conditions().shows())) {
            return decline(Reason.INDEXING, query);
        }
        Meanings meanings = resolve(query);
        if (meanings.isAmbiguous()) {
            return offerChoice(query, meanings.candidates());
        }
        return query.relation().isPresent()
                ? answerRelated(meanings, offset, limit)
                : compute(meanings.query(), meanings.place(), Optional.empty(), offset, limit);
    }

    /** Whether no photo still waits for its vector; fault {@code question-invalid} without a working model. */
    private boolean canSearchContent(String subject) throws IOException {
        SearchStatus.Photos status = data.readPhotoStatus();
        QueryValidator.require(
                status.state() == SearchStatus.State.ON,
                "Photos are not searched by what they show. "
                        + (status.state() == SearchStatus.State.UNAVAILABLE
                                ? "The photo model does not work on this server."
                                : status.reason()));
        return status.pending() == 0 && data.findPhotosShowing(subject).isPresent();
    }

    /** Lists a question or its sides, and their related queries. */
    private static List<HistoryQuery> listParts(HistoryQuery query) {
        return (query.sides().isEmpty() ? List.of(query) : query.sides())
                .stream()
                        .flatMap(side ->
                                Stream.concat(Stream.of(side), side.relation().map(HistoryRelation::related).stream()))
                        .toList();
    }

    /** Finds what the names of a question can mean; fault {@code name-unknown}. */
    Meanings resolve(HistoryQuery query) throws IOException {
        HistoryConditions conditions = query.conditions();
        List<AnswersApi.Candidate> candidates = names.resolve(query);
        PlaceCondition place = PlaceCondition.ANYWHERE;
        if (candidates.size() == 1 && conditions.hasPlace()) {
            HistoryConditions named = candidates.getFirst().interpretation().conditions();
            var places = NameResolver.requireKnown(names.findPlaces(query), "place");
            place = places.getFirst().condition();
            QueryValidator.checkPlace(query, place);
            candidates = places.stream()
                    .map(one -> new AnswersApi.Candidate(
                            one.name(), one.detail(), query.with(named.withPlace(one.name(), one.id()))))
                    .toList();
        } else if (!conditions.hasPlace()) {
            QueryValidator.checkPlace(query, place);
        }
        if (candidates.size() == 1 && SubjectRules.hasKindOfPlace(query)) {
            var places = NameResolver.requireKnown(new PlaceNames(data).findByKind(conditions.kind()), "kind of place");
            place = place.intersect(places.getFirst().condition());
        }
        return new Meanings(candidates, place);
    }

    /** The question is computed for the period of its anchors, but keeps its own as its interpretation. */
    private Outcome answerRelated(Meanings main, int offset, OptionalInt limit) throws IOException {
        HistoryRelation relation = main.query().relation().orElseThrow();
        Meanings related = resolve(relation.related());
        if (related.isAmbiguous()) {
            return offerChoice(
                    main.query(),
                    related.candidates().stream()
                            .map(one -> one.with(main.query().with(relation.with(one.interpretation()))))
                            .toList());
        }
        HistoryQuery query = main.query().with(relation.with(related.query()));
        var anchors = new AnchorSearch(data, query);
        if (!anchors.run(related.place())) {
            return decline(Reason.NO_ANCHOR, query);
        }
        if (anchors.isAmbiguous()) {
            return offerChoice(query, anchors.listCandidates());
        }
        HistoryQuery narrowed = anchors.times().narrowQuery();
        QueryValidator.checkPeriod(narrowed, true);
        Outcome outcome = compute(narrowed, main.place(), Optional.of(anchors.times()), offset, limit);
        return outcome.answer().isEmpty()
                ? decline(outcome.unanswered().orElseThrow().reason(), query)
                : new Outcome(
                        Optional.of(outcome.answer().get().with(query, Optional.of(anchors.describe()))),
                        Optional.empty());
    }

    private static Outcome offerChoice(HistoryQuery query, List<AnswersApi.Candidate> candidates) {
        var some = candidates.stream().limit(MAX_CANDIDATES).toList();
        return new Outcome(Optional.empty(), Optional.of(new Unanswered(Reason.AMBIGUOUS, query, some)));
    }

    /** Says why a question has no answer. */
    public static Outcome decline(Reason reason, HistoryQuery query) {
        return new Outcome(Optional.empty(), Optional.of(new Unanswered(reason, query, List.of())));
    }

    private Outcome compute(
            HistoryQuery query, PlaceCondition place, Optional<RelatedTimes> related, int offset, OptionalInt limit)
            throws IOException {
        if (query.subject().isMoney()) {
            var money = new MoneyAggregation(query, offset, limit);
            var scan = new FactScan(data, query, place, related, money::add);
            if (!scan.run()) {
                return decline(Reason.NO_DATA, query);
            }
            return money.finish(scan)
                    .map(answer -> new Outcome(Optional.of(answer), Optional.empty()))
                    .orElseGet(() -> decline(scan.hasMatch() ? Reason.NO_DATA : Reason.NO_MATCH, query));
        }
        var aggregation = new Aggregation(query, offset, limit);
        var scan = new FactScan(data, query, place, related, aggregation::add);
        if (!scan.run() || aggregation.lacksValues()) {
            return decline(Reason.NO_DATA, query);
        }
        // The calendar cannot tell that the user never went to the cinema with somebody.
        boolean isUnproven =
                query.conditions().hasPerson() && !query.conditions().title().isEmpty() && !scan.hasMatch();
        if (isUnproven) {
            return decline(Reason.NO_MATCH, query);
        }
        boolean isGap = query.operation() == Operation.AT && !query.conditions().hasPlace();
        Optional<HistoryAnswer> answer = aggregation.finish(scan);
        return answer.isEmpty()
                ? decline(isGap ? Reason.NO_DATA : Reason.NO_MATCH, query)
                : new Outcome(Optional.of(RecordNames.complete(data, answer.get())), Optional.empty());
    }
}
