package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the operation of a question. It refuses what is not about the user's past, and then takes the first
 * {@link Rule} whose words the question has. "When did I last run most" thus reaches the rule for "last", which refuses
 * it, and is not answered as if one of the two words were missing.
 */
final class OperationChoice {
    private static final int MAX_DAYS_AT = 7;

    /** Nobody plans these, so "when do I browse" asks for a habit, unlike "when do I fly". */
    private static final Set<Subject> PASTIMES =
            Set.of(Subject.WATCHES, Subject.PLAYS, Subject.POSTS, Subject.SEARCHES, Subject.PAGES, Subject.PHOTOS);

    private final OperationCues cues;
    private final Sentence sentence;

    OperationChoice(OperationCues cues) {
        this.cues = cues;
        sentence = cues.sentence;
    }

    Decision decide() {
        if (cues.subject.isMoney()) {
            return new MoneyRules(cues).decide();
        }
        if (isAboutNext()) {
            return new EndRules(cues).decideNext();
        }
        if (PASTIMES.contains(cues.subject)
                && sentence.has(Cue.WHEN)
                && sentence.has(Cue.HABIT)
                && !sentence.has(Cue.MOST)) {
            sentence.replace(Cue.HABIT, Cue.HABIT, Cue.USUALLY);
        }
        if (sentence.has(Cue.BEDTIME)) {
            return decideBedtime();
        }
        refuseOtherTopics();
        if (sentence.has(Cue.FIRST, Cue.LAST)) {
            return new EndRules(cues).decide(Rule.FIRST_OR_LAST);
        }
        if (isAboutHabit()) {
            Optional<Grouping> by =
                    sentence.has(Cue.WHEN) ? cues.by.or(() -> Optional.of(Grouping.HOUR)) : cues.findGrouping();
            return new Decision(Rule.MOST_COMMON, Operation.RANK, Optional.of(Measure.COUNT), by);
        }
        if (sentence.has(Cue.AVERAGE) && !isAverageOfEach()) {
            return decideAverage(Rule.STATED_AVERAGE);
        }
        if (isRate()) {
            return decideAverage(Rule.RATE);
        }
        if (sentence.has(Cue.MOST)) {
            return new SuperlativeRules(cues).decide();
        }
        if (isAboutWhereabouts()) {
            return new Decision(Rule.WHEREABOUTS, Operation.AT, cues.measure);
        }
        return new RecordRules(cues).decide().orElseGet(this::decideDateOrAmount);
    }

    private Decision decideBedtime() {
        boolean asksForTime = sentence.has(Cue.WHEN, Grouping.HOUR) || (sentence.has(Cue.NOUN) && cues.by.isEmpty());
        boolean isUsual = sentence.has(Cue.USUALLY, Cue.HABIT) && !sentence.has(Cue.FIRST, Cue.LAST, Cue.MOST);
        Refusal.BEDTIME.applyIf(!asksForTime || !isUsual || cues.asksForAmount());
        return new Decision(Rule.USUAL_BEDTIME, Operation.RANK, Optional.of(Measure.DAYS), Optional.of(Grouping.HOUR));
    }

    private Decision decideDateOrAmount() {
        if (sentence.has(Cue.WHEN)) {
            Refusal.TIME_OF_DAY.applyIf(sentence.countDays() <= 1);
            Refusal.DATE_OF_AMOUNT.applyIf(cues.measure.isPresent());
            return new EndRules(cues).decide(Rule.LATEST_DATE);
        }
        boolean asksWhatWasPlayed = cues.subject == Subject.PLAYS && sentence.has(Cue.WHAT) && !cues.asksForAmount();
        boolean asksForTitles = cues.hasTitles() && sentence.has(Cue.DIFFERENT);
        if (cues.by.isPresent() || sentence.has(Cue.WHERE, Cue.WHO) || asksWhatWasPlayed || asksForTitles) {
            return new GroupRules(cues).decide();
        }
        return new SumRules(cues).decide();
    }

    /** "When is the dentist appointment" needs no "next", and neither does "when was Maja's birthday". */
    private boolean isAboutNext() {
        boolean isInCalendar = cues.subject == Subject.EVENTS || cues.subject == Subject.BIRTHDAYS;
        Refusal.PLAN.applyIf(sentence.has(Cue.NEXT) && !isInCalendar);
        boolean isComing = cues.subject == Subject.BIRTHDAYS
                ? !sentence.hasPeriod() && !sentence.has(Cue.OVER)
                : sentence.has(Cue.PRESENT) && sentence.countDays() > 1;
        boolean asksWhen = sentence.has(Cue.WHEN) && !sentence.has(Cue.FIRST, Cue.LAST, Cue.MOST, Cue.USUALLY);
        return sentence.has(Cue.NEXT) || (isInCalendar && isComing && asksWhen);
    }

