package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.util.Optional;

/** Decides the operation of a question about spending or purchases. The first rule whose words it has applies. */
final class MoneyRules {
    private static final Optional<Measure> AMOUNT = Optional.of(Measure.AMOUNT);

    private final OperationCues cues;
    private final Sentence sentence;

    MoneyRules(OperationCues cues) {
        this.cues = cues;
        sentence = cues.sentence;
    }

    /** Returns what a question adds up or compares. "The most orders" are counted, and "the most money" is not. */
    static Measure findMeasure(Sentence sentence) {
        boolean comparesNumber = sentence.has(Cue.MORE, Cue.MOST)
                && !sentence.has(Cue.PAY, Cue.COST, Cue.HOW_MUCH)
                && sentence.select(Cue.PLURAL).stream()
                        .anyMatch(noun -> noun.is(Cue.NOUN) && sentence.follows(noun, Cue.MORE, Cue.MOST));
        boolean comparesBookings = sentence.has(Cue.BOOK, Cue.BUY)
                && !sentence.has(Cue.PAY, Cue.COST, Cue.HOW_MUCH, Cue.TOTAL, Cue.AVERAGE);
        return sentence.has(Cue.HOW_MANY, Cue.HOW_OFTEN) || comparesNumber || comparesBookings
                ? Measure.COUNT
                : Measure.AMOUNT;
    }

    Decision decide() {
        Refusal.DAY_OF_BOOKING.applyIf(sentence.has(Cue.WHEN) && sentence.has(Cue.BOOK) && !sentence.has(Cue.NEXT));
        Optional<Measure> price = AMOUNT.filter(_ -> asksForPrice());
        if (sentence.has(Cue.NEXT)
                || (sentence.has(Cue.WHEN) && sentence.has(Cue.PRESENT) && !sentence.has(Cue.MOST))) {
            Refusal.PLAN.applyIf(cues.subject == Subject.SPENDING);
            return decideEnd(Operation.NEXT, price);
        }
        if (sentence.has(Cue.FIRST, Cue.LAST)) {
            return decideEnd(sentence.has(Cue.FIRST) ? Operation.FIRST : Operation.LAST, price);
        }
        if (sentence.has(Cue.MOST)) {
            return decideSuperlative();
        }
        if (isAverage()) {
            return new Decision(Rule.AVERAGE_AMOUNT, Operation.AVERAGE, cues.findMeasure(), cues.by);
        }
        Optional<Grouping> by = findGrouping();
        if (by.isPresent() && sentence.has(Cue.HOW_MANY) && sentence.follows(cues.group, Cue.HOW_MANY)) {
            return new Decision(Rule.DIFFERENT_GROUPS, Operation.COUNT, Optional.empty(), by);
        }
        if (by.isPresent()) {
            return new Decision(Rule.AMOUNT_FOR_EACH, Operation.RANK, cues.findMeasure(), by);
        }
        return sentence.has(Cue.WHEN) ? decideEnd(Operation.LAST, Optional.empty()) : decideSumOrRecords();
    }

    /** "What did I pay" asks for an amount, and "which hotel did I pay" for a record. */
    private boolean asksForPrice() {
        boolean asksForRecord = sentence.has(Cue.WHEN)
                || sentence.select(Cue.NOUN).stream()
                        .anyMatch(noun -> !noun.is(Cue.PAY, Cue.COST) && sentence.follows(noun, Cue.WHAT));
        return sentence.has(Cue.HOW_MUCH, Cue.COST, Cue.TOTAL) || (sentence.has(Cue.PAY) && !asksForRecord);
    }

    private Decision decideEnd(Operation operation, Optional<Measure> measure) {
        Refusal.END_WITH_OTHER_OPERATION.applyIf(
                sentence.has(Cue.MOST, Cue.AVERAGE, Cue.EACH, Cue.HOW_MANY, Cue.HOW_OFTEN));
        Refusal.VAGUE_PERIOD.applyIf(sentence.has(Cue.VAGUE) && measure.isPresent());
        Refusal.END_OF_GROUP.applyIf(
                cues.by.isPresent() || (sentence.has(Cue.WHERE) && cues.subject == Subject.PURCHASES));
        if (sentence.has(Cue.PLURAL) && !sentence.has(Cue.WHEN, Cue.NEXT)) {
            Refusal.END_WITH_OTHER_OPERATION.applyIf(operation != Operation.LAST || measure.isPresent());
            return new Decision(Rule.WHICH_RECORDS, Operation.LIST, Optional.empty());
        }
        return new Decision(operation == Operation.NEXT ? Rule.NEXT : Rule.FIRST_OR_LAST, operation, measure);
    }

