package datapunk.lake.search.syntax;

import datapunk.lake.search.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A quoted phrase of a query, or else the text between two spaces.
 *
 * @param operator the name before a colon, {@code -} for an exclusion, or empty
 * @param value without the operator and the quotation marks
 * @param start offset in the query, including operator and quotation marks
 */
public record Part(String operator, String value, boolean isQuoted, int start, int end) {
    /** The operator of an exclusion. */
    public static final String EXCLUDE = "-";

    /** A query with more parts is probably pasted text, whose quotation marks and dashes are punctuation. */
    static final int MAX_TYPED = 12;

    private static final String FILTER =
            "(?i:(kind|in|place|trip|from|with|person|before|after|-?subject|-?label|-?service|-?has(?=:attachments?(?!\\S))):)";
    private static final String QUOTED = "[\"“„]([^\"“”„]*+)[\"”“]";

    /** A minus before a digit is a sign, and one before a space is a dash. */
    private static final String MINUS = "(-)(?=[\\p{L}\"“„])";

    private static final Pattern WITH_FILTERS = pattern(FILTER);
    private static final Pattern WITHOUT_FILTERS = pattern("((?!))");

    /** A word, a colon and a value, but no web or email address. */
    private static final Pattern LIKE_OPERATOR = Pattern.compile("(?i)(?!mailto:)[a-z_]{2,20}:[^/:].*");

    private static final Pattern PUNCTUATION = Pattern.compile("^[(]|[.,;!?)]+$");

    /** The parts of a query. Without {@code filters}, a word with a colon is ordinary text. */
    public static List<Part> split(String query, boolean filters) {
        List<Part> parts = new ArrayList<>();
        Matcher match = (filters ? WITH_FILTERS : WITHOUT_FILTERS).matcher(query);
        while (match.find()) {
            String operator = match.group(1) != null ? match.group(1).toLowerCase(Locale.ROOT) : "";
            boolean isQuoted = match.group(3) != null;
            parts.add(new Part(
                    match.group(2) != null ? EXCLUDE : operator,
                    match.group(isQuoted ? 3 : 4),
                    isQuoted,
                    match.start(),
                    match.end()));
        }
        return parts.size() <= MAX_TYPED
                ? parts
                : parts.stream().map(Part::asText).toList();
    }

    private Part asText() {
        return operator.isEmpty() || operator.equals(EXCLUDE) ? new Part("", value, false, start, end) : this;
    }

    /** Whether it is a word without any syntax. */
    public boolean isPlain() {
        return operator.isEmpty() && !isQuoted;
    }

    boolean isFilter() {
        return !operator.isEmpty() && !operator.equals(EXCLUDE);
    }

    /** Whether it looks like an operator, but is text. */
    boolean isUnknownOperator() {
        return (operator.isEmpty() || operator.equals(EXCLUDE))
                && !isQuoted
                && LIKE_OPERATOR.matcher(value).matches();
    }

    /** A plain word, folded and without the punctuation of a sentence; empty for any other part. */
    String word() {
        return isPlain() ? Tokens.fold(name()) : "";
    }

    /** The value as typed, without the punctuation of a sentence. */
    String name() {
        return PUNCTUATION.matcher(value).replaceAll("");
    }

    /** Some plain words as they were typed; empty if one is not plain. */
    static String joinNames(List<Part> parts) {
        return parts.stream().allMatch(part -> part.isPlain() && !part.name().isEmpty())
                ? parts.stream().map(Part::name).collect(Collectors.joining(" "))
                : "";
    }

    private static Pattern pattern(String filter) {
        return Pattern.compile(
                "(?:" + filter + "|" + MINUS + ")?(?:" + QUOTED + "|(\\S++))", Pattern.UNICODE_CHARACTER_CLASS);
    }
}
