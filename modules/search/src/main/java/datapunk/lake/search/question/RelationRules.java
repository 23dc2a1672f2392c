package datapunk.lake.search.question;

import datapunk.lake.bus.search.ComparedSides;
import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.search.question.QuestionPart.Period;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.question.RelationMarker.Trait;
import datapunk.lake.search.subject.RecordKind;
import datapunk.lake.search.syntax.Dates.Days;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rules for the main part of a question that has a related query. It is decided as if it had a period of the
 * anchor's length, so that "where was I" lists the stays of a meeting but ranks the towns of a trip.
 */
final class RelationRules {
    private static final Period ONE_DAY = new Period("", new Days(LocalDate.EPOCH, LocalDate.EPOCH));
    private static final Period MANY_DAYS = new Period("", new Days(LocalDate.EPOCH, LocalDate.EPOCH.plusYears(1)));

    private final List<QuestionPart> parts;
    private final RelationMarker marker;
    private final AnchorClause anchor;

    RelationRules(List<QuestionPart> parts, RelationMarker marker, AnchorClause anchor) {
        this.parts = new ArrayList<>(parts);
        this.marker = marker;
        this.anchor = anchor;
    }

    /** Returns the whole question. The other days may be named as the second side of a comparison. */
    HistoryQuery decide(LocalDate today, boolean namesOtherDays) {
        Sentence own = Sentence.of(parts, today);
        Refusal.NO_SUBJECT.applyIf(own.phrases.isEmpty());
        var choice = new RelationChoice(marker, anchor, own);
        if (!own.hasPeriod()) {
            parts.add(choice.isShort() ? ONE_DAY : MANY_DAYS);
        }
        settleSubject(own, choice);
        boolean comparesAnchors = namesOtherDays || marker.has(Trait.BOTH_SIDES) || own.has(Cue.MORE);
        if (own.has(Cue.CONNECTORS) || (own.has(Cue.COMPARE) && !comparesAnchors)) {
            Refusal.COMPARISON_WITHOUT_SIDES.applyIf(namesOtherDays || marker.has(Trait.BOTH_SIDES));
            return ComparedSides.compare(ComparisonRules.decide(parts, today).query().sides().stream()
                    .map(side -> relate(side, choice.choose(side.subject())))
                    .toList());
        }
        Sentence sentence = Sentence.of(parts, today);
        if (comparesAnchors) {
            HistoryQuery side = ComparisonRules.decideDailyAverage(sentence);
            HistoryRelation relation = choice.choose(side.subject());
            return ComparedSides.compare(List.of(relate(side, relation), relate(side, findOpposite(relation))));
        }
        var interpreter = new SentenceInterpreter(sentence);
        HistoryRelation relation = choice.choose(interpreter.readCues().subject);
        HistoryQuery query = decideNearest(interpreter.readCues(), choice)
                .or(() -> decidePlaces(interpreter.readCues()))
                .map(interpreter::build)
                .orElseGet(() -> interpreter.interpret().query());
        // "Photos from my trip" is a search, as "photos in Rome" is.
        boolean isSearchable = query.subject() == Subject.PHOTOS
                || query.subject() == Subject.CONTACT
                || RecordKind.of(query.subject()).isPresent();
        Refusal.KEYWORDS_ONLY.applyIf(isSearchable
                && query.operation() == Operation.COUNT
                && !own.has(Cue.QUESTION_WORDS)
                && !own.has(Cue.TOTAL)
                && !own.isYesOrNo());
        return relate(refineAmount(query, sentence, choice), relation);
    }

    private void settleSubject(Sentence own, RelationChoice choice) {
        // The place of a meeting does not say what happened there.
        Refusal.CONTENT_OF_RECORD.applyIf(marker.kind() == Kind.DURING && !anchor.isLong() && asksWhatWasDone(own));
        // Heart rate and energy are known by the day, except those of a workout.
        if (marker.kind() == Kind.DURING
                && anchor.isAbout(Subject.WORKOUTS)
                && own.has(HealthKind.HEART_RATE, HealthKind.ACTIVE_ENERGY)) {
            Refusal.OTHER_MEASURE_OF_LONGEST.applyIf(own.has(Cue.MOST));
            parts.add(new Words("workouts", Subject.WORKOUTS, Cue.MY));
        }
        if (own.has(Cue.WHERE, Cue.PLACE_KIND) && choice.isShort()) {
            // "Where did I sleep" asks for stays, and "übernachtet" counts no nights here.
            parts.replaceAll(part -> part.is(Subject.SLEEP, Cue.NIGHT) ? new Words("stayed", Subject.VISITS) : part);
        }
    }

    /** Replaces the period that stood for the anchor. */
    private static HistoryQuery relate(HistoryQuery query, HistoryRelation relation) {
        boolean isStandIn = query.from().equals(Optional.of(LocalDate.EPOCH));
        return (isStandIn ? query.withPeriod(Optional.empty(), Optional.empty()) : query).with(relation);
    }

