package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.syntax.Dates.Days;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the phrases of a question into a structured one, by choosing its subject, conditions and operation. */
final class SentenceInterpreter {
    private final Sentence sentence;
    private final Subject subject;
    private final HistoryConditions conditions;
    private final HistoryLimits limits;

    /** Chooses all but the operation. Each choice may settle the meanings of words for the next. */
    SentenceInterpreter(Sentence sentence) {
        this.sentence = sentence;
        subject = SubjectChoice.choose(sentence);
        conditions = new ConditionChoice(sentence, subject).choose();
        limits = new LimitChoice(sentence, subject).choose();
    }

    Understood interpret() {
        Refusal.CONJUNCTION.applyIf(sentence.has(Cue.CONNECTORS) || sentence.has(Cue.AND, Cue.MORE));
        Decision decision = new OperationChoice(readCues()).decide();
        return new Understood(build(decision), decision.rule(), List.of());
    }

    OperationCues readCues() {
        return new OperationCues(sentence, subject);
    }

    HistoryQuery build(Decision decision) {
        return build(decision, subject == Subject.VISITS ? refineVisits(decision) : subject);
    }

    HistoryQuery build(Decision decision, Subject chosen) {
        Days days = sentence.days;
        return new HistoryQuery(
                decision.operation(),
                chosen,
                decision.measure(),
                decision.by(),
                Optional.of(days.first()).filter(LocalDate.MIN::isBefore),
                Optional.of(days.last()).filter(LocalDate.MAX::isAfter),
                sentence.time.map(LocalTime::toString),
                conditions,
                limits,
                List.of());
    }

    /** Countries, and the days or nights spent somewhere, are subjects of their own. */
    private Subject refineVisits(Decision decision) {
        if (limits.hasBounds() || !conditions.kind().isEmpty()) {
            return Subject.VISITS;
        }
        if (decision.by().equals(Optional.of(Grouping.COUNTRY))
                && decision.measure().isEmpty()) {
            return Subject.COUNTRIES;
        }
        boolean isSum = Set.of(Operation.COUNT, Operation.TOTAL).contains(decision.operation())
                || decision.by().isPresent();
        return isSum && OperationCues.isInDays(decision.measure()) ? Subject.DAYS : Subject.VISITS;
    }
}
