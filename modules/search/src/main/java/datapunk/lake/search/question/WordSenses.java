package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.Sentence.Phrase;
import java.time.DayOfWeek;
import java.util.Set;

/**
 * Settles the words whose meaning depends on the others. "See" is watching with a film, meeting with a person and
 * visiting with a place.
 */
final class WordSenses {
    private final Sentence sentence;

    WordSenses(Sentence sentence) {
        this.sentence = sentence;
    }

    static boolean isAboutSleep(Sentence sentence) {
        return sentence.has(Subject.SLEEP)
                || sentence.collect(HealthKind.class).stream().anyMatch(HealthKind::isSleepPhase);
    }

    void settle() {
        settleNight();
        settleManner();
        settleDays();
        settleSenses();
        settleRecords();
        settleAppointments();
        settleMotion();
        settleTrips();
        settleHealth();
        dropRepeatedGroups();
        settleGroups();
    }

    /** "At night" limits the hours of all but sleep. */
    private void settleNight() {
        for (Phrase night : sentence.select(DayPart.NIGHT)) {
            night.meanings()
                    .removeAll(
                            isAboutSleep(sentence) ? Set.of(DayPart.NIGHT) : Set.of(Grouping.DAY, Cue.NIGHT, Cue.EACH));
        }
    }

    /** The length of the night is all that the lake can say to "how did I sleep last week". */
    private void settleManner() {
        if (sentence.has(Subject.SLEEP)
                && sentence.has(Cue.I, Cue.MY)
                && sentence.hasPeriod()
                && !sentence.has(Cue.BEDTIME)) {
            sentence.replace(Cue.HOW, Cue.HOW_LONG, sentence.countDays() > 1 ? Cue.AVERAGE : Cue.TOTAL);
        }
    }

    /** "Days" are a measure, except in "which days" and "best days". "How many Sundays" and "evenings" are days too. */
    private void settleDays() {
        for (Phrase days : sentence.select(Grouping.DAY)) {
            boolean isAsked = sentence.follows(days, Cue.WHAT, Cue.TOP, Cue.EACH, Cue.LONGEST)
                    || (days.position() == 0 && sentence.has(Cue.MOST));
            if (days.is(Cue.PLURAL) && !isAsked) {
                days.meanings().remove(Grouping.DAY);
                days.meanings().add(days.is(Cue.NIGHT) ? Measure.NIGHTS : Measure.DAYS);
            }
        }
        for (Phrase weekdays : sentence.select(DayOfWeek.values())) {
            if (sentence.follows(weekdays, Cue.HOW_MANY) && !sentence.has(Cue.NOUN) && !weekdays.is(Cue.WEEKEND)) {
                weekdays.meanings().add(Measure.DAYS);
            }
            Refusal.COUNT_OF_INTERVALS.applyIf(sentence.follows(weekdays, Cue.HOW_MANY) && weekdays.is(Cue.WEEKEND));
        }
        for (Phrase part : sentence.select(DayPart.values())) {
            boolean describesRecords =
                    sentence.select(Cue.NOUN).stream().anyMatch(noun -> noun.position() == part.position() + 1);
            if (sentence.follows(part, Cue.HOW_MANY) && !describesRecords) {
                part.meanings().add(Measure.DAYS);
            }
        }
        sentence.select(Cue.AND).stream()
                .filter(and -> sentence.follows(and, DayOfWeek.values()))
                .forEach(and -> and.meanings().clear());
        if (sentence.has(Measure.NIGHTS)
                && sentence.bound.isEmpty()
                && (sentence.hasPlace() || sentence.has(Subject.TRIPS))) {
            sentence.replace(Subject.SLEEP);
        }
    }

    private void settleSenses() {
        boolean hearsFromPerson = sentence.has(Cue.PERSON_NAME)
                || (sentence.has(Cue.WHO) && sentence.has(Cue.FROM) && !sentence.has(Subject.PLAYS));
        if (hearsFromPerson) {
            sentence.replace(Cue.HEAR, Subject.CONTACT, Cue.GET, Cue.HEAR);
        } else {
            sentence.replace(Cue.HEAR, Subject.PLAYS);
        }
        if (sentence.has(Subject.WATCHES, Service.NETFLIX, Service.YOUTUBE)) {
            sentence.replace(Cue.SEE, Subject.WATCHES);
        } else if (sentence.has(Cue.PERSON_NAME, Cue.WHO, Grouping.PERSON)) {
            sentence.replace(Cue.SEE, Subject.ENCOUNTERS);
        } else if (sentence.has(Cue.TITLE_NAME)) {
            sentence.replace(Cue.SEE, Cue.GO);
        } else {
            sentence.replace(Cue.SEE, Subject.VISITS);
        }
    }

