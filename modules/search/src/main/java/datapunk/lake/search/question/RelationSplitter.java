package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.question.RelationMarker.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Divides a question into its main part and a related query.
 *
 * <p>The related query begins at a {@link RelationMarker}, and has as many of the following words as make a clause,
 * provided that the other words make a question. In "Wann war ich nach meiner Reise nach Japan zum ersten Mal
 * schwimmen", the clause is "meiner Reise nach Japan", since "zum ersten Mal" cannot follow its noun. The main part is
 * "Wann war ich zum ersten Mal schwimmen".
 */
final class RelationSplitter {
    private static final int MAX_CLAUSE = 14;

    /** These words say that both parts of a conjunction are meant, or that the other days are the second side. */
    private static final Pattern BOTH = Pattern.compile(
            "(?iU)\\b(?:(?:on|in) the same day(?! as| that| when| i\\b)|am (?:selben|gleichen) tag(?! wie| als| an dem)|both)\\b");

    private static final Pattern OTHER_DAYS = Pattern.compile(
            "(?iU) (?:than|vs|versus|compared (?:to|with)|als) (?:(?:on |an )?(?:the |all )?(?:other days|anderen tagen)|otherwise|sonst"
                    + "|(?:(?:on )?(?:the )?days )?(?:when |that )?i (?:don t|didn t|do not|did not)|(?:on )?days without)$");

    /** "How long after my trip did I swim" asks for the time in between. */
    private static final Pattern ELAPSED_TIME = Pattern.compile(
            "(?:.* )?(?:how (?:long|soon|many (?:hours|days|weeks|months|years))|wie (?:lange|viele (?:stunden|tage|wochen|monate|jahre)))");

    private static final Enum<?>[] RESUMING = {
        Cue.PAST,
        Cue.PRESENT,
        Cue.I,
        Cue.WITH,
        Cue.AVERAGE,
        Cue.TOTAL,
        Cue.EACH,
        Cue.MORE,
        Cue.MOST,
        Cue.FIRST,
        Cue.LAST,
        Cue.COST,
        Cue.PAY
    };

    private final QuestionParser parser;
    private final TypedWords words;
    private final boolean saysBoth;
    private final boolean namesOtherDays;

    /**
     * A question with a related query.
     *
     * @param yieldsToPlain whether its words may mean something simpler, as "while I was in Rome" is just a place
     */
    record Reading(Understood question, boolean yieldsToPlain) {}

    RelationSplitter(QuestionParser parser, TypedWords typed) {
        this.parser = parser;
        String text = typed.joinTyped(0, typed.size());
        saysBoth = BOTH.matcher(text).find();
        namesOtherDays = OTHER_DAYS.matcher(text).find();
        String rest = BOTH.matcher(OTHER_DAYS.matcher(text).replaceFirst("")).replaceAll("");
        words = saysBoth || namesOtherDays ? new TypedWords(typed.vocabulary, QuestionText.splitWords(rest)) : typed;
    }

    /** Returns the reading at the first marker that has one. */
    Optional<Reading> read() {
        for (int start = 0; start < words.size(); start++) {
            for (RelationMarker marker : RelationMarker.readAt(words, start)) {
                Optional<Reading> reading = isPlausible(marker, start) ? readAt(marker, start) : Optional.empty();
                if (reading.isPresent()) {
                    return reading;
                }
            }
        }
        return Optional.empty();
    }

    private boolean isPlausible(RelationMarker marker, int start) {
        boolean isAboutDays = saysBoth || words.joinFolded(0, start).matches(".*\\b(?:days|tage|tagen)\\b.*");
        return (marker.has(Trait.CONJUNCTION) ? isAboutDays : !saysBoth)
                && !(marker.kind().isOrder()
                        && ELAPSED_TIME.matcher(words.joinFolded(0, start)).matches())
                && AnchorClauseReader.mayFollow(marker, words, start + marker.length());
    }

