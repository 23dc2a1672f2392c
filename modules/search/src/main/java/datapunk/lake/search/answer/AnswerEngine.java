package datapunk.lake.search.answer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.Unanswered;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.question.QuestionParser;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.FactScan;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.subject.SubjectRules;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers the questions of one request. Calls block. */
public final class AnswerEngine {
    private static final int MAX_CANDIDATES = 10;
    private static final Set<Subject> INDEXED = Set.of(Subject.CONTACT, Subject.PLAYS, Subject.PHOTOS);

    private final CallerData data;
    private final NameResolver names;

    /** An engine for one caller's data. */
    public AnswerEngine(CallerData data) {
        this.data = data;
        this.names = new NameResolver(data);
    }

    /** Returns the question that a text asks, if every word is understood. */
    public Optional<HistoryQuery> parse(String text) {
        ZoneId zone = data.asker().zone();
        return new QuestionParser(names, LocalDate.now(zone), zone).parse(text);
    }

    /** Completes a question; faults {@code question-invalid} and {@code api-key-forbidden}. */
    public HistoryQuery admit(HistoryQuery given) {
        HistoryQuery query = QueryValidator.complete(given);
        Channel channel = query.conditions().channel().orElse(Channel.WRITTEN);
        Set<KindGroup> needed = EnumSet.of(
                channel == Channel.EMAIL
                        ? KindGroup.MAIL
                        : SubjectRules.of(query.subject()).group());
        if (query.subject() == Subject.CONTACT && channel == Channel.WRITTEN) {
            needed.add(KindGroup.MAIL);
        }
        if (SubjectRules.needsLocation(query)) {
            needed.add(KindGroup.PLACES);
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

    /** Answers a question as {@link AnswersApi#COMPUTE} does. */
    public Outcome answer(HistoryQuery given, int offset, OptionalInt limit) throws IOException {
        HistoryQuery query = admit(given);
        QueryValidator.require(
                offset <= Aggregation.MAX_OFFSET, "`offset` must be at most 50,000. Choose a shorter period.");
        HistoryConditions conditions = query.conditions();
        if (INDEXED.contains(query.subject()) && !data.openIndex().snapshot().isCurrent()) {
            return decline(Reason.INDEXING, query);
        }
        List<AnswersApi.Candidate> candidates = resolveNames(query);
        PlaceCondition place = PlaceCondition.ANYWHERE;
        if (candidates.size() == 1 && conditions.hasPlace()) {
            HistoryConditions named = candidates.getFirst().interpretation().conditions();
            var places = requireKnown(names.findPlaces(conditions.place(), conditions.placeId()), "place");
            place = places.getFirst().condition();
            QueryValidator.checkPlace(query, place);
            candidates = places.stream()
                    .map(one -> new AnswersApi.Candidate(
                            one.name(), one.detail(), query.with(named.withPlace(one.name(), one.id()))))
                    .toList();
        } else if (!conditions.hasPlace()) {
            QueryValidator.checkPlace(query, place);
        }
        if (candidates.size() > 1) {
            var some = candidates.stream().limit(MAX_CANDIDATES).toList();
            return new Outcome(Optional.empty(), Optional.of(new Unanswered(Reason.AMBIGUOUS, query, some)));
        }
        return compute(candidates.getFirst().interpretation(), place, offset, limit);
    }

    /** Says why a question has no answer. */
    public static Outcome decline(Reason reason, HistoryQuery query) {
        return new Outcome(Optional.empty(), Optional.of(new Unanswered(reason, query, List.of())));
    }

    private Outcome compute(HistoryQuery query, PlaceCondition place, int offset, OptionalInt limit)
            throws IOException {
        var aggregation = new Aggregation(query, offset, limit);
        var scan = new FactScan(data, query, place, aggregation::add);
        if (!scan.run() || aggregation.lacksValues()) {
            return decline(Reason.NO_DATA, query);
        }
        boolean isGap = query.operation() == Operation.AT && !query.conditions().hasPlace();
        return aggregation
                .finish(scan)
                .map(answer -> new Outcome(Optional.of(answer), Optional.empty()))
                .orElseGet(() -> decline(isGap ? Reason.NO_DATA : Reason.NO_MATCH, query));
    }

    /** Returns the question for each person or artist that it can mean. */
    private List<AnswersApi.Candidate> resolveNames(HistoryQuery query) throws IOException {
        HistoryConditions given = query.conditions();
        if (given.hasPerson()) {
            return requireKnown(
                            names.findPeople(given.personId().isEmpty() ? given.person() : given.personId()), "person")
                    .stream()
                    .map(one -> new AnswersApi.Candidate(
                            one.name(), one.address(), query.with(given.withPerson(one.name(), one.id()))))
                    .sorted(Comparator.comparing(AnswersApi.Candidate::name))
                    .toList();
        }
        String track = given.track().isEmpty()
                ? ""
                : requireKnown(names.findMusic(given.track(), true), "track").getFirst();
        List<String> artists =
                given.artist().isEmpty() ? List.of("") : requireKnown(names.findMusic(given.artist(), false), "artist");
        return artists.stream()
                .map(artist -> new AnswersApi.Candidate(artist, "", query.with(given.withMusic(artist, track))))
                .toList();
    }

    private static <T> List<T> requireKnown(List<T> found, String what) {
        if (found.isEmpty()) {
            throw Fault.missing(
                            "name-unknown",
                            "No " + what + " has this name or ID. The operation `rank` lists the known ones.")
                    .exception();
        }
        return found;
    }
}