    /** One writes posts and notes, visits websites, and meets or photographs people, without any contact or visit. */
    private void settleRecords() {
        if (sentence.has(Subject.POSTS, Subject.NOTES)) {
            sentence.select(Cue.WRITE, Cue.SEND).stream()
                    .filter(verb -> !verb.is(Channel.values()))
                    .forEach(verb -> verb.meanings().removeAll(Set.of(Cue.WRITE, Cue.SEND, Subject.CONTACT)));
        }
        if (sentence.has(Subject.PAGES)) {
            Refusal.SIGHTS.applyIf(sentence.has(Subject.VISITS) && sentence.hasPlace());
            sentence.select(Subject.VISITS)
                    .forEach(visit -> visit.meanings().removeAll(Set.of(Subject.VISITS, Cue.NOUN)));
        }
        if (sentence.has(Subject.ENCOUNTERS, Subject.EVENTS, Subject.PHOTOS, Subject.BIRTHDAYS)) {
            sentence.select(Grouping.PERSON).forEach(people -> people.meanings().remove(Subject.CONTACT));
        }
        if (sentence.has(Subject.HOMES)) {
            sentence.replace(Cue.HOME);
            // "Since when" asks for the last move there.
            sentence.select(Cue.WHEN).forEach(when -> when.meanings().remove(Cue.FIRST));
        }
    }

    /** Past appointments at a place that the lake knows are visits to it, which are there without a calendar. */
    private void settleAppointments() {
        if (sentence.has(Subject.EVENTS)) {
            sentence.replace(Subject.ENCOUNTERS);
        }
        if (sentence.has(Cue.TITLE_NAME) && sentence.has(Subject.EVENTS)) {
            sentence.replace(Subject.VISITS);
        }
        if (sentence.has(Subject.BIRTHDAYS)) {
            sentence.replace(Subject.EVENTS);
        }
        if (hasVenue() && !sentence.has(Cue.TITLE_NAME, Cue.NEXT, Cue.CALENDAR, Cue.PERSON_NAME)) {
            sentence.replace(Subject.EVENTS, Cue.GO);
        }
    }

    private boolean hasVenue() {
        return sentence.select(Cue.PLACE_NAME).stream().anyMatch(place -> !place.is(Cue.AREA));
    }

    private void settleMotion() {
        if (sentence.has(Subject.STEPS, Mode.WALK, HealthKind.FLOORS)) {
            sentence.select(Cue.ON_FOOT).forEach(phrase -> phrase.meanings().remove(Sport.RUN));
        }
        if (sentence.has(Subject.STEPS, HealthKind.FLOORS)) {
            sentence.replace(Mode.WALK);
            sentence.replace(Measure.ELEVATION);
        } else if (!sentence.has(Mode.values()) && !sentence.has(Sport.values())) {
            sentence.replace(Cue.RIDE, Mode.CYCLE);
            if (sentence.has(Measure.DISTANCE) || sentence.hasBoundIn("m")) {
                sentence.replace(Cue.ON_FOOT, Mode.WALK);
            }
        }
        // Only workouts have a heart rate, energy and elevation.
        if (sentence.has(Subject.WORKOUTS, HealthKind.HEART_RATE, HealthKind.ACTIVE_ENERGY, Measure.ELEVATION)) {
            sentence.replace(Mode.CYCLE, Sport.RIDE);
            sentence.replace(Mode.WALK, Sport.WALK);
        }
        // "How many metres did I climb".
        if (sentence.has(Measure.ELEVATION)) {
            sentence.replace(Measure.DISTANCE);
        }
        // Training at the gym is a visit, because few people record it.
        if (hasVenue() && !sentence.has(Sport.values()) && !sentence.has(Cue.NOUN)) {
            sentence.replace(Subject.WORKOUTS, Subject.VISITS);
        }
        if (sentence.has(Cue.HOW) && sentence.has(Cue.GO, Cue.TRAVEL) && !sentence.has(Mode.values())) {
            sentence.replace(Cue.HOW, Cue.WHAT, Grouping.MODE, Subject.MOVES);
        }
    }