    /** "Usually" asks for the most common weekday, hour, place or the like, unless it goes with an amount. */
    private boolean isAboutHabit() {
        boolean asksForGroup = cues.by.isPresent()
                ? !cues.isForEachGroup() && cues.by.get() != Grouping.DAY
                : sentence.has(Cue.WHERE, Cue.WHO, Cue.WHEN)
                        || (sentence.has(Cue.WHAT) && (cues.hasTitles() || cues.subject == Subject.PLAYS));
        boolean isUsual = sentence.has(Cue.USUALLY) || (sentence.has(Cue.HABIT) && cues.group.is(Grouping.HOUR));
        return isUsual && asksForGroup && !cues.asksForAmount() && !cues.isDaily() && !sentence.has(Cue.MOST);
    }

    /** Whether "average" describes what is ranked, as in "the month with my highest average weight". */
    private boolean isAverageOfEach() {
        boolean isMean = sentence.has(Measure.HEART_RATE) || (!cues.addsUp() && cues.by.isPresent());
        boolean isRanked = sentence.has(Cue.MOST) || (cues.isForEachGroup() && !cues.group.is(Grouping.DAY));
        return (isMean && isRanked) || (sentence.has(Cue.USUALLY) && sentence.has(Cue.MOST));
    }

    private void refuseOtherTopics() {
        boolean isPersonal = sentence.has(Cue.I, Cue.MY, Cue.ME, Cue.MOST, Cue.TOTAL, Cue.AVERAGE)
                || Set.of(Subject.PHOTOS, Subject.CONTACT, Subject.EVENTS, Subject.BIRTHDAYS)
                        .contains(cues.subject);
        Refusal.GENERAL_KNOWLEDGE.applyIf(sentence.has(Cue.PRESENT) && !isPersonal);

        Refusal.DEFINITION.applyIf(
                sentence.has(Cue.PRESENT) && sentence.phrases.getLast().text().equals("mean"));

        boolean asksWhenInPresent = sentence.has(Cue.PRESENT, Cue.HABIT) && sentence.has(Cue.WHEN);
        boolean isAboutHistory = sentence.has(Cue.FIRST, Cue.LAST, Cue.MOST, Cue.USUALLY, Subject.HOMES)
                || cues.subject == Subject.EVENTS;
        Refusal.PLAN.applyIf(asksWhenInPresent && !isAboutHistory);

        boolean spendsTime =
                cues.measure.filter(measure -> measure != Measure.DISTANCE).isPresent()
                        || sentence.has(Cue.HOW_LONG, Cue.LONGEST)
                        || (sentence.has(Cue.WHERE) && !sentence.has(Cue.MOST));
        Refusal.MONEY_SPENT.applyIf(sentence.has(Cue.SPEND) && !spendsTime);

        boolean isOwnAmount = cues.measure.isPresent() || cues.isDaily() || sentence.has(Cue.I, Cue.ME);
        Refusal.PRICE.applyIf(sentence.has(Cue.HOW_MUCH) && !isOwnAmount);
    }

    /** Whether it asks for an average without saying so. "Per month" alone asks for each month's amount instead. */
    private boolean isRate() {
        if (sentence.has(Cue.MOST, Cue.TOTAL) || !cues.addsUp()) {
            return false;
        }
        boolean isAmountForEach =
                cues.isForEachGroup() && (cues.asksForAmount() || sentence.has(Cue.PLURAL) || cues.isDaily());
        if (!sentence.has(Cue.HABIT)) {
            return isAmountForEach && cues.group.is(Grouping.DAY, Grouping.WEEK);
        }
        return cues.by.isEmpty()
                ? cues.isDaily()
                : isAmountForEach && cues.by.get().isInterval();
    }

    private Decision decideAverage(Rule rule) {
        Refusal.AVERAGE_WITH_OTHER_QUESTION.applyIf(sentence.has(Cue.MOST, Cue.WHEN, Cue.WHERE, Cue.WHO));
        Optional<Measure> measure = cues.findMeasure();
        if (measure.isEmpty() && cues.by.isPresent() && sentence.has(Cue.PLURAL) && cues.subject != Subject.HEALTH) {
            measure = Optional.of(Measure.COUNT);
        }
        return new Decision(rule, Operation.AVERAGE, measure, cues.by);
    }

    private boolean isAboutWhereabouts() {
        boolean isDayAlone = sentence.phrases.isEmpty() && sentence.countDays() == 1;
        boolean asksWhatWasDone = sentence.has(Cue.WHAT) && sentence.has(Cue.DO, Subject.VISITS) && cues.by.isEmpty();
        boolean isAtVenue =
                sentence.select(Cue.PLACE_NAME, Cue.HOME, Cue.WORK).stream().anyMatch(place -> !place.is(Cue.AREA));
        Refusal.CONTENT_OF_RECORD.applyIf(
                asksWhatWasDone && sentence.has(Cue.DO) && isAtVenue && cues.subject == Subject.VISITS);
        boolean asksForTownAtTime = sentence.time.isPresent() && cues.by.isPresent();
        return (isDayAlone || sentence.has(Cue.WHERE, Grouping.PLACE) || asksWhatWasDone || asksForTownAtTime)
                && cues.subject == Subject.VISITS
                && !sentence.has(Cue.PLACE_KIND)
                && !cues.asksForAmount()
                && sentence.countDays() <= MAX_DAYS_AT;
    }
}
