package datapunk.lake.model.account;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Checks the names of accounts, and finds an account by what a person typed. */
public final class AccountName {
    /** The longest name, in code points. */
    public static final int MAX_LENGTH = 64;

    /** A first letter distinguishes a name from an ID and from an option. */
    private static final Pattern SHAPE = Pattern.compile("\\p{L}.{0," + (MAX_LENGTH - 1) + "}");

    /** These would let two names look the same. Persian and emoji need the two joiners. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}&&[^ \\u200C\\u200D]]| {2}");

    private AccountName() {}

    /** The name as it is stored, or empty if it is not valid. */
    public static Optional<String> parse(String typed) {
        return Optional.of(normalize(typed))
                .filter(name -> SHAPE.matcher(name).matches()
                        && !INVISIBLE.matcher(name).find());
    }

    /** The account with this ID or name. Case matters only if two names differ in nothing else. */
    public static <T> Optional<T> find(String typed, List<T> accounts, ToIntFunction<T> id, Function<T, String> name) {
        String wanted = normalize(typed);
        List<T> similar = accounts.stream()
                .filter(account -> wanted.equalsIgnoreCase(name.apply(account))
                        || wanted.equals(Integer.toString(id.applyAsInt(account))))
                .toList();
        return similar.stream()
                .filter(account -> similar.size() == 1 || wanted.equals(name.apply(account)))
                .findFirst();
    }

    /** The same text for all spellings that {@link #find} treats as one name. */
    public static String fold(String typed) {
        return normalize(typed)
                .codePoints()
                .map(letter -> Character.toLowerCase(Character.toUpperCase(letter)))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static String normalize(String typed) {
        return Normalizer.normalize(typed.strip(), Normalizer.Form.NFC);
    }
}