    /** "Where did I go after the museum", "my weight before the trip" and "which hotel on the first night" ask for one record. */
    private Optional<Decision> decideNearest(OperationCues cues, RelationChoice choice) {
        Sentence sentence = cues.sentence;
        boolean isPlace = cues.subject == Subject.VISITS && cues.by.orElse(Grouping.PLACE) == Grouping.PLACE;
        boolean isPlural = sentence.has(Cue.PLURAL) && !sentence.has(Cue.SINGULAR);
        boolean asksForRecord = sentence.has(Cue.WHAT, Cue.WHEN)
                || (sentence.has(Cue.WHERE) && (isPlace || cues.subject == Subject.TRIPS))
                || (sentence.has(Cue.WHO) && cues.subject == Subject.CONTACT);
        boolean asksForMore = cues.asksForAmount()
                || cues.isDaily()
                || sentence.has(Cue.MOST, Cue.AVERAGE, Cue.EACH, Cue.DIFFERENT, Cue.HABIT, Cue.CLOCK, Cue.AND, Cue.NOT)
                || (cues.by.isPresent() && !isPlace && !cues.group.is(Grouping.TITLE, Grouping.PERSON));
        boolean asksForReading = !cues.addsUp()
                && cues.by.isEmpty()
                && cues.measure.isEmpty()
                && !sentence.has(Cue.MOST, Cue.AVERAGE, Cue.HOW_OFTEN, Cue.HOW_MANY, Cue.HABIT);
        if (!choice.isSingle() || isPlural || (!asksForReading && (!asksForRecord || asksForMore))) {
            return Optional.empty();
        }
        boolean leadsAway = marker.days().isEmpty() && (marker.kind() == Kind.BEFORE || marker.kind() == Kind.AFTER);
        boolean isNamed = isPlace && sentence.has(Cue.FIRST, Cue.LAST);
        if (!leadsAway && !isNamed && !(choice.isShort() && sentence.has(Cue.SINGULAR))) {
            return Optional.empty();
        }
        Refusal.PLAN.applyIf(sentence.has(Cue.NEXT) && marker.kind() != Kind.AFTER);
        boolean isLast =
                sentence.has(Cue.LAST) || (leadsAway && marker.kind() == Kind.BEFORE && !sentence.has(Cue.FIRST));
        return Optional.of(new Decision(Rule.RELATED, isLast ? Operation.LAST : Operation.FIRST, Optional.empty()));
    }

    /** "What did I do on my last trip" is answered by its places. */
    private static Optional<Decision> decidePlaces(OperationCues cues) {
        return Optional.of(new Decision(
                        Rule.RELATED, Operation.RANK, Optional.of(Measure.DURATION), Optional.of(Grouping.PLACE)))
                .filter(_ -> asksWhatWasDone(cues.sentence) && cues.sentence.countDays() > 1);
    }

    private static boolean asksWhatWasDone(Sentence sentence) {
        return sentence.has(Cue.DO)
                && sentence.phrases.stream().allMatch(word -> word.is(Cue.WHAT, Cue.DO, Cue.I, Cue.PAST));
    }

    /** Nobody adds up the sleep of scattered nights, and "run and swim on the same day" counts days. */
    private HistoryQuery refineAmount(HistoryQuery query, Sentence sentence, RelationChoice choice) {
        boolean isSleepInAll = query.subject() == Subject.SLEEP && query.operation() == Operation.TOTAL;
        if (isSleepInAll && !choice.isSingle() && !sentence.has(Cue.TOTAL)) {
            return query.with(Operation.AVERAGE, query.measure(), query.by());
        }
        if (marker.has(Trait.CONJUNCTION)
                && query.operation() == Operation.COUNT
                && query.by().isEmpty()) {
            return query.with(Operation.COUNT, Optional.of(Measure.DAYS), query.by());
        }
        return query;
    }

    /** The time before an anchor is compared with that after it, and some days with those that have no anchor. */
    private HistoryRelation findOpposite(HistoryRelation relation) {
        HistoryQuery related = relation.related();
        if (relation.kind().isOrder()
                && relation.days().orElse(HistoryRelation.OWN_DAY).equals(HistoryRelation.OWN_DAY)) {
            Kind later = anchor.isBeginning() ? Kind.SINCE : Kind.AFTER;
            return new HistoryRelation(
                    related,
                    relation.kind() == Kind.BEFORE ? later : Kind.BEFORE,
                    relation.days(),
                    false,
                    Optional.empty());
        }
        boolean isOfDays =
                relation.kind() == Kind.SAME_DAY || (relation.kind() == Kind.DURING && anchor.isAbout(Subject.TRIPS));
        boolean isNightAfter = relation.kind() == Kind.AFTER && relation.days().equals(Optional.of("1"));
        Refusal.COMPARISON_WITHOUT_SIDES.applyIf(
                !(isNightAfter || (isOfDays && relation.days().isEmpty()))
                        || relation.isUnique()
                        || related.operation() != Operation.LIST);
        HistoryLimits limits = related.limits();
        HistoryQuery others = related.with(
                new HistoryLimits(limits.hours(), limits.min(), limits.max(), limits.bounded(), !limits.without()));
        return new HistoryRelation(
                others, isNightAfter ? Kind.AFTER : Kind.SAME_DAY, relation.days(), false, Optional.empty());
    }
}
