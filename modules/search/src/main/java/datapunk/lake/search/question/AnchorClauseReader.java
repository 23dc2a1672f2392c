package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.QuestionPart.Clock;
import datapunk.lake.search.question.QuestionPart.Unknown;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.question.RelationMarker.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the words after a {@link RelationMarker}, such as "I ran more than 10 km", "my last trip to Rome" or "my
 * wedding". Their subject and conditions are chosen as in a question. Words that make no such clause may be the title
 * of a trip, a workout or an appointment.
 */
final class AnchorClauseReader {
    /** Without an article, these are times of day and not the appointments of that name. */
    private static final Pattern MEAL = Pattern.compile("breakfast|lunch|dinner|\\w*essen|fruhstuck");

    /** An anchor is a whole stay, so "after I got home" would begin when the user left again. */
    private static final Pattern ARRIVAL =
            Pattern.compile(".*\\b(?:arriv\\w+|(?:got|get|came|come) (?:to|home)|nach hause)\\b.*");

    private static final Pattern MOVING_HOUSE = Pattern.compile(".*\\b(?:mov\\w+|relocat\\w+|\\w*gezogen|umzug)\\b.*");
    private static final Enum<?>[] PREPOSITIONS = {Cue.IN, Cue.TO, Cue.FROM, Cue.WITH};
    private static final Enum<?>[] NAMES = {
        Cue.PLACE_NAME,
        Cue.HOME,
        Cue.WORK,
        Cue.ABROAD,
        Cue.PERSON_NAME,
        Cue.ARTIST_NAME,
        Cue.TRACK_NAME,
        Cue.TITLE_NAME,
        Cue.MY,
        Cue.POSSESSIVE
    };

    private final QuestionParser parser;
    private final TypedWords words;
    private final RelationMarker marker;
    private final Determiner determiner;
    private final AnchorTitles titles;

    AnchorClauseReader(QuestionParser parser, TypedWords words, RelationMarker marker) {
        this.parser = parser;
        this.words = words;
        this.marker = marker;
        determiner = Determiner.of(words.folded.getFirst());
        titles = new AnchorTitles(parser.names(), words, determiner);
    }

    /** Whether words may follow a marker at all. This spares most questions the lookup of titles. */
    static boolean mayFollow(RelationMarker marker, TypedWords words, int start) {
        String word = words.folded.get(start);
        if (marker.has(Trait.NEEDS_VERB)) {
            return word.matches("i|we|ich|wir") || word.endsWith("ing");
        }
        boolean hasArticle = Determiner.of(word) != Determiner.NONE;
        if (marker.has(Trait.PREPOSITION)) {
            return hasArticle
                    || words.folded.get(start - 1).matches("at|beim|im")
                    || words.findMeanings(start, 1).contains(Subject.TRIPS);
        }
        return hasArticle || !marker.has(Trait.NEEDS_ARTICLE);
    }

    Optional<AnchorClause> read() {
        String text = words.joinFolded(0, words.size());
        if ((ARRIVAL.matcher(text).matches() && marker.kind().isOrder())
                || MEAL.matcher(text).matches()) {
            return Optional.empty();
        }
        Optional<AnchorClause> clause = readSentence(text);
        boolean isAppointment = clause.filter(
                        one -> !one.query().conditions().title().isEmpty() && one.isAbout(Subject.EVENTS))
                .isPresent();
        if (titles.namesStartOfJob()) {
            return titles.findStartOfJob().or(() -> clause.filter(_ -> !isAppointment));
        }
        if (isAppointment) {
            return titles.find(Subject.TRIPS, Subject.WORKOUTS).or(() -> clause);
        }
        return clause.or(() -> titles.find(Subject.TRIPS, Subject.WORKOUTS, Subject.EVENTS));
    }

    private Optional<AnchorClause> readSentence(String text) {
        try {
            List<QuestionPart> parts = new ArrayList<>(SentenceReader.readClause(words, parser));
            // "With" only joins the clause to the days in "days with a run".
            if (parts.size() > 1
                    && parts.getFirst().is(Cue.WITH)
                    && !parts.get(1).is(Cue.PERSON_NAME)) {
                parts.removeFirst();
            }
            if (!isClause(parts)) {
                return Optional.empty();
            }
            if (marker.has(Trait.EACH_DAY) || marker.has(Trait.ONE_DAY)) {
                parts.add(new Words("days", Measure.DAYS));
            }
            if (marker.has(Trait.ONE_DAY)) {
                parts.add(new Words("when", Cue.WHEN));
            }
            return interpret(Sentence.of(parts, parser.today()), text);
        } catch (RefusalException _) {
            return Optional.empty();
        }
    }

    private boolean isClause(List<QuestionPart> parts) {
        long persons = parts.stream().filter(part -> part.is(Cue.I)).count();
        boolean asks = parts.stream()
                .anyMatch(part -> part instanceof Unknown
                        || part instanceof Clock
                        || part.is(Cue.QUESTION_WORDS)
                        || part.is(Cue.CONNECTORS)
                        || part.is(Cue.AND, Cue.MORE, Cue.TOTAL, Cue.AVERAGE, Cue.EACH, Cue.DIFFERENT, Cue.BEDTIME)
                        || (part.is(Cue.VAGUE) && !((Words) part).text().startsWith("recent")));
        if (asks
                || persons > 1
                || parts.stream().noneMatch(Words.class::isInstance)
                || parts.getLast().is(Cue.MY)) {
            return false;
        }
        if (persons == 1) {
            return isVerbClause(parts);
        }
        return marker.has(Trait.CONJUNCTION) || endsWithNounPhrase(parts);
    }

