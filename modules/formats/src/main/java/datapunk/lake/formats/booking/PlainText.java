package datapunk.lake.formats.booking;

import datapunk.lake.model.text.WordPattern;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.parser.Parser;

/** Prepares the values of markup and passes for storing. */
final class PlainText {
    private static final int MAX_LENGTH = 1000;
    private static final Pattern TAG = Pattern.compile("</?[a-zA-Z][^<>]{0,2000}+>");
    private static final Pattern LINK =
            WordPattern.compile("(?i)(?:\\b[a-z]{2,10}://|\\bwww\\.|(?<![\\w.-])[\\w.-]{1,200}\\.[a-z]{2,10}[/?])\\S*");
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}\\p{Cc}]+");
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]+");

    private PlainText() {}

    /** Returns one line without HTML, and without links, which may give access to a booking. */
    static String clean(String value) {
        String text = Parser.unescapeEntities(value, true);
        text = LINK.matcher(TAG.matcher(text).replaceAll(" ")).replaceAll(" ");
        text = SPACE.matcher(text).replaceAll(" ").strip();
        return text.codePointCount(0, text.length()) <= MAX_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…";
    }

    /** Returns only the letters and digits, in lower case, so that two spellings compare as equal. */
    static String normalize(String text) {
        return NO_LETTER.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Joins those texts that are not empty, each once. */
    static String join(String separator, String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining(separator));
    }

    /** Returns the first text that is not empty, or an empty one. */
    static String findFirst(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
    }
}
