package datapunk.lake.search.people;

import datapunk.lake.search.text.Tokens;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the names of people. */
final class PersonNames {
    private static final Pattern TWO_LETTERS = Pattern.compile("\\p{L}[\\p{L}\\p{M}]");
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

    /** Chinese, Japanese and Korean names have no spaces, and two characters may be a given name alone. */
    private static final Pattern EAST_ASIAN =
            Pattern.compile("[\\p{IsHan}\\p{IsHangul}](?:\\p{Z}?[\\p{IsHan}\\p{IsHangul}\\p{IsHiragana}]){2}");

    private PersonNames() {}

    /** Returns the words of a name without case, accents, punctuation and emoji. */
    static String fold(String name) {
        return Tokens.sequence(name).stream()
                .filter(word -> word.codePoints().anyMatch(Character::isLetterOrDigit))
                .collect(Collectors.joining(" "));
    }

    /** Whether a name has at least two parts that are more than initials. */
    static boolean isFull(String name) {
        return SPACES.splitAsStream(name).filter(TWO_LETTERS.asPredicate()).count() > 1
                || EAST_ASIAN.matcher(name).find();
    }

    /** Whether a folded name has the words of another, in their order. */
    static boolean contains(String name, String words) {
        return !words.isEmpty() && (" " + name + " ").contains(" " + words + " ");
    }

    /** Whether a folded name is the start of another, as "ida" and "ida b" are of "ida brandt". */
    static boolean abbreviates(String start, String name) {
        return !start.isEmpty() && name.startsWith(start.contains(" ") ? start : start + " ");
    }
}
