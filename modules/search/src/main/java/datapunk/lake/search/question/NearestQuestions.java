package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.QuestionPart.Period;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.text.PhraseLists;
import datapunk.lake.search.text.Tokens;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes what to ask instead of a question that was declined. First comes the question itself without a phrase: "how
 * often did I swim in the sea" becomes "how often did I swim". Then come standard questions about the day, the subject
 * or the name that it has. A proposal is only ever offered, and never answered in place of the question.
 */
public final class NearestQuestions {
    private static final int MAX_LEFT_OUT = 5;
    private static final Enum<?>[] PHRASE_STARTS = {
        Cue.IN, Cue.TO, Cue.FROM, Cue.WITH, Cue.BY, Cue.FOR, Cue.AND, Cue.OR, Cue.THAN, Cue.NOT, Cue.MORE, Cue.EACH
    };

    private static final Pattern REQUEST = Pattern.compile("(?i)(?:show|tell|give|zeige?|sage?|gib) (?:me|mir) ");

    /** The meaning, and the questions in English and German. */
    private static final List<String[]> STANDARD = PhraseLists.readLines("nearest").stream()
            .map(line -> line.split(" \\| ", -1))
            .toList();

    private final QuestionParser parser;
    private final String question;
    private final TypedWords words;

    /** The question as it was typed, split at spaces and without its question mark. */
    private final List<String> chunks;

    /** A question that is understood, and the words of the declined one that were left out to get it. */
    public record Proposal(String text, HistoryQuery query, List<String> leftOut) {}

    /** Proposals for a text that {@link QuestionParser#mayBeQuestion} accepts. */
    public NearestQuestions(QuestionParser parser, String text) {
        this.parser = parser;
        question = QuestionText.selectQuestion(text, parser.names());
        words = TypedWords.readInBothLanguages(QuestionText.splitWords(question))
                .getFirst();
        chunks = List.of(question.replaceFirst("[\\s?!.]+$", "").split("\\s+", -1));
    }

    /** Whether the text is worded as a question about the user, and is not just a search for some words. */
    public boolean isAboutUser() {
        Sentence possible = words.possible;
        boolean beginsAsQuestion =
                !possible.phrases.isEmpty() && possible.phrases.getFirst().is(Cue.QUESTION_WORDS);
        boolean asks = beginsAsQuestion
                || possible.isYesOrNo()
                || question.endsWith("?")
                || REQUEST.matcher(question).lookingAt();
        boolean hasSubject = possible.has(Subject.values()) || possible.has(HealthKind.values());
        return asks && (possible.has(Cue.I, Cue.MY, Cue.ME) || (hasSubject && !possible.has(Cue.REFUSED)));
    }

    /** Lists the proposals lazily, the nearest first. */
    public Stream<Proposal> propose(List<String> unknownWords) {
        Stream<List<String>> shorter =
                unknownWords.isEmpty() ? listWithoutOnePhrase() : Stream.of(dropUnknown(unknownWords));
        Stream<Proposal> shortened = shorter.flatMap(kept -> {
            List<String> leftOut = new ArrayList<>(chunks);
            kept.forEach(leftOut::remove);
            return parse(String.join(" ", kept).replaceFirst(",$", "") + "?", leftOut).stream();
        });
        Stream<Proposal> standard = Stream.of(this)
                .flatMap(NearestQuestions::listStandard)
                .flatMap(text -> parse(text, List.of()).stream());
        return Stream.concat(shortened, standard);
    }

    private Optional<Proposal> parse(String text, List<String> leftOut) {
        return parser.parseWords(QuestionText.splitWords(text)) instanceof Understood understood
                ? Optional.of(new Proposal(text, understood.query(), leftOut))
                : Optional.empty();
    }

    /**
     * Drops the words from the first unknown one to the last, and the prepositions or the related query that they belong to. Nothing is
     * left of a question that would lose the word after "I" or "how many".
     */
    private List<String> dropUnknown(List<String> unknownWords) {
        List<Integer> unknown = IntStream.range(0, chunks.size())
                .filter(chunk ->
                        QuestionText.splitWords(chunks.get(chunk)).stream().anyMatch(unknownWords::contains))
                .boxed()
                .toList();
        if (unknown.isEmpty()) {
            return List.of();
        }
        int start = IntStream.range(0, unknown.getFirst())
                .filter(chunk -> RelationMarker.isOrderWord(Tokens.fold(chunks.get(chunk)))
                        && !PeriodParser.mayHaveDate(Tokens.fold(chunks.get(chunk + 1))))
                .max()
                .orElse(unknown.getFirst());
        List<String> kept = new ArrayList<>(chunks.subList(0, start));
        while (!kept.isEmpty() && isIntroduction(kept.getLast())) {
            kept.removeLast();
        }
        kept.addAll(chunks.subList(unknown.getLast() + 1, chunks.size()));
        boolean isBroken = IntStream.range(1, words.size())
                .anyMatch(word -> unknownWords.contains(words.typed.get(word))
                        && words.folded.get(word - 1).matches("i|many|much|viele?"));
        return isBroken ? List.of() : kept;
    }

    private boolean isIntroduction(String chunk) {
        return words.vocabulary
                .find(Tokens.fold(chunk))
                .map(meanings -> new Words(chunk, meanings))
                .filter(word -> word.is(PHRASE_STARTS)
                        || word.is(Cue.MY)
                        || (word.meanings().isEmpty() && chunk.length() <= "einem".length()))
                .isPresent();
    }

    /** Leaves out the words from one preposition or conjunction on, beginning with the last and shortest phrase. */
    private Stream<List<String>> listWithoutOnePhrase() {
        return IntStream.iterate(chunks.size() - 1, start -> start > 1, start -> start - 1)
                .filter(start -> RelationMarker.isOrderWord(Tokens.fold(chunks.get(start)))
                        || new Words(
                                        "",
                                        words.vocabulary
                                                .find(Tokens.fold(chunks.get(start)))
                                                .orElse(Set.of()))
                                .is(PHRASE_STARTS))
                .boxed()
                .flatMap(start -> IntStream.rangeClosed(start + 1, Math.min(chunks.size(), start + MAX_LEFT_OUT))
                        .mapToObj(end -> Stream.concat(
                                        chunks.subList(0, start).stream(), chunks.subList(end, chunks.size()).stream())
                                .toList()));
    }

    private Stream<String> listStandard() {
        List<QuestionPart> parts;
        try {
            parts = new SentenceReader(words, parser.names(), parser.today(), parser.zone()).read();
        } catch (RefusalException _) {
            return Stream.empty();
        }
        Stream<String> days = parts.stream()
                .flatMap(part -> part instanceof Period(String _, Days day)
                                && day.first().equals(day.last())
                        ? Stream.of(day.first())
                        : Stream.empty())
                .map(day -> words.isGerman()
                        ? "Wo war ich am "
                                + DateTimeFormatter.ofPattern("d. MMMM uuuu", Locale.GERMAN)
                                        .format(day) + "?"
                        : "Where was I on "
                                + DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH)
                                        .format(day) + "?");
        Stream<String> others = STANDARD.stream()
                .flatMap(row -> parts.stream()
                        .filter(part -> part.is(Vocabulary.parseMeaning(row[0])))
                        .limit(1)
                        .map(part -> row[words.isGerman() ? 2 : 1].replace("#", ((Words) part).text())));
        return Stream.concat(days, others);
    }
}
