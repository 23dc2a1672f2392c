package datapunk.lake.search.payment;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns a word of a search into a regular expression for PostgreSQL. It is matched against a line with the amount and
 * the original amount, followed by the text. It lists both cases itself, because the database may have no locale.
 */
final class WordPattern {
    /** A sign, a whole part with or without marks for thousands, and decimals. A currency symbol is ignored. */
    private static final Pattern AMOUNT =
            Pattern.compile("([-−+]?)\\p{Sc}?(\\d{1,3}(?:[.,'’]\\d{3})+|\\d+)(?:[.,](\\d*))?\\p{Sc}?");

    /** Many banks write only ASCII. */
    private static final Map<Character, String> SPELLINGS = Map.of('ä', "ae", 'ö', "oe", 'ü', "ue", 'ß', "ss");

    private static final String ACCENTED = "àáâãäåąçćčďèéêëęěìíîïñńňòóôõöřśšťùúûüůýÿźżž";

    private WordPattern() {}

    static String of(String word) {
        String text = "\\n.*"
                + Normalizer.normalize(word, Normalizer.Form.NFC)
                        .codePoints()
                        .mapToObj(WordPattern::matchCharacter)
                        .collect(Collectors.joining());
        return matchAmount(word)
                .map(amount -> text + "|^(?:[^ ]* )?(?:" + amount + ")[ \\n]")
                .orElse(text);
    }

    /** {@code 12} finds 12.00 to 12.99, and {@code 1.234} finds both 1234.00 and 1.234. */
    private static Optional<String> matchAmount(String word) {
        Matcher number = AMOUNT.matcher(word);
        if (!number.matches()) {
            return Optional.empty();
        }
        String sign = switch (number.group(1)) {
            case "" -> "-?";
            case "+" -> "";
            default -> "-";
        };
        String[] groups = number.group(2).split("\\D", -1);
        String decimals = number.group(3);
        String amount = sign + matchNumber(String.join("", groups), decimals == null ? "" : decimals);
        return Optional.of(
                groups.length == 2 && decimals == null
                        ? amount + "|" + sign + matchNumber(groups[0], groups[1])
                        : amount);
    }

    private static String matchNumber(String whole, String decimals) {
        String fraction = "\\." + decimals + "[0-9]*";
        return whole + (decimals.matches("0*") ? "(?:" + fraction + ")?" : fraction);
    }

    private static String matchCharacter(int character) {
        if (!Character.isLetter(character)) {
            return character < 128 && !Character.isDigit(character)
                    ? "\\" + Character.toString(character)
                    : Character.toString(character);
        }
        String letter = Character.toString(Character.toLowerCase(character));
        String plain = removeAccent(letter);
        String variants = letter
                + plain
                + ACCENTED.chars()
                        .mapToObj(Character::toString)
                        .filter(accented -> removeAccent(accented).equals(letter))
                        .collect(Collectors.joining());
        String single = "[" + Character.toString(character) + variants + toUpperCase(variants) + "]";
        String spelling = SPELLINGS.get(letter.charAt(0));
        return spelling == null
                ? single
                : "(?:" + single + "|" + matchCharacter(spelling.charAt(0)) + matchCharacter(spelling.charAt(1)) + ")";
    }

    private static String removeAccent(String letter) {
        return Normalizer.normalize(letter, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
    }

    /** Unlike {@link String#toUpperCase(Locale)}, this keeps ß. */
    private static String toUpperCase(String letters) {
        return letters.codePoints()
                .map(Character::toUpperCase)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
