package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.search.question.RelationMarker.Trait;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the relation that a marker means for a subject and an anchor. "After" is open-ended with "my trip to Rome",
 * the rest of the day with "work", and the following night in a question about sleep.
 */
final class RelationChoice {
    private static final Optional<String> NEXT_DAY = Optional.of("1");

    private static final Set<Subject> LASTING = Set.of(Subject.WORKOUTS, Subject.MOVES, Subject.EVENTS);
    private static final Set<Subject> BRIEF = Set.of(
            Subject.PLAYS,
            Subject.PHOTOS,
            Subject.CONTACT,
            Subject.POSTS,
            Subject.SEARCHES,
            Subject.PAGES,
            Subject.NOTES);

    private final RelationMarker marker;
    private final AnchorClause anchor;
    private final Sentence main;
    private final boolean isUnique;

    RelationChoice(RelationMarker marker, AnchorClause anchor, Sentence main) {
        this.marker = marker;
        this.anchor = anchor;
        this.main = main;
        boolean isHabit = main.has(Cue.HABIT, Cue.USUALLY) && !anchor.isLong();
        isUnique = !anchor.hasWinner() && (marker.has(Trait.ONE_ANCHOR) || (anchor.isDefinite() && !isHabit));
    }

    /** Whether the question has one anchor, or only those of one day. */
    boolean isSingle() {
        return isUnique || anchor.hasWinner() || anchor.isOnOneDay();
    }

    /** Whether the question is about no more than a day or so. */
    boolean isShort() {
        boolean isDuringOrOnItsDay = marker.days().isEmpty() && !marker.kind().isOrder() && !anchor.isLong();
        return isSingle() && (marker.has(Trait.ONE_DAY) || isDuringOrOnItsDay);
    }

    HistoryRelation choose(Subject subject) {
        Refusal.NIGHT_WITHOUT_SLEEP.applyIf(marker.has(Trait.ONLY_SLEEP) && subject != Subject.SLEEP);
        if (marker.kind() == Kind.DURING) {
            return chooseDuring(subject);
        }
        if (anchor.isBeginning() && marker.days().isEmpty() && marker.kind() != Kind.BEFORE) {
            return marker.kind() == Kind.SAME_DAY
                    ? relate(Kind.SAME_DAY, NEXT_DAY)
                    : relate(Kind.SINCE, Optional.empty());
        }
        if (marker.kind() == Kind.SINCE) {
            return relate(anchor.isAbout(Subject.EVENTS) ? Kind.SINCE : Kind.AFTER, Optional.empty());
        }
        // Sleep counts on the day of its end.
        if (anchor.isAbout(Subject.SLEEP)
                && marker.kind() == Kind.AFTER
                && !isSingle()
                && marker.days().orElse("1").equals("1")) {
            return relate(Kind.SAME_DAY, Optional.empty());
        }
        if (subject == Subject.SLEEP && isAboutOneNight()) {
            return switch (marker.kind()) {
                case BEFORE -> relate(Kind.SAME_DAY, NEXT_DAY);
                case AFTER -> relate(Kind.AFTER, NEXT_DAY);
                default -> relate(Kind.SAME_DAY, Optional.of("2"));
            };
        }
        boolean isOwnDay = marker.kind().isOrder()
                && marker.days().isEmpty()
                && !anchor.isLong()
                && (!isSingle() || anchor.isOnOneDay());
        return relate(marker.kind(), isOwnDay ? Optional.of(HistoryRelation.OWN_DAY) : marker.days());
    }

    /** Daily values have no "during a run", but "when I run" means the days. So does "on my first day at Acme". */
    private HistoryRelation chooseDuring(Subject subject) {
        if (anchor.isBeginning()) {
            return relate(Kind.SAME_DAY, NEXT_DAY);
        }
        // A run hardly ever starts during a song, so "running while listening to music" would be a false zero.
        Refusal.TWO_SUBJECTS.applyIf(
                LASTING.contains(subject) && BRIEF.contains(anchor.query().subject()));
        boolean isNamedAsDay = anchor.isAbout(Subject.EVENTS)
                && anchor.query().conditions().title().matches("(?iU).*(?:day|tag)\\b.*");
        boolean meansDays = marker.has(Trait.NEEDS_VERB)
                && (subject == Subject.STEPS || subject == Subject.SLEEP)
                && !anchor.isLong()
                && !anchor.hasWinner();
        return relate(isNamedAsDay || meansDays ? Kind.SAME_DAY : Kind.DURING, Optional.empty());
    }

    private boolean isAboutOneNight() {
        boolean isBare = marker.kind().isOrder() && marker.days().isEmpty() && !marker.has(Trait.BOTH_SIDES);
        boolean isOfAllNights = anchor.isLong()
                || anchor.isBeginning()
                || main.has(Cue.AVERAGE, Cue.TOTAL, Cue.MOST, Cue.MORE, Cue.PLURAL);
        return marker.has(Trait.NIGHT) || (isBare && (!isSingle() || !isOfAllNights));
    }

    private HistoryRelation relate(Kind kind, Optional<String> days) {
        boolean isImplied = kind.isOrder() && days.isEmpty();
        return new HistoryRelation(anchor.query(), kind, days, isUnique && !isImplied, Optional.empty());
    }
}
