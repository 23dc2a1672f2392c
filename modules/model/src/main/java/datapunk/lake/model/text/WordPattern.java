package datapunk.lake.model.text;

import java.util.regex.Pattern;

/**
 * Compiles patterns with word boundaries so that they take linear time. At a combining mark, Java's {@code \b} looks
 * back for the letter that it belongs to, which is quadratic in a long run of marks. No word begins or ends before one.
 */
public final class WordPattern {
    private WordPattern() {}

    /** Like {@link Pattern#compile(String)}. */
    public static Pattern compile(String regex) {
        return Pattern.compile(regex.replace("\\b", "(?!\\p{Mn})\\b"));
    }
}