    /** "Per day" and "per week" ask for an average, but "per month" only with the present tense. */
    private boolean isAverage() {
        boolean isRate = cues.isForEachGroup()
                && cues.by.filter(Grouping::isInterval).isPresent()
                && !sentence.has(Cue.TOTAL)
                && (cues.group.is(Grouping.DAY, Grouping.WEEK) || sentence.has(Cue.HABIT, Cue.PRESENT));
        return sentence.has(Cue.AVERAGE) || isRate;
    }

    private Optional<Grouping> findGrouping() {
        if (cues.by.isPresent() || cues.subject == Subject.PURCHASES) {
            return cues.by;
        }
        if (sentence.has(Cue.WHERE)) {
            return Optional.of(Grouping.PLACE);
        }
        return Optional.of(Grouping.TITLE).filter(_ -> sentence.has(Cue.WHO));
    }

    private Decision decideSuperlative() {
        Refusal.AVERAGE_WITH_OTHER_QUESTION.applyIf(sentence.has(Cue.AVERAGE) && !sentence.has(Cue.USUALLY));
        Refusal.TOP_OF_EACH_GROUP.applyIf(sentence.has(Cue.EACH) && !cues.group.is(Grouping.DAY));
        Refusal.BEST_WITHOUT_MEASURE.applyIf(sentence.has(Cue.TOP) && !sentence.has(Cue.PLURAL));
        Optional<Measure> measure = cues.findMeasure();
        boolean namesRecord = sentence.has(Cue.NOUN, Cue.TITLE_NAME) && measure.equals(AMOUNT);
        Optional<Grouping> by = findGrouping().or(() -> {
            boolean isOfRecord =
                    namesRecord || sentence.has(Cue.COST, Cue.HOW_MUCH) || !sentence.has(Cue.WHAT, Cue.WHEN, Cue.WHERE);
            return isOfRecord ? Optional.empty() : Optional.of(sentence.has(Cue.WHEN) ? Grouping.DAY : Grouping.TITLE);
        });
        Operation extreme = sentence.has(Cue.LEAST) ? Operation.SMALLEST : Operation.LARGEST;
        if (by.isEmpty() || (namesRecord && sentence.has(Cue.WHERE, Cue.WHO) && !sentence.has(Cue.PLURAL))) {
            boolean isList = sentence.select(Cue.PLURAL).stream().anyMatch(noun -> sentence.follows(noun, Cue.MOST))
                    && extreme == Operation.LARGEST;
            return new Decision(Rule.EXTREME_RECORD, isList ? Operation.LIST : extreme, measure);
        }
        if (by.get() == Grouping.DAY && !cues.group.is(Cue.PLURAL)) {
            return new Decision(Rule.EXTREME_DAY, extreme, measure, by);
        }
        return new Decision(Rule.TOP_GROUPS, extreme == Operation.LARGEST ? Operation.RANK : extreme, measure, by);
    }

    private Decision decideSumOrRecords() {
        Refusal.EACH_WITHOUT_GROUP.applyIf(sentence.has(Cue.EACH, Cue.DIFFERENT));
        if (sentence.has(Cue.DAILY_TOTAL)) {
            return new Decision(Rule.DAYS_BY_TOTAL, Operation.COUNT, cues.measure, Optional.of(Grouping.DAY));
        }
        boolean isYesOrNo = sentence.isYesOrNo() && !sentence.has(Cue.HOW_MUCH);
        if (sentence.has(Cue.HOW_MANY, Cue.HOW_OFTEN, Measure.DAYS)
                || (isYesOrNo && (sentence.bound.isPresent() || !asksForPrice()))) {
            return new Decision(Rule.COUNT, Operation.COUNT, cues.measure.or(() -> Optional.of(Measure.COUNT)));
        }
        boolean asks = sentence.has(Cue.QUESTION_WORDS) || isYesOrNo || sentence.has(Cue.TOTAL, Cue.HABIT);
        if (asksForPrice()) {
            Refusal.KEYWORDS_ONLY.applyIf(
                    !asks && !sentence.hasPeriod() && !sentence.hasPlace() && !sentence.has(Cue.MY));
            return new Decision(Rule.SUM_OF_MONEY, Operation.TOTAL, AMOUNT);
        }
        Refusal.KEYWORDS_ONLY.applyIf(!asks && sentence.bound.isEmpty());
        boolean isOne = sentence.has(Cue.NOUN, Cue.WHERE) && !sentence.has(Cue.PLURAL);
        return new Decision(Rule.WHICH_PURCHASE, isOne ? Operation.LAST : Operation.LIST, Optional.empty());
    }
}
