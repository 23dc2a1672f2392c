package datapunk.lake.formats.bank;

import datapunk.lake.model.MaskedNumber;
import datapunk.lake.model.text.WordPattern;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Masks the numbers of accounts and cards in the texts of a statement, whatever their check digits. */
final class AccountNumbers {
    private static final int MIN_DIGITS = 5;
    private static final int MIN_IBAN_DIGITS = 9;
    private static final int MIN_LONG_NUMBER = 12;
    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    /** After the bank's code, each group of an IBAN has a digit. So a short word behind it is not taken for one. */
    private static final String IBAN_GROUPS =
            "(?: [A-Z\\d]{4}){2}(?: (?=[A-Z]{0,3}\\d)[A-Z\\d]{4}){0,5}(?: (?=[A-Z]{0,2}\\d)[A-Z\\d]{1,3}\\b)?";

    private static final Pattern IBAN = Pattern.compile("(?i)([A-Z]{2})\\d\\d(?:[A-Z\\d]{11,30}|" + IBAN_GROUPS + ")");

    private static final String GROUPED_NUMBER = "(?<!\\d)(?:\\d\\d )?\\d{4}([ .-])"
            + "(?:\\d{6}\\1\\d{4,5}|\\d{4}\\1\\d{4}(?:\\1\\d{4}){1,3}(?:\\1\\d{1,3}\\b)?)";
    private static final String PARTLY_HIDDEN_CARD = "(?<!\\d)\\d{4,6}[ -]?[*xX][*xX -]{3,12}\\d{4}";
    private static final Pattern LONG_NUMBER =
            Pattern.compile("\\d{12,}+|" + GROUPED_NUMBER + "|" + PARTLY_HIDDEN_CARD);

    private static final Pattern LABELLED =
            WordPattern.compile("(?i)\\b(?:kontonummer|konto|kto|account|acct|a/c|card|kartennummer|karte)"
                    + "\\.?(?:[ -]?(?:nr|no|number)\\.?)?[ :#]{0,3}(?<number>\\d(?:-?\\d){5,30})");

    /** Each label contains one of these. */
    private static final List<String> LABEL_STEMS = List.of("konto", "kto", "acc", "a/c", "card", "karte");

    private static final Pattern SHORT_NUMBER = WordPattern.compile("\\d{7,}+(?![.,]\\d\\d\\b)");

    private AccountNumbers() {}

    /** Masks IBANs, what looks like a card number, and numbers after a word such as "account". */
    static String mask(String text) {
        if (countDigits(text) < MIN_DIGITS) {
            return text;
        }
        // The patterns are slow, and most texts have no number for them.
        String masked = mayHaveIban(text) ? maskIbans(text) : text;
        masked = mayHaveLongNumber(masked) ? maskAll(LONG_NUMBER, masked) : masked;
        return mayHaveLabel(masked) ? maskLabelled(masked) : masked;
    }

    private static boolean mayHaveIban(String text) {
        for (int i = 2; i + 1 < text.length(); i++) {
            if (isDigit(text.charAt(i))
                    && Character.isLetter(text.charAt(i - 1))
                    && Character.isLetter(text.charAt(i - 2))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayHaveLongNumber(String text) {
        int length = 0;
        for (int i = 0; i < text.length() && length < MIN_LONG_NUMBER; i++) {
            char c = text.charAt(i);
            boolean isPart = isDigit(c) || (length > 0 && " .-*xX".indexOf(c) >= 0);
            length = isPart ? length + 1 : 0;
        }
        return length == MIN_LONG_NUMBER;
    }

    private static boolean mayHaveLabel(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        for (String stem : LABEL_STEMS) {
            if (lower.contains(stem)) {
                return true;
            }
        }
        return false;
    }

    private static String maskIbans(String text) {
        return IBAN.matcher(text).replaceAll(found -> isIban(found) ? MaskedNumber.of(found.group()) : "$0");
    }

    private static String maskLabelled(String text) {
        return LABELLED.matcher(text)
                .replaceAll(found ->
                        text.substring(found.start(), found.start("number")) + MaskedNumber.of(found.group("number")));
    }

    /** Also masks shorter numbers, for a text in which it is unknown which of them are accounts. */
    static String maskStrictly(String text) {
        return maskAll(SHORT_NUMBER, mask(text));
    }

    /** Masks a value that stands for an account, unless it is a name. */
    static String maskField(String value) {
        return countDigits(value) < MIN_DIGITS ? value : MaskedNumber.of(value);
    }

    /** Returns the first IBAN of a text, without spaces. */
    static Optional<String> findIban(String text) {
        return IBAN.matcher(text)
                .results()
                .filter(AccountNumbers::isIban)
                .findFirst()
                .map(found -> found.group().replace(" ", "").toUpperCase(Locale.ROOT));
    }

    private static boolean isIban(MatchResult found) {
        return COUNTRIES.contains(found.group(1).toUpperCase(Locale.ROOT))
                && countDigits(found.group()) >= MIN_IBAN_DIGITS;
    }

    private static String maskAll(Pattern numbers, String text) {
        return numbers.matcher(text).replaceAll(found -> MaskedNumber.of(found.group()));
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    static int countDigits(String text) {
        int digits = 0;
        for (int i = 0; i < text.length(); i++) {
            digits += isDigit(text.charAt(i)) ? 1 : 0;
        }
        return digits;
    }
}
