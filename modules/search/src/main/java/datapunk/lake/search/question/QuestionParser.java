package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns a sentence or keywords into a structured question. If any word is not understood, there is none. */
public record QuestionParser(NameLookup names, LocalDate today, ZoneId zone) {
    private static final int MAX_LENGTH = 200;
    private static final int MAX_WORDS = 30;

    /** Quotation marks, operators, exclusions, wildcards and comparisons. */
    private static final Pattern SEARCH_SYNTAX = Pattern.compile("[\"“”„«»*<>=]|\\p{L}:\\S|(?:^|\\s)-\\p{L}");

    private static final Pattern SEPARATOR =
            Pattern.compile("(?U)(?:[\\s,;!?()'’`´]|[.:](?![\\p{L}\\d-])|(?<=\\d)\\.(?=\\p{L})|(?<=\\p{L})-(?=\\w))+");

    /** Whether a text is short enough, and has none of the syntax of a search. */
    public static boolean mayBeQuestion(String text) {
        return text.length() <= MAX_LENGTH
                && !text.isBlank()
                && !SEARCH_SYNTAX.matcher(text).find();
    }

    /** Parses a text, first in the language that knows more of its words. The result may still be invalid. */
    public Optional<HistoryQuery> parse(String text) {
        if (!mayBeQuestion(text)) {
            return Optional.empty();
        }
        List<String> words = SEPARATOR
                .splitAsStream(text.replace("–", " - "))
                .filter(word -> !word.isEmpty())
                .toList();
        return Stream.of(Vocabulary.ENGLISH, Vocabulary.GERMAN)
                .filter(_ -> words.size() <= MAX_WORDS)
                .map(vocabulary -> new SentenceReader(vocabulary, words))
                .sorted(Comparator.comparingLong(reader -> -reader.countKnownWords()))
                .map(reader -> reader.read(names, today, zone))
                .filter(Sentence::isUnderstood)
                .findFirst()
                .flatMap(QuestionParser::interpret);
    }

    private static Optional<HistoryQuery> interpret(Sentence sentence) {
        Subject subject = SubjectChoice.choose(sentence);
        HistoryConditions conditions = new ConditionChoice(sentence, subject).choose();
        return Optional.of(new OperationChoice(sentence, subject).choose(conditions))
                .filter(_ -> sentence.isUnderstood());
    }
}
