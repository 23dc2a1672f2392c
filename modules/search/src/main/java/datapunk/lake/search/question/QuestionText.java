package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.search.question.NameLookup.Fit;
import datapunk.lake.search.text.Tokens;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the question in a text, and splits it into words. Of "I keep forgetting things. When was I last at the
 * dentist, and for how long?", only "When was I last at the dentist" is read.
 */
final class QuestionText {
    /** A comma or full stop between digits is part of a number or date. */
    private static final Pattern SEPARATOR = Pattern.compile("(?U)(?:[\\s;!?()'’`´]|(?<!\\d),|,(?!\\d{1,3}(?!\\d))"
            + "|[.:](?![\\p{L}\\d-])|(?<=\\d)\\.(?=\\p{L})|(?<=\\p{L})-(?=\\w))+");

    private static final String QUESTION_WORD = "(?:(?:for|with|on|in|at|to|mit|an|am|um|für|seit) )?"
            + "(?:what|which|when|where|who|whom|how|was|wann|wo|wohin|wie|wer|wen|wem|welche\\w?)\\b";

    private static final Pattern SECOND_QUESTION = Pattern.compile(
            "(?iU)(?:[,?]?\\s+(?:and|und)|\\?)\\s+(?:(?:if so|wenn ja),?\\s+)?(?=" + QUESTION_WORD + ")");

    /** A statement ends with a full stop, colon or dash. One that begins with "I" may also end with a comma. */
    private static final Pattern LEADING_SENTENCE = Pattern.compile(
            "(?iU)(?:[^?]*\\p{L}{2}(?<!\\b(?:dr|mr|ms|mrs|st|vs|nr|ca))(?:[.!:]|\\s[-–—])|(?:i|ich)\\b[^?]*?,(?=\\s+"
                    + QUESTION_WORD + "))\\s+(?=\\S+\\s)");

    /** These words point back to the leading sentence, or make it a condition. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?iU)\\b(?:there|that|those|them|then|da|dort|dabei|davon)\\b");

    private static final Pattern RESTRICTION = Pattern.compile(
            "(?iU)\\b(?:only|except|without|ignore|exclud\\w+|count\\w*|mean|if|nur|außer|ohne|ignoriere|zähl\\w*|wenn)\\b");

    /** "And how does that compare with May" belongs to the first question. */
    private static final Pattern COMPARISON = Pattern.compile("(?iU)\\b(?:compar\\w+|than|vs|versus|vergl\\w+|als)\\b");

    /** "How many times" is no question yet. */
    private static final int MAX_QUESTION_WORDS = 3;

    /** Forms that the vocabulary lacks, because they would need an entry for every weekday or name. */
    private static final List<Map.Entry<Pattern, String>> SPELLINGS = Vocabulary.readRewrites("spellings");

    private static final List<Map.Entry<Pattern, String>> MONEY_SPELLINGS = Vocabulary.readRewrites("spellings-money");

    private QuestionText() {}

    static List<String> splitWords(String text) {
        return splitWords(text.replace("–", " - "), SPELLINGS);
    }

    /** Rewrites words to the forms that the vocabulary of money has. */
    static List<String> spellForMoney(List<String> words) {
        return splitWords(String.join(" ", words), MONEY_SPELLINGS);
    }

    private static List<String> splitWords(String text, List<Map.Entry<Pattern, String>> rules) {
        String spelled = text;
        for (Map.Entry<Pattern, String> rule : rules) {
            spelled = rule.getKey().matcher(spelled).replaceAll(rule.getValue());
        }
        return SEPARATOR.splitAsStream(spelled).filter(word -> !word.isEmpty()).toList();
    }

    /** Returns the first question of a text, without what leads up to it. */
    static String selectQuestion(String text, NameLookup names) {
        String question = text.strip();
        Matcher lead = LEADING_SENTENCE.matcher(question);
        if (lead.lookingAt() && isAside(lead.group(), question.substring(lead.end()), names)) {
            question = question.substring(lead.end());
        }
        Matcher second = SECOND_QUESTION.matcher(question);
        if (second.find()) {
            String first = question.substring(0, second.start());
            String rest = question.substring(second.end());
            // The year of "how often did I run, and how far in 2022" may be meant for both.
            boolean isComplete = splitWords(first).size() > MAX_QUESTION_WORDS && (hasDate(first) || !hasDate(rest));
            if (isComplete && !COMPARISON.matcher(rest).find()) {
                return first;
            }
        }
        return question;
    }

    /** Whether a sentence has no date or name, and no subject other than those of the question. */
    private static boolean isAside(String sentence, String question, NameLookup names) {
        if (hasDate(sentence)
                || RESTRICTION.matcher(sentence).find()
                || REFERENCE.matcher(question).find()) {
            return false;
        }
        TypedWords asked = TypedWords.readInBothLanguages(splitWords(question)).getFirst();
        var words = new TypedWords(asked.vocabulary, splitWords(sentence));
        boolean hasOtherSubject = words.possible.phrases.stream()
                .flatMap(phrase -> phrase.meanings().stream())
                .filter(QuestionText::isSubjectOrCondition)
                .anyMatch(meaning -> !asked.possible.has(meaning));
        return !hasOtherSubject && IntStream.range(0, words.size()).noneMatch(word -> isName(words, word, names));
    }

    private static boolean isSubjectOrCondition(Enum<?> meaning) {
        return meaning instanceof Cue cue
                ? Set.of(Cue.HOME, Cue.WORK, Cue.ABROAD).contains(cue)
                : !(meaning instanceof Measure || meaning instanceof Grouping);
    }

    /** German capitalises all nouns, so there only "in" or "nach" marks a name that the lake does not know. */
    private static boolean isName(TypedWords words, int word, NameLookup names) {
        if (words.isKnown(word)) {
            return false;
        }
        if (words.isCapitalised(word)
                && (!words.isGerman() || words.folded.get(word - 1).matches("in|nach"))) {
            return true;
        }
        return Stream.of(Cue.PLACE_NAME, Cue.PERSON_NAME)
                .anyMatch(kind -> names.test(kind, words.typed.get(word)) != Fit.NONE);
    }

    private static boolean hasDate(String text) {
        List<String> words = splitWords(text).stream().map(Tokens::fold).toList();
        var periods = new PeriodParser(LocalDate.EPOCH, ZoneId.of("UTC"), PeriodParser.Preference.NONE);
        return IntStream.range(0, words.size())
                .anyMatch(word -> words.get(word).matches(".*\\d.*")
                        || periods.parse("in " + words.get(word)).isPresent()
                        || (word > 0
                                && periods.parse(words.get(word - 1) + " " + words.get(word))
                                        .isPresent()));
    }
}
