package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.util.Optional;
import java.util.Set;

/** Decides what a question is about, once {@link WordSenses} has settled its words. */
final class SubjectChoice {
    /** The subjects that go with "get", as in "how much sleep did I get". */
    private static final Set<Subject> OBTAINED =
            Set.of(Subject.CONTACT, Subject.STEPS, Subject.SLEEP, Subject.PLAYS, Subject.HEALTH);

    private static final Set<Subject> WITH_MOTION =
            Set.of(Subject.VISITS, Subject.TRIPS, Subject.MOVES, Subject.WORKOUTS);

    private static final Set<Subject> WITH_PEOPLE = Set.of(
            Subject.CONTACT, Subject.PLAYS, Subject.EVENTS, Subject.ENCOUNTERS, Subject.BIRTHDAYS, Subject.PHOTOS);

    private SubjectChoice() {}

    static Subject choose(Sentence sentence) {
        new WordSenses(sentence).settle();
        if (MoneySenses.isAboutMoney(sentence)) {
            return MoneySenses.chooseSubject(sentence);
        }
        Set<Subject> subjects = sentence.collect(Subject.class);
        sentence.phrases.stream()
                .flatMap(phrase -> phrase.meanings().stream())
                .flatMap(meaning -> findSubjectOf(meaning).stream())
                .forEach(subjects::add);
        Refusal.TWO_SUBJECTS.applyIf(subjects.size() > 1);
        Subject subject =
                subjects.isEmpty() ? infer(sentence) : subjects.iterator().next();
        refuseWordsOfOtherSubjects(sentence, subject);
        boolean isTimeWithoutUnit = sentence.select(Measure.DURATION).stream().allMatch(word -> word.is(Cue.SIZE));
        if (subject == Subject.TRIPS && isTimeWithoutUnit) {
            sentence.replace(Measure.DURATION, Measure.NIGHTS);
        }
        return subject;
    }

    /** Returns the subject that a condition can only belong to. */
    private static Optional<Subject> findSubjectOf(Enum<?> meaning) {
        return switch (meaning) {
            case Mode _ -> Optional.of(Subject.MOVES);
            case Sport _ -> Optional.of(Subject.WORKOUTS);
            case Channel _ -> Optional.of(Subject.CONTACT);
            case Service service when service.isMessenger() -> Optional.of(Subject.CONTACT);
            case WatchKind _ -> Optional.of(Subject.WATCHES);
            case HealthKind _ -> Optional.of(Subject.HEALTH);
            default -> Optional.empty();
        };
    }

    private static void refuseWordsOfOtherSubjects(Sentence sentence, Subject subject) {
        boolean isMutual = sentence.has(Cue.MUTUAL) && subject != Subject.ENCOUNTERS && subject != Subject.EVENTS;
        Refusal.SENDING_WITHOUT_CONTACT.applyIf(
                (sentence.has(Cue.SEND, Cue.ME) || isMutual) && subject != Subject.CONTACT);
        Refusal.RECEIVING_WITHOUT_CONTACT.applyIf(sentence.has(Cue.GET) && !OBTAINED.contains(subject));
        Refusal.COMPANY_UNKNOWN.applyIf(sentence.has(Cue.WHO, Cue.PERSON_NAME) && !WITH_PEOPLE.contains(subject));
        Refusal.NIGHT_WITHOUT_SLEEP.applyIf(
                sentence.has(Cue.NIGHT) && !sentence.has(Measure.NIGHTS) && !WordSenses.isAboutSleep(sentence));
        Refusal.TRAVELLING_WITHOUT_MOTION.applyIf(
                sentence.has(Cue.TRAVEL, Cue.VEHICLE, Cue.RIDE) && !WITH_MOTION.contains(subject));
        Refusal.VIDEOS_RECORDED.applyIf(sentence.has(Cue.VIDEO) && subject != Subject.WATCHES);
        boolean hasWatching = sentence.select(Subject.WATCHES).stream()
                .anyMatch(word -> !word.is(Cue.NOUN, Cue.TITLE_NAME, Grouping.TITLE));
        Refusal.FILMS_IN_GENERAL.applyIf(subject == Subject.WATCHES
                && sentence.has(Cue.PRESENT, Cue.TOP)
                && !sentence.has(Cue.I, Cue.MY)
                && !hasWatching);
        Refusal.MANNER.applyIf(sentence.has(Cue.HOW));
        Refusal.CALORIES_EATEN.applyIf(sentence.has(Cue.MAY_BE_FOOD)
                && subject == Subject.HEALTH
                && sentence.has(Cue.I)
                && !sentence.has(Cue.BURN));
    }

    /** Finds the subject of a question that has no word for one. */
    private static Subject infer(Sentence sentence) {
        boolean hasLocation = sentence.hasPlace() || sentence.has(Grouping.PLACE, Grouping.TOWN, Grouping.COUNTRY);
        if (sentence.has(Service.NETFLIX, Service.YOUTUBE, Service.SPOTIFY)) {
            return sentence.has(Service.SPOTIFY) ? Subject.PLAYS : Subject.WATCHES;
        }
        if (sentence.has(Measure.ELEVATION)) {
            return Subject.WORKOUTS;
        }
        if (sentence.has(Measure.DISTANCE) || (sentence.has(Cue.TRAVEL) && sentence.hasBoundIn("m"))) {
            boolean isOwnMotion = sentence.has(Cue.TRAVEL, Cue.I) || sentence.hasPeriod();
            Refusal.DISTANCE_BETWEEN_PLACES.applyIf(
                    sentence.has(Cue.VEHICLE, Cue.LONGEST, Cue.FROM, Cue.TO) || !isOwnMotion);
            return Subject.MOVES;
        }
        if (sentence.has(Cue.TRAVEL) && !hasLocation && sentence.countDays() > 1) {
            return inferTravel(sentence);
        }
        if (sentence.has(Cue.WITH) && sentence.has(Cue.PERSON_NAME, Cue.WHO) && !hasLocation) {
            return sentence.has(Measure.DURATION, Cue.HOW_LONG, Cue.LONGEST) ? Subject.EVENTS : Subject.ENCOUNTERS;
        }
        Refusal.NO_SUBJECT.applyIf(!hasLocation && !sentence.has(Cue.WHERE, Cue.DO) && !sentence.phrases.isEmpty());
        Refusal.TRAVEL_TIME_TO_PLACE.applyIf(
                sentence.has(Cue.TRAVEL, Cue.VEHICLE) && sentence.has(Cue.HOW_LONG, Measure.DURATION, Cue.LONGEST));
        return Subject.VISITS;
    }

    /** "How often did I travel" is about trips, but "on which weekday did I travel most" about the distance covered. */
    private static Subject inferTravel(Sentence sentence) {
        if (sentence.has(Measure.DURATION)) {
            return Subject.MOVES;
        }
        boolean asksHowMuch = sentence.has(Cue.MOST, Cue.HOW_MUCH, Cue.MORE)
                && !sentence.has(Cue.HOW_OFTEN, Cue.HOW_LONG, Cue.LONGEST, Cue.WHERE)
                && !sentence.has(Measure.values());
        if (asksHowMuch) {
            sentence.replace(Cue.TRAVEL, Measure.DISTANCE);
        }
        return asksHowMuch ? Subject.MOVES : Subject.TRIPS;
    }
}
