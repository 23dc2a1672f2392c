package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.Sentence.Phrase;
import datapunk.lake.search.subject.RecordKind;
import java.util.Optional;

/** The words of a question that bear on its operation, and what several rules conclude from them. */
final class OperationCues {
    final Sentence sentence;
    final Subject subject;

    /** The phrase that names the grouping, or {@link Phrase#NONE}. */
    final Phrase group;

    /** The grouping that a word names. */
    final Optional<Grouping> by;

    /** The measure that a word names. */
    final Optional<Measure> measure;

    OperationCues(Sentence sentence, Subject subject) {
        this.sentence = sentence;
        this.subject = subject;
        by = sentence.findOnly(Grouping.class);
        group = sentence.select(Grouping.values()).stream().findFirst().orElse(Phrase.NONE);
        measure = sentence.findOnly(Measure.class);
    }

    /** Whether the subject has one value for each day, instead of records. */
    boolean isDaily() {
        return isDaily(subject);
    }

    static boolean isDaily(Subject subject) {
        return subject == Subject.STEPS || subject == Subject.SLEEP || subject == Subject.HEALTH;
    }

    /** Whether the values of a period have a total, which those of weight or heart rate do not. */
    boolean addsUp() {
        return sentence.findOnly(HealthKind.class).map(HealthKind::addsUp).orElse(true);
    }

    /** Whether records have titles that recur, so that "which" and "different" ask for them. */
    boolean hasTitles() {
        return RecordKind.of(subject).filter(RecordKind::hasTitle).isPresent();
    }

    boolean asksForAmount() {
        return measure.isPresent()
                || sentence.has(Cue.HOW_MANY, Cue.HOW_MUCH, Cue.HOW_OFTEN, Cue.HOW_LONG, Cue.TOTAL, Cue.PAY, Cue.COST);
    }

    /** Whether the group comes with "each", as in "per month" and "monthly". */
    boolean isForEachGroup() {
        return group.is(Cue.EACH) || sentence.follows(group, Cue.EACH);
    }

    /** Returns the measure that a word names, or else that of the question word. */
    Optional<Measure> findMeasure() {
        if (measure.isPresent()) {
            return measure;
        }
        if (subject.isMoney()) {
            return Optional.of(MoneyRules.findMeasure(sentence));
        }
        if (subject == Subject.HEALTH) {
            boolean countsDays = !addsUp()
                    && (sentence.has(Cue.HOW_OFTEN, Cue.HOW_MANY) || sentence.isYesOrNo())
                    && !sentence.has(Cue.MORE);
            Refusal.FREQUENCY_OF_DAILY_VALUES.applyIf(sentence.has(Cue.HOW_OFTEN) && addsUp());
            return countsDays ? Optional.of(Measure.DAYS) : Optional.empty();
        }
        if (sentence.has(Cue.HOW_LONG)) {
            return Optional.of(findLength());
        }
        if (sentence.has(Cue.HOW_MANY, Cue.HOW_OFTEN) || (sentence.has(Cue.HOW_MUCH) && sentence.has(Cue.PLURAL))) {
            Refusal.FREQUENCY_OF_DAILY_VALUES.applyIf(sentence.has(Cue.HOW_OFTEN) && isDaily());
            return Optional.of(Measure.COUNT);
        }
        // "How much music" and "how much did I exercise" ask for time.
        boolean isPastime = subject == Subject.PLAYS
                || subject == Subject.WATCHES
                || (subject == Subject.WORKOUTS && !sentence.has(Sport.values()))
                || sentence.has(Channel.CALL);
        return isPastime && sentence.has(Cue.HOW_MUCH) ? Optional.of(Measure.DURATION) : Optional.empty();
    }

    /** Returns the measure that "long" stands for. */
    Measure findLength() {
        return switch (subject) {
            case TRIPS -> Measure.NIGHTS;
            case HOMES -> Measure.DAYS;
            default -> Measure.DURATION;
        };
    }

    /** Returns the grouping that a word names, or else the one that "where", "who" or the subject implies. */
    Optional<Grouping> findGrouping() {
        if (by.isPresent()) {
            return by;
        }
        if (sentence.has(Cue.WHERE)) {
            return Optional.of(subject == Subject.VISITS ? Grouping.PLACE : Grouping.TOWN);
        }
        boolean asksWho = sentence.has(Cue.WHO);
        if (subject == Subject.PLAYS && (asksWho || !sentence.has(Cue.WHEN, Cue.LONGEST))) {
            return Optional.of(sentence.has(Cue.ARTIST_NAME) ? Grouping.TRACK : Grouping.ARTIST);
        }
        if (subject == Subject.CONTACT
                && (asksWho || !sentence.has(Cue.WHEN, Cue.LONGEST, Cue.PERSON_NAME, Cue.PLURAL))) {
            return Optional.of(Grouping.PERSON);
        }
        if (asksWho) {
            return Optional.of(Grouping.PERSON);
        }
        boolean asksForTitle = hasTitles() && !sentence.has(Cue.WHEN, Cue.LONGEST, Cue.TITLE_NAME);
        return asksForTitle ? Optional.of(Grouping.TITLE) : Optional.empty();
    }

    static boolean isInDays(Optional<Measure> measure) {
        return measure.equals(Optional.of(Measure.DAYS)) || measure.equals(Optional.of(Measure.NIGHTS));
    }
}