    private Optional<Reading> readAt(RelationMarker marker, int start) {
        int from = start + marker.length();
        for (int end = Math.min(words.size(), from + MAX_CLAUSE); end > from; end--) {
            if (end < words.size() && !mayResumeAt(end, start == 0)) {
                continue;
            }
            List<String> rest = new ArrayList<>(words.typed);
            rest.subList(start, end).clear();
            var main = new TypedWords(words.vocabulary, rest);
            if (!new NameReader(main, parser.names(), false).isQuestion()) {
                continue;
            }
            var clause = new TypedWords(words.vocabulary, words.typed.subList(from, end));
            Optional<Reading> reading =
                    new AnchorClauseReader(parser, clause, marker).read().flatMap(anchor -> join(main, marker, anchor));
            if (reading.isPresent()) {
                return reading;
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the main part may go on at a word. The destination of "my trip to Rome" belongs to the trip, and a date is
     * never cut. In English, a clause within a question ends only before a verb or a word such as "on average".
     */
    private boolean mayResumeAt(int word, boolean isClauseFirst) {
        String text = words.folded.get(word);
        boolean isDestination =
                text.matches("to|nach") && words.findMeanings(word - 1, 1).contains(Subject.TRIPS);
        if (isDestination || text.matches("\\d.*") || words.folded.get(word - 1).matches("\\d\\d?")) {
            return false;
        }
        var next = new Words(text, words.findMeanings(word, words.measurePhrase(word)));
        return isClauseFirst
                || words.isGerman()
                || next.is(RESUMING)
                || (words.isKnown(word) && next.meanings().isEmpty());
    }

    private Optional<Reading> join(TypedWords main, RelationMarker marker, AnchorClause anchor) {
        try {
            List<QuestionPart> parts = new SentenceReader(main, parser.names(), parser.today(), parser.zone()).read();
            var rules =
                    new RelationRules(BirthdayPeriod.resolve(parts, parser.names(), parser.today()), marker, anchor);
            HistoryQuery query = rules.decide(parser.today(), namesOtherDays);
            return isJoin(query, marker, anchor)
                    ? Optional.of(new Reading(
                            new Understood(query, Rule.RELATED, List.of()), yieldsToPlain(query, marker, anchor)))
                    : Optional.empty();
        } catch (RefusalException _) {
            return Optional.empty();
        }
    }

    /** "On my last run" describes a run itself, and "days in Spain and Portugal" are a sum. */
    private boolean isJoin(HistoryQuery main, RelationMarker marker, AnchorClause anchor) {
        if (marker.has(Trait.CONJUNCTION)) {
            boolean areTwoPlaces = main.conditions().hasPlace() && anchor.isAbout(Subject.VISITS);
            return saysBoth || marker.length() > 1 || !areTwoPlaces;
        }
        if (main.subject().isMoney() && marker.has(Trait.PREPOSITION)) {
            // What was spent "on the concert" was not spent during it.
            return anchor.isAbout(Subject.TRIPS);
        }
        boolean isPlace = anchor.isAbout(Subject.VISITS) && !anchor.isDefinite() && !anchor.hasWinner();
        if (isPlace && marker.has(Trait.PREPOSITION)) {
            // Other subjects take a place by themselves. "Emails at work" may be those of a job, and Maja may be at
            // hers.
            return main.conditions()
                            .channel()
                            .filter(Set.of(Channel.CALL, Channel.CHAT)::contains)
                            .isPresent()
                    && !main.conditions().hasPerson()
                    && !marker.has(Trait.ORIGIN);
        }
        return !marker.has(Trait.PREPOSITION) || isMeasureOfWorkout(main) || !anchor.isAbout(main.subject());
    }

    private boolean yieldsToPlain(HistoryQuery main, RelationMarker marker, AnchorClause anchor) {
        if (anchor.isAbout(Subject.TRIPS)) {
            // A day trip has no night, and is known only as a visit.
            String place = anchor.query().conditions().place();
            return !place.isEmpty() && !parser.names().hasTripTo(place);
        }
        boolean isPlace = anchor.isAbout(Subject.VISITS) && !anchor.hasWinner();
        return marker.has(Trait.PREPOSITION)
                || marker.has(Trait.NEEDS_ARTICLE)
                || (marker.kind() == Kind.DURING && (isPlace || isMeasureOfWorkout(main)));
    }

    private static boolean isMeasureOfWorkout(HistoryQuery main) {
        return main.measure()
                .filter(Set.of(Measure.HEART_RATE, Measure.ENERGY)::contains)
                .isPresent();
    }
}
