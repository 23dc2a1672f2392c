package datapunk.lake.search.syntax;

import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Tokens;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells a question from a search for keywords, in English and German. "Where is the key", "did I pay the rent" and
 * "my membership number" are questions, but "The Who", "how to cook rice" and "hotel in Porto" are not.
 */
public final class QuestionForm {
    /** A longer text was pasted. */
    private static final int MAX_WORDS = 60;

    private static final int MIN_WORDS = 3;

    /** A shorter text needs more than a question mark. */
    private static final int SENTENCE_WORDS = 5;

    private static final String INTERROGATIVE = "(?:whats?|which|when|where|who|whom|whose|why|how|was|wann|wo|woher"
            + "|wohin|wofur|womit|wovon|woruber|worum|wie|wieviele?|wieso|warum|weshalb|wer|wen|wem|wessen|welche[mnrs]?)";
    private static final String LEAD = "(?:(?:and|so|hey|please|about|after|at|by|during|for|from|in|on|since|to|under"
            + "|until|with|und|bitte|ab|an|am|auf|aus|bei|bis|fur|mit|nach|seit|uber|um|unter|von|vor|zu) ){0,2}";
    private static final String INVERSION = "(?:(?:am|are|is|were|do|does|did|have|has|had|can|could|should|must|will)"
            + " (?:i|we|you|my|our|there)|(?:is|are|does|did|has) the|(?:bin|ist|sind|war|habe?|haben|hat|hatte|kann|muss"
            + "|soll|darf|gibt) (?:ich|wir|mein\\w*|unser\\w*|es|der|die|das))";
    private static final String REQUEST = "(?:(?:tell|remind|give) me|(?:sag|nenne?) mir)";
    private static final Pattern OPENING =
            Pattern.compile(LEAD + "(?:" + INTERROGATIVE + "(?! to )|" + INVERSION + "|" + REQUEST + ") ");
    private static final Pattern ASKING = Pattern.compile("\\b" + INTERROGATIVE + "\\b");
    private static final Pattern POSSESSIVE = Pattern.compile("\\b(?:my|our|mein(?:e[mnrs]?)?|unser(?:e[mnrs]?)?) ");
    private static final Pattern FACT = Pattern.compile("\\b(?:number|code|id|pin|iban|reference|address|deadline|date"
            + "|size|price|seat|password|\\w*(?:nummer|code|adresse|frist|datum|grosse|preis|passwort|zeichen))\\b");

    private static final Pattern FRAME =
            Pattern.compile(INTERROGATIVE + "|i|last|many|much|often|ever|viele?|oft|jemals|zuletzt|letzte[mnrs]?|mal");

    private static final Pattern NAMED_FACT =
            Pattern.compile("\\w (?:number|reference|deadline)\\b|\\w{3}(?:nummer|frist)\\b");

    private QuestionForm() {}

    /** Whether keywords name a fact, as "booking reference Hamburg" does. Their place and date still filter. */
    public static boolean namesFact(String text) {
        List<String> words = Tokens.sequence(text);
        return words.size() <= Part.MAX_TYPED
                && NAMED_FACT.matcher(String.join(" ", words)).find();
    }

    /** Whether a folded word of a question only makes it a question, and says nothing about its topic. */
    public static boolean isFrame(String word, Language language) {
        return FRAME.matcher(word).matches() || (language == Language.DE ? language : Language.EN).isStopWord(word);
    }

    /** Whether a text asks for something, with or without a question mark. */
    public static boolean isQuestion(String text) {
        List<String> words = Tokens.sequence(text);
        if (words.size() > MAX_WORDS) {
            return false;
        }
        String plain = String.join(" ", words);
        boolean hasMark = text.stripTrailing().endsWith("?");
        if ((hasMark || POSSESSIVE.matcher(plain).find()) && FACT.matcher(plain).find()) {
            return true;
        }
        return words.size() >= MIN_WORDS
                && (OPENING.matcher(plain).lookingAt()
                        || (hasMark && words.size() >= SENTENCE_WORDS)
                        || (text.contains("?") && ASKING.matcher(plain).find()));
    }
}
