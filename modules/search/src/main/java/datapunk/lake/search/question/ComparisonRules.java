package datapunk.lake.search.question;

import datapunk.lake.bus.search.ComparedSides;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.QuestionPart.Words;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The rule for a comparison. All its sides have the same operation and, as far as their subjects allow, measure. */
final class ComparisonRules {
    private ComparisonRules() {}

    static Understood decide(List<QuestionPart> parts, LocalDate today) {
        ComparisonSplitter.Sides sides = new ComparisonSplitter(dropQuestionWords(parts)).split();
        List<Sentence> sentences =
                sides.questions().stream().map(side -> Sentence.of(side, today)).toList();
        List<SentenceInterpreter> interpreters =
                sentences.stream().map(SentenceInterpreter::new).toList();
        List<OperationCues> cues =
                interpreters.stream().map(SentenceInterpreter::readCues).toList();
        boolean isByDistance = cues.stream().allMatch(side -> side.subject == Subject.MOVES);
        // The steps of two weekend days cannot compete with those of five weekdays, nor a holiday's with a year's.
        boolean areUnequal = sides.compared().contains(ComparisonSplitter.Slot.WEEKDAYS)
                || sides.compared().contains(ComparisonSplitter.Slot.PLACE);
        Optional<Measure> stated =
                cues.stream().flatMap(side -> side.findMeasure().stream()).findFirst();
        List<HistoryQuery> queries = IntStream.range(0, cues.size())
                .mapToObj(side ->
                        interpreters.get(side).build(decideSide(cues.get(side), stated, isByDistance, areUnequal)))
                .toList();
        Refusal.COMPARISON_WITHOUT_SIDES.applyIf(Set.copyOf(queries).size() < queries.size());
        return new Understood(ComparedSides.compare(queries), Rule.COMPARISON, List.of());
    }

    /** Returns the question for each side of "did I sleep more on days when I ran", which have different numbers of days. */
    static HistoryQuery decideDailyAverage(Sentence sentence) {
        sentence.replace(Cue.HOW);
        var interpreter = new SentenceInterpreter(sentence);
        OperationCues cues = interpreter.readCues();
        Refusal.COMPARISON_OF_OTHER_OPERATION.applyIf(sentence.has(Cue.MOST, Cue.WHERE, Cue.WHO));
        Decision side = decideSide(cues, cues.findMeasure(), cues.subject == Subject.MOVES, true);
        return interpreter.build(
                side.operation() == Operation.AVERAGE || sentence.has(Cue.TOTAL)
                        ? side
                        : new Decision(Rule.COMPARISON, Operation.AVERAGE, side.measure(), Optional.of(Grouping.DAY)));
    }

    /** In "which month had more steps, March or April", the question word only announces the sides. */
    private static List<QuestionPart> dropQuestionWords(List<QuestionPart> parts) {
        boolean asksWhere = parts.stream().anyMatch(part -> part.is(Cue.WHERE));
        List<QuestionPart> kept = new ArrayList<>();
        for (int index = 0; index < parts.size(); index++) {
            QuestionPart part = parts.get(index);
            boolean isAskedGroup = part.is(Grouping.values())
                    && index > 0
                    && parts.get(index - 1).is(Cue.WHAT);
            boolean beginsSecondQuestion = part.is(Cue.AND)
                    && index + 1 < parts.size()
                    && parts.get(index + 1).is(Cue.HOW);
            if (part.is(Cue.PLACE_NAME) && asksWhere && kept.stream().noneMatch(one -> one.is(Cue.PLACE_NAME))) {
                kept.add(new Words("in", Cue.IN));
            }
            if (isAskedGroup && part.is(Subject.values())) {
                Set<Enum<?>> meanings = new HashSet<>(((Words) part).meanings());
                meanings.removeIf(Grouping.class::isInstance);
                kept.add(new Words("", meanings));
            } else if (!isAskedGroup
                    && !beginsSecondQuestion
                    && !part.is(Cue.WHAT, Cue.WHO, Cue.WHERE, Cue.WHEN, Cue.HOW)) {
                kept.add(part);
            }
        }
        return kept;
    }

    private static Decision decideSide(
            OperationCues cues, Optional<Measure> stated, boolean isByDistance, boolean areUnequal) {
        Sentence sentence = cues.sentence;
        boolean isRate = cues.by.filter(Grouping::isInterval).isPresent() && cues.isForEachGroup();
        Refusal.COMPARISON_OF_OTHER_OPERATION.applyIf(
                sentence.has(Cue.FIRST, Cue.LAST, Cue.NEXT, Cue.LONGEST, Cue.AND, Cue.NOT, Cue.DAILY_TOTAL, Cue.BEDTIME)
                        || (cues.by.isPresent() && !isRate));
        boolean isOwn = sentence.has(Cue.I, Cue.MY, Cue.ME, Cue.PLURAL) || sentence.hasPeriod() || cues.isDaily();
        Refusal.COMPARISON_OF_THINGS.applyIf(!isOwn && !cues.asksForAmount());
        Refusal.MONEY_SPENT.applyIf(sentence.has(Cue.SPEND) && stated.isEmpty());

        boolean isCounted = sentence.select(Cue.NOUN).stream().anyMatch(noun -> noun.is(Cue.PLURAL));
        // "Were my runs longer" is about the typical run.
        if (isCounted && sentence.has(Cue.HOW_LONG) && !sentence.has(Cue.I)) {
            boolean isMotion = cues.subject == Subject.MOVES || cues.subject == Subject.WORKOUTS;
            return new Decision(Rule.COMPARISON, Operation.AVERAGE, isMotion ? Optional.of(Measure.DISTANCE) : stated);
        }
        Optional<Measure> measure = stated;
        if (measure.isEmpty() && !cues.isDaily()) {
            measure = Optional.of(isByDistance && !isCounted ? Measure.DISTANCE : Measure.COUNT);
        }
        boolean isDailyMean = cues.isDaily() && !OperationCues.isInDays(measure) && (areUnequal || !cues.addsUp());
        boolean isOfEachWorkout =
                sentence.has(Measure.HEART_RATE) || (sentence.has(Measure.ENERGY) && sentence.has(Cue.HABIT));
        boolean isAverage =
                sentence.has(Cue.AVERAGE) || isOfEachWorkout || isRate || (isDailyMean && !sentence.has(Cue.TOTAL));
        return new Decision(Rule.COMPARISON, isAverage ? Operation.AVERAGE : Operation.TOTAL, measure, cues.by);
    }
}
