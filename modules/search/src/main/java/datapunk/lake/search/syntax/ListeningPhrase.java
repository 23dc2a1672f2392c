package datapunk.lake.search.syntax;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the beginning of a query that asks for plays, such as "what did I listen to" or "my top artists". */
final class ListeningPhrase {
    private static final String ENGLISH = "(?:(?:what|which|who|when|how often|how much) )?"
            + "(?:(?:music|songs?|tracks?|artists?|bands?|podcasts?) )?(?:(?:did|do|was|were|have) )?(?:i|we) "
            + "(?:(?:last|first|been|ever) )?listen(?:ed|ing)? (?:to )?(?:(?:the )?most )?"
            + "(?:(?:on|during) (?:my|our|the) trip (?=to ))?";
    private static final String GERMAN = "(?:was|wen|wann|wie oft|welche (?:musik|lieder|songs|kunstler|podcasts)) "
            + "(?:(?:habe|hab|haben) (?:ich|wir) (?=.*\\b(?:an)?gehort )|(?:horte ich|horten wir) )(?:zuletzt )?";
    private static final String NOUNS = "(?:(?:my|meine) )?(?:(?:top|favou?rite) (?:artists|songs|tracks) "
            + "|lieblingslieder |(?:songs|lieder) (?=(?:in|im|aus|from|at|\\d{4}) ))";
    private static final Pattern PHRASE = Pattern.compile(ENGLISH + "|" + GERMAN + "|" + NOUNS);

    /** The end of a German question, which follows its filters. */
    static final Set<String> PARTICIPLES = Set.of("gehort", "angehort");

    private ListeningPhrase() {}

    /** The number of folded words that the phrase has; 0 if they do not begin with one. */
    static int length(List<String> words) {
        Matcher match = PHRASE.matcher(String.join(" ", words) + " ");
        return match.lookingAt()
                ? (int) match.group().chars().filter(c -> c == ' ').count()
                : 0;
    }
}
