package datapunk.lake.search.syntax;

import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Tokens;
import java.util.List;
import java.util.Set;

/** Recognises the words around filters that say nothing about what is searched. */
final class Fillers {
    private static final Set<String> CONNECTIVES = Set.of("about", "from", "with", "uber", "von", "mit");

    /** Without one of these, stop words may be a name, such as The Who. */
    private static final Set<String> ASKING = Set.of(
            "when", "i", "we", "last", "visit", "visits", "visited", "wann", "ich", "wir", "zuletzt", "letzter",
            "letztes");

    private static final Set<String> OF_VISITS = Set.of(
            "time", "first", "ever", "often", "go", "went", "stay", "mal", "letzten", "erste", "ersten", "letzte",
            "oft", "jemals", "besuch", "besucht");

    private static final Set<String> VAGUE = Set.of(
            "happen",
            "happened",
            "get",
            "got",
            "see",
            "saw",
            "passiert",
            "passierte",
            "geschah",
            "los",
            "gemacht",
            "gesehen");

    private Fillers() {}

    /** Whether the rest of a question says what it is about, unlike "what did I do" or "what happened". */
    static boolean hasTopic(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> Tokens.sequence(part.value()).stream())
                .anyMatch(word -> word.length() > 1 && !isFiller(word) && !VAGUE.contains(word));
    }

    /** Whether some parts only ask about visits, as in "when was I last". */
    static boolean isQuestion(List<Part> parts) {
        List<String> words = parts.stream().map(Part::word).toList();
        return words.stream().anyMatch(ASKING::contains) && words.stream().allMatch(Fillers::isFiller);
    }

    /** Whether some parts of a question are plain words that say nothing about a topic. */
    static boolean isOnlyFrame(List<Part> parts) {
        List<String> words = parts.stream().map(Part::word).toList();
        Language language = Language.ofWords(words);
        return words.stream().allMatch(word -> QuestionForm.isFrame(word, language));
    }

    private static boolean isFiller(String word) {
        return ASKING.contains(word)
                || OF_VISITS.contains(word)
                || Language.EN.isStopWord(word)
                || Language.DE.isStopWord(word);
    }

    /** The parts without the prepositions that follow a kind, as in "emails from Mum about Christmas". */
    static List<Part> withoutConnectives(List<Part> parts) {
        return parts.stream().filter(part -> !CONNECTIVES.contains(part.word())).toList();
    }
}