    /** It begins with "I" or "the last time I". A German one ends with its auxiliary verb, and the rest is the main part's. */
    private boolean isVerbClause(List<QuestionPart> parts) {
        boolean beginsWithUser =
                parts.stream().takeWhile(part -> !part.is(Cue.I)).allMatch(part -> part.is(Cue.FIRST, Cue.LAST));
        boolean goesOn =
                parts.stream().dropWhile(part -> !part.is(Cue.PAST)).skip(1).anyMatch(Words.class::isInstance);
        return beginsWithUser && !(words.isGerman() && goesOn);
    }

    /** Only names, dates and limits may follow the last noun, or else the first word for a subject. */
    private static boolean endsWithNounPhrase(List<QuestionPart> parts) {
        int head = IntStream.range(0, parts.size())
                .filter(part -> parts.get(part).is(Cue.NOUN, Cue.TITLE_NAME, Subject.STEPS, Subject.SLEEP))
                .max()
                .orElseGet(() -> (int) parts.stream()
                        .takeWhile(part -> !part.is(Sport.values())
                                && !part.is(Mode.values())
                                && !part.is(Subject.values())
                                && !part.is(Cue.PLACE_NAME, Cue.WORK))
                        .count());
        return !parts.getLast().is(PREPOSITIONS)
                && parts.stream()
                        .skip(head + 1L)
                        .allMatch(part -> !(part instanceof Words)
                                || part.is(PREPOSITIONS)
                                || part.is(NAMES)
                                || part.is(Service.values()));
    }

    private Optional<AnchorClause> interpret(Sentence sentence, String text) {
        if (sentence.has(Cue.TRAVEL) && !sentence.has(Mode.values()) && sentence.bound.isEmpty()) {
            sentence.replace(Cue.TRAVEL, Subject.TRIPS);
        }
        boolean isArea = sentence.has(Cue.AREA)
                && !sentence.has(Cue.NOUN)
                && marker.kind().isOrder();
        var interpreter = new SentenceInterpreter(sentence);
        OperationCues cues = interpreter.readCues();
        boolean isMove =
                cues.subject == Subject.HOMES && MOVING_HOUSE.matcher(text).matches();
        boolean isPlaceless = !sentence.hasPlace() && (isMove || cues.subject == Subject.VISITS);
        boolean lacksPerson = cues.subject == Subject.ENCOUNTERS && !sentence.has(Cue.PERSON_NAME);
        if (isPlaceless || lacksPerson || (cues.by.isPresent() && !sentence.has(Cue.MOST))) {
            return Optional.empty();
        }
        HistoryQuery query = interpreter.build(isMove ? decide(Operation.LAST) : decideOperation(cues));
        if (query.by().orElse(Grouping.DAY) != Grouping.DAY) {
            return Optional.empty();
        }
        // "After Japan" is after the journey home.
        if (isArea
                && cues.subject == Subject.VISITS
                && parser.names().hasTripTo(query.conditions().place())) {
            query = interpreter.build(decideOperation(cues), Subject.TRIPS);
        }
        return Optional.of(
                new AnchorClause(query, isArea || namesOneRecord(sentence, query), isMove || sentence.has(Cue.START)));
    }

    /** "After the workout" may be a habit, unlike "after my workout" and "after the trip". */
    private boolean namesOneRecord(Sentence sentence, HistoryQuery query) {
        if (sentence.has(Cue.PLURAL) || marker.has(Trait.EACH_DAY)) {
            return false;
        }
        if (sentence.has(Cue.TITLE_NAME)) {
            return titles.namesOne(query.conditions().title()) || (sentence.has(Cue.NOUN) && determiner.isDefinite());
        }
        return sentence.has(Cue.NOUN)
                && (query.subject() == Subject.TRIPS ? determiner.isDefinite() : determiner == Determiner.POSSESSIVE);
    }

    private static Decision decideOperation(OperationCues cues) {
        Sentence sentence = cues.sentence;
        Refusal.END_WITH_OTHER_OPERATION.applyIf(Stream.of(Cue.FIRST, Cue.LAST, Cue.NEXT, Cue.MOST)
                        .filter(sentence::has)
                        .count()
                > 1);
        if (sentence.has(Cue.MOST)) {
            sentence.replace(Measure.DAYS);
            var settled = new OperationCues(sentence, cues.subject);
            return cues.subject.isMoney() ? new MoneyRules(settled).decide() : new SuperlativeRules(settled).decide();
        }
        if (sentence.has(Cue.DAILY_TOTAL)) {
            return new Decision(Rule.RELATED, Operation.COUNT, Optional.of(Measure.DAYS), Optional.of(Grouping.DAY));
        }
        Refusal.DATE_OF_AMOUNT.applyIf(
                cues.measure.filter(measure -> measure != Measure.DAYS).isPresent());
        if (sentence.has(Cue.FIRST, Cue.LAST)) {
            return decide(sentence.has(Cue.FIRST) ? Operation.FIRST : Operation.LAST);
        }
        return decide(sentence.has(Cue.NEXT) ? Operation.NEXT : Operation.LIST);
    }

    private static Decision decide(Operation operation) {
        return new Decision(Rule.RELATED, operation, Optional.empty());
    }
}
