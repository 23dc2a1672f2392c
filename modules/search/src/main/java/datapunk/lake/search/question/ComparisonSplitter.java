package datapunk.lake.search.question;

import datapunk.lake.bus.search.ComparedSides;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.QuestionPart.Hours;
import datapunk.lake.search.question.QuestionPart.Period;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.receipt.PurchaseKind;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Splits a comparison into one question for each side. "Or", "than" and "vs" divide it into segments. What all
 * segments have, such as a place or a mode, is what is compared, and all other words are shared:
 *
 * <pre>
 * was I at the gym more often | than | at the library in 2022
 *   was I at the gym more often in 2022
 *   was I at the library more often in 2022
 * </pre>
 */
final class ComparisonSplitter {
    private static final Enum<?>[] PREPOSITIONS = {Cue.IN, Cue.TO, Cue.FROM, Cue.WITH, Cue.BY, Cue.FOR};

    /** What the sides of a comparison can differ in. */
    enum Slot {
        PERIOD,
        HOURS,
        WEEKDAYS,
        PLACE,
        PERSON,
        MUSIC,
        TITLE,
        SERVICE,
        MOTION,
        CHANNEL,
        KIND,
        SUBJECT,
        DIRECTION
    }

    /** The questions of the sides, and what they differ in. */
    record Sides(List<List<QuestionPart>> questions, Set<Slot> compared) {}

    private static final Set<Slot> ACTIVITIES = EnumSet.of(Slot.MOTION, Slot.CHANNEL, Slot.KIND, Slot.SUBJECT);

    private final List<QuestionPart> parts;
    private final List<List<QuestionPart>> segments = new ArrayList<>();

    ComparisonSplitter(List<QuestionPart> parts) {
        this.parts = parts;
    }

    static boolean isComparison(List<QuestionPart> parts) {
        boolean hasComparative = parts.stream().anyMatch(part -> part.is(Cue.MORE, Cue.MOST));
        return parts.stream()
                .anyMatch(part -> part.is(Cue.VERSUS, Cue.COMPARE) || (hasComparative && part.is(Cue.OR, Cue.THAN)));
    }

    Sides split() {
        divideIntoSegments();
        Refusal.COMPARISON_WITHOUT_SIDES.applyIf(segments.size() < 2 || segments.size() > ComparedSides.MAX_SIDES);
        Set<Slot> compared = EnumSet.allOf(Slot.class);
        compared.removeIf(slot -> !isInEverySegment(Set.of(slot)));
        boolean isSameKind = !compared.isEmpty();
        if (!isSameKind) {
            // "More photos than emails" compares two activities, and "go to the gym or swim" one with a place.
            compared.addAll(ACTIVITIES);
            if (!isInEverySegment(compared)) {
                compared.add(Slot.PLACE);
            }
            Refusal.COMPARISON_WITHOUT_SIDES.applyIf(!isInEverySegment(compared));
        }
        return new Sides(
                segments.stream()
                        .map(own -> buildSide(own, compared, isSameKind))
                        .toList(),
                compared);
    }

    /** Commas are not read, so two alternatives in a row, as in "bike, car or train", also end a segment. */
    private void divideIntoSegments() {
        boolean hasConnector = parts.stream().anyMatch(part -> part.is(Cue.CONNECTORS));
        boolean hasAnd = parts.stream().anyMatch(part -> part.is(Cue.AND));
        segments.add(new ArrayList<>());
        for (QuestionPart part : parts) {
            List<QuestionPart> segment = segments.getLast();
            boolean followsSlot =
                    !segment.isEmpty() && findSlot(segment.getLast()).isPresent();
            // "Compare March and April", "compare March with April".
            boolean joins = !hasConnector
                    && (hasAnd ? part.is(Cue.AND) : followsSlot && segments.size() == 1 && isWithOrTo(part));
            if (part.is(Cue.CONNECTORS) || joins) {
                segments.add(new ArrayList<>());
            } else if (followsSlot && isAlternative(segment.getLast(), part)) {
                segments.add(new ArrayList<>(List.of(part)));
            } else {
                segment.add(part);
            }
        }
    }

