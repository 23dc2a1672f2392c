package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.QuestionPart.Bound;
import datapunk.lake.search.question.Sentence.Phrase;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the hours, the limits of an amount and the negation of a question, and settles the words that go with them. */
final class LimitChoice {
    /** "Over 10 km" is at least 10,000.01 m, since a structured question includes its limits. */
    private static final BigDecimal SMALLEST_STEP = new BigDecimal("0.01");

    private static final Set<Measure> WHOLE = Set.of(Measure.COUNT, Measure.DAYS, Measure.NIGHTS);

    private final Sentence sentence;
    private final Subject subject;

    LimitChoice(Sentence sentence, Subject subject) {
        this.sentence = sentence;
        this.subject = subject;
    }

    HistoryLimits choose() {
        Optional<String> hours = chooseHours();
        boolean isWithout = chooseNegation();
        Refusal.AMOUNT_AT_ONCE.applyIf(
                sentence.has(Cue.AT_ONCE) && sentence.bound.isEmpty() && !sentence.has(Cue.LONGEST));
        if (sentence.bound.isEmpty()) {
            return new HistoryLimits(hours, Optional.empty(), Optional.empty(), Optional.empty(), isWithout);
        }
        Bound bound = sentence.bound.get();
        Measure bounded = chooseBounded(bound);
        settleCountedThing(bounded);
        BigDecimal step = WHOLE.contains(bounded) ? BigDecimal.ONE : SMALLEST_STEP;
        return new HistoryLimits(
                hours,
                bound.min().map(limit -> include(limit, step)),
                bound.max().map(limit -> include(limit, step.negate())),
                Optional.of(bounded),
                isWithout);
    }

    private static Number include(Bound.Limit limit, BigDecimal step) {
        BigDecimal amount = limit.amount().setScale(SMALLEST_STEP.scale(), RoundingMode.HALF_UP);
        return limit.isIncluded() ? amount : amount.add(step);
    }

    private Optional<String> chooseHours() {
        Optional<DayPart> part = sentence.findOnly(DayPart.class);
        Refusal.TWO_TIMES.applyIf(part.isPresent() && sentence.hours.isPresent());
        return sentence.hours.or(() -> part.map(DayPart::hours));
    }

    /** Only "the days without" can be counted, and only if it is clear what is missing on them. */
    private boolean chooseNegation() {
        List<Phrase> negations = sentence.select(Cue.NOT);
        if (negations.isEmpty()) {
            return false;
        }
        Refusal.NEGATION_WITHOUT_DAYS.applyIf(negations.size() > 1
                || !sentence.has(Measure.DAYS)
                || sentence.has(Cue.MOST, Cue.FIRST, Cue.LAST, Cue.AVERAGE));
        Refusal.DAYS_WITHOUT_RECORDING.applyIf(subject == Subject.SLEEP || subject == Subject.STEPS);
        Phrase negation = negations.getFirst();
        boolean hasPlaceBefore = sentence.select(Cue.PLACE_NAME, Cue.HOME, Cue.WORK, Cue.ABROAD).stream()
                .anyMatch(place -> place.position() < negation.position());
        boolean isAboutPlace = subject == Subject.VISITS
                || (subject == Subject.MOVES && !hasPlaceBefore && !sentence.has(Cue.AREA, Cue.ABROAD));
        boolean followsActivity = sentence.phrases.subList(0, negation.position()).stream()
                .anyMatch(
                        phrase -> phrase.is(Mode.values()) || phrase.is(Sport.values()) || phrase.is(Subject.values()));
        Refusal.NEGATION_OF_PART.applyIf(followsActivity || (sentence.hasPlace() && !isAboutPlace));
        return true;
    }

