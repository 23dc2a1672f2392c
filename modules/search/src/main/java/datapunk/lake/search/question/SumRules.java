package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.subject.RecordKind;
import java.util.Optional;
import java.util.Set;

/** The rules for a question that asks for one number, or for yes or no. */
final class SumRules {
    private final OperationCues cues;
    private final Sentence sentence;

    SumRules(OperationCues cues) {
        this.cues = cues;
        sentence = cues.sentence;
    }

    Decision decide() {
        boolean hasQuestionWord = sentence.has(Cue.HOW_MANY, Cue.HOW_MUCH, Cue.HOW_OFTEN, Cue.HOW_LONG, Cue.TOTAL);
        Refusal.DATE_OF_BIRTH.applyIf(cues.subject == Subject.BIRTHDAYS && !sentence.hasPeriod());
        Refusal.KEYWORDS_ONLY.applyIf(!hasQuestionWord && !sentence.isYesOrNo() && !isAmountInKeywords());
        Refusal.EACH_WITHOUT_GROUP.applyIf(sentence.has(Cue.EACH));
        Refusal.SUM_WITHOUT_PLACE.applyIf(
                cues.subject == Subject.VISITS && !sentence.hasPlace() && !sentence.has(Cue.PLURAL));

        Optional<Measure> measure = cues.findMeasure();
        if (measure.isEmpty() && !cues.isDaily() && (sentence.isYesOrNo() || sentence.has(Cue.PLURAL))) {
            measure = Optional.of(Measure.COUNT);
        }
        if (isAboutOneRecord() && sentence.countDays() > 1) {
            return sentence.has(Cue.PRESENT)
                    ? new Decision(Rule.TYPICAL_RECORD, Operation.AVERAGE, measure)
                    : new Decision(Rule.ONE_RECORD, Operation.LAST, measure);
        }
        if (sentence.has(Measure.HEART_RATE)) {
            return new Decision(Rule.TYPICAL_RECORD, Operation.AVERAGE, measure);
        }
        if (sentence.has(Cue.DAILY_TOTAL)) {
            return new Decision(Rule.DAYS_BY_TOTAL, Operation.COUNT, measure, Optional.of(Grouping.DAY));
        }
        boolean isCounted = measure.equals(Optional.of(Measure.COUNT)) || OperationCues.isInDays(measure);
        return isCounted && (!cues.isDaily() || sentence.has(Measure.DAYS) || !cues.addsUp())
                ? new Decision(Rule.COUNT, Operation.COUNT, measure)
                : new Decision(Rule.TOTAL, Operation.TOTAL, measure);
    }

    /** "Flights 2022" and "miles flown" ask for an amount, while "photos in Rome" is a search for photos. */
    private boolean isAmountInKeywords() {
        boolean hasText = Set.of(Subject.CONTACT, Subject.PHOTOS).contains(cues.subject)
                || RecordKind.of(cues.subject).isPresent();
        boolean isSearchable = hasText && cues.measure.isEmpty();
        if (isSearchable && sentence.has(Cue.TITLE_NAME)) {
            return false;
        }
        boolean hasCondition =
                sentence.hasPlace() || sentence.has(Cue.BY, Cue.MY, Cue.PERSON_NAME, Cue.ARTIST_NAME, Cue.TRACK_NAME);
        boolean isLimited = sentence.hasPeriod()
                || sentence.bound.isPresent()
                || sentence.has(Cue.NOT)
                || (hasCondition && !isSearchable);
        boolean isDistanceByMode =
                sentence.select(Mode.values()).stream().anyMatch(mode -> sentence.follows(mode, Measure.DISTANCE));
        boolean namesAmount = cues.measure.isPresent() || cues.isDaily() || sentence.has(Cue.PLURAL);
        return (isLimited || isDistanceByMode) && namesAmount;
    }

    /** The record itself is the subject of the sentence, as in "how long was my flight". */
    private boolean isAboutOneRecord() {
        return !sentence.has(Cue.I, Cue.PLURAL, Cue.TOTAL, Cue.SPEND)
                && sentence.has(Cue.NOUN, Cue.TITLE_NAME)
                && sentence.has(Cue.PAST, Cue.PRESENT)
                && sentence.has(Cue.HOW_LONG, Cue.HOW_MUCH);
    }
}