    private boolean isWithOrTo(QuestionPart part) {
        return part.is(Cue.WITH, Cue.TO)
                && parts.stream().filter(one -> one.is(Cue.WITH, Cue.TO)).count() == 1;
    }

    private boolean isAlternative(QuestionPart before, QuestionPart part) {
        int next = parts.indexOf(part) + 1;
        boolean isListed = next < parts.size()
                && (parts.get(next).is(Cue.OR, Cue.AND)
                        || findSlot(parts.get(next)).equals(findSlot(part)));
        boolean isSameKind = findSlot(before).equals(findSlot(part)) && before.is(Cue.AREA) == part.is(Cue.AREA);
        return isListed && isSameKind && !findSlot(part).equals(Optional.of(Slot.SUBJECT));
    }

    private boolean isInEverySegment(Set<Slot> slots) {
        return segments.stream().allMatch(segment -> segment.stream().anyMatch(part -> isIn(slots, part)));
    }

    /** Puts the compared parts of one segment where the first segment has its own. */
    private List<QuestionPart> buildSide(List<QuestionPart> own, Set<Slot> compared, boolean isSameKind) {
        List<QuestionPart> side = new ArrayList<>();
        List<QuestionPart> missing = new ArrayList<>(own);
        for (List<QuestionPart> segment : segments) {
            for (int index = 0; index < segment.size(); index++) {
                QuestionPart part = segment.get(index);
                if (isIn(compared, part)) {
                    Set<Slot> replaced = isSameKind ? Set.of(findSlot(part).orElseThrow()) : compared;
                    Optional<QuestionPart> inherited = isSameKind ? findPreposition(segment, index) : Optional.empty();
                    moveParts(missing, replaced, inherited, side);
                } else if (!(part.is(PREPOSITIONS)
                        && index + 1 < segment.size()
                        && isIn(compared, segment.get(index + 1)))) {
                    side.add(part);
                }
            }
        }
        return side;
    }

    /** A part without a preposition inherits one, as "library" does in "at the gym or the library". */
    private static void moveParts(
            List<QuestionPart> from, Set<Slot> slots, Optional<QuestionPart> inherited, List<QuestionPart> to) {
        for (int index = 0; index < from.size(); index++) {
            if (isIn(slots, from.get(index))) {
                findPreposition(from, index).or(() -> inherited).ifPresent(to::add);
                to.add(from.set(index, new Words("")));
            }
        }
    }

    private static Optional<QuestionPart> findPreposition(List<QuestionPart> segment, int index) {
        return index > 0 && segment.get(index - 1).is(PREPOSITIONS)
                ? Optional.of(segment.get(index - 1))
                : Optional.empty();
    }

    private static boolean isIn(Set<Slot> slots, QuestionPart part) {
        return findSlot(part).filter(slots::contains).isPresent();
    }

    private static Optional<Slot> findSlot(QuestionPart part) {
        return Stream.of(Slot.values())
                .filter(slot -> switch (slot) {
                    case PERIOD -> part instanceof Period;
                    case HOURS -> part instanceof Hours || part.is(DayPart.values());
                    case WEEKDAYS -> part.is(DayOfWeek.values());
                    case PLACE -> part.is(Cue.PLACE_NAME, Cue.HOME, Cue.WORK, Cue.ABROAD);
                    case PERSON -> part.is(Cue.PERSON_NAME);
                    case MUSIC -> part.is(Cue.ARTIST_NAME, Cue.TRACK_NAME);
                    case TITLE -> part.is(Cue.TITLE_NAME);
                    case SERVICE -> part.is(Service.values());
                    case MOTION -> part.is(Mode.values()) || part.is(Sport.values());
                    case CHANNEL -> part.is(Channel.values());
                    case KIND ->
                        part.is(WatchKind.values())
                                || (part.is(PurchaseKind.values()) && part.is(Cue.NOUN))
                                || part.is(HealthKind.values());
                    case SUBJECT -> part.is(Subject.values());
                    case DIRECTION -> part.is(Cue.SEND, Cue.GET);
                })
                .findFirst();
    }
}