    /** A train trip is a move, and a trip to the gym is a visit. */
    private void settleTrips() {
        for (Phrase trip : sentence.select(Subject.TRIPS)) {
            boolean isByMode =
                    sentence.select(Mode.values()).stream().anyMatch(mode -> sentence.follows(mode, Cue.BY, Cue.WITH));
            boolean isMove = sentence.follows(trip, Mode.values()) || (isByMode && !sentence.follows(trip, Cue.IN));
            if (trip.is(Cue.NOUN) && isMove) {
                trip.meanings().remove(Subject.TRIPS);
            } else if (trip.is(Cue.NOUN) && hasVenue()) {
                sentence.replace(Subject.TRIPS, Subject.VISITS);
            }
        }
    }

    /** With a workout, heart rate and calories are its measures. A phase of sleep has no measure but its length. */
    private void settleHealth() {
        if (sentence.has(Subject.WORKOUTS) || sentence.has(Sport.values())) {
            sentence.replace(HealthKind.HEART_RATE, Measure.HEART_RATE);
            sentence.replace(HealthKind.ACTIVE_ENERGY, Measure.ENERGY);
        } else if (sentence.has(HealthKind.values()) && isAboutSleep(sentence)) {
            boolean isPhase = sentence.collect(HealthKind.class).stream().allMatch(HealthKind::isSleepPhase);
            if (isPhase) {
                sentence.replace(Subject.SLEEP);
                sentence.replace(Measure.DURATION, Cue.HOW_LONG);
            }
        }
    }

    /** A word for a group only repeats a name in "the series Harbour Watch", and a record in "how many songs". */
    private void dropRepeatedGroups() {
        boolean countsPlays = sentence.has(Cue.HOW_MANY, Cue.TOTAL, Cue.AVERAGE)
                && !sentence.has(Cue.DIFFERENT, Cue.MOST, Cue.USUALLY);
        boolean asksForFrequency = sentence.has(Cue.HOW_OFTEN) && !sentence.has(Cue.MOST, Cue.EACH);
        boolean isAboutOnePlay = sentence.has(Cue.TRACK_NAME, Cue.FIRST, Cue.LAST, Cue.WHEN, Cue.MORE);
        boolean hasOtherGrouping = sentence.collect(Grouping.class).size() > 1;
        if (countsPlays || asksForFrequency || isAboutOnePlay || hasOtherGrouping) {
            sentence.replace(Grouping.TRACK);
        }
        if (sentence.has(Cue.ARTIST_NAME)) {
            sentence.replace(Grouping.ARTIST);
        }
        boolean isTimeOrFrequency = sentence.has(Cue.HOW_OFTEN, Cue.HOW_LONG, Measure.DURATION)
                && !sentence.has(Cue.MOST, Cue.EACH, Cue.WHAT);
        if (sentence.has(Cue.TITLE_NAME, Cue.MORE, Cue.WHEN, Cue.NOUN) || hasOtherGrouping || isTimeOrFrequency) {
            sentence.replace(Grouping.TITLE);
        }
    }

    private void settleGroups() {
        boolean isOfWorkouts = sentence.has(Subject.WORKOUTS) || sentence.has(Sport.values());
        sentence.replace(Cue.TYPE, isOfWorkouts ? Grouping.SPORT : Grouping.MODE);
        if (sentence.hasHours()
                || sentence.has(Cue.USUALLY)
                || (sentence.has(Grouping.HOUR) && sentence.has(Cue.HABIT))) {
            sentence.select(Cue.START).forEach(start -> start.meanings().clear());
        }
        // "What time" asks for the usual hour, or else for the time of a record.
        if (!sentence.has(Cue.USUALLY, Cue.HABIT, Cue.MOST, Cue.EACH, Cue.BY)) {
            sentence.replace(Grouping.HOUR, Cue.WHEN, Cue.CLOCK);
        }
        // The verb of "how long did it last".
        if (sentence.has(Cue.HOW_LONG, Cue.HOW_MANY)
                && sentence.has(Cue.NOUN)
                && sentence.phrases.getLast().text().equals("last")) {
            sentence.phrases.getLast().meanings().clear();
        }
    }
}