    private Measure chooseBounded(Bound bound) {
        String unit = bound.unit();
        if (subject.isMoney()) {
            boolean mayBeCount =
                    !sentence.has(CurrencyWord.values()) && (sentence.has(Measure.DAYS) || sentence.isYesOrNo());
            Refusal.LIMIT_IN_OTHER_UNIT.applyIf(!unit.isEmpty() || mayBeCount);
            return Measure.AMOUNT;
        }
        if (subject == Subject.HEALTH) {
            String own =
                    sentence.findOnly(HealthKind.class).map(HealthKind::unit).orElse("");
            Refusal.LIMIT_IN_OTHER_UNIT.applyIf(unit.isEmpty() ? own.equals("s") : !unit.equals(own));
            return Measure.VALUE;
        }
        Optional<Measure> named = Stream.of(Measure.HEART_RATE, Measure.ENERGY, Measure.ELEVATION)
                .filter(measure -> sentence.has(measure) && (unit.isEmpty() || unit.equals(measure.unit())))
                .findFirst();
        if (named.isPresent()) {
            sentence.replace(named.get());
            sentence.replace(Cue.AVERAGE);
            return named.get();
        }
        // "A run of more than 10k" is about metres, since nobody runs a thousand times a day.
        boolean isThousands = bound.min().or(bound::max).orElseThrow().amount().doubleValue() >= 1_000;
        if (unit.isEmpty() && sentence.has(Sport.RUN) && isThousands) {
            return Measure.DISTANCE;
        }
        Optional<Measure> measure = Stream.of(Measure.values())
                .filter(one -> one.unit().equals(unit.isEmpty() ? "count" : unit))
                .findFirst();
        Refusal.LIMIT_IN_OTHER_UNIT.applyIf(measure.isEmpty() || (unit.isEmpty() && subject == Subject.SLEEP));
        return measure.orElseThrow();
    }

    /**
     * Decides whether records or days are held against the limit. "More than 20 photos" and "10,000 steps" are about
     * days, and so is whatever happens "in a day".
     */
    private void settleCountedThing(Measure bounded) {
        boolean isPerDay = sentence.select(Grouping.DAY).stream()
                .anyMatch(day -> !day.is(Cue.PLURAL) && !sentence.follows(day, Cue.WHAT));
        boolean isDaily = OperationCues.isDaily(subject);
        boolean isYesOrNo = sentence.isYesOrNo();
        // "Did I cycle more than 100 km in May" may be about the total, or about one ride.
        boolean mayBeTotal = isYesOrNo && !isPerDay && sentence.hasPeriod() && sentence.countDays() > 1;
        boolean isOneRecord =
                subject == Subject.WORKOUTS || subject == Subject.SLEEP || sentence.has(Cue.AT_ONCE) || namesRecord();
        boolean addsUp =
                sentence.findOnly(HealthKind.class).map(HealthKind::addsUp).orElse(true);
        Refusal.LIMIT_OF_TOTAL.applyIf(
                (isYesOrNo && sentence.has(Cue.TOTAL)) || (mayBeTotal && !isOneRecord && addsUp));
        boolean isCounted = isYesOrNo || sentence.has(Cue.HOW_OFTEN, Cue.HOW_MANY);
        if (isPerDay) {
            sentence.select(Grouping.DAY).forEach(day -> day.meanings().clear());
        }
        if (isDaily) {
            sentence.replace(Measure.NIGHTS, Measure.DAYS);
            sentence.replace(Cue.NIGHT);
        }
        boolean isOneDay = sentence.countDays() == 1 && isYesOrNo && subject != Subject.WORKOUTS;
        if (isCounted && (isDaily || isPerDay || isOneDay) && !sentence.has(Measure.values())) {
            sentence.add("days", Set.of(Measure.DAYS));
        }
        Refusal.LIMIT_OF_TOTAL.applyIf(
                !isDaily && (isPerDay || bounded == Measure.COUNT) && !sentence.has(Measure.DAYS));
        boolean isSummable = !isDaily && !WHOLE.contains(bounded) && bounded != Measure.HEART_RATE;
        if (isSummable && (isPerDay || !namesRecord())) {
            Refusal.LIMIT_OF_TOTAL.applyIf(sentence.has(Grouping.DAY));
            if (sentence.has(Measure.DAYS)) {
                sentence.add("", Set.of(Cue.DAILY_TOTAL));
            }
        }
    }

    /** "Walk" names a record in "days with a walk over 10 km", but is a verb in "days on which I walk over 10 km". */
    private boolean namesRecord() {
        return sentence.select(Cue.NOUN).stream().anyMatch(noun -> !sentence.follows(noun, Cue.I, Cue.NOT));
    }
}
