package datapunk.lake.formats.bank;

import datapunk.lake.model.MaskedNumber;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Masks the numbers of accounts and cards in the texts of a statement, whatever their check digits. */
final class AccountNumbers {
    private static final int MIN_DIGITS = 5;
    private static final int MIN_IBAN_DIGITS = 9;
    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    /** After the bank's code, each group of an IBAN has a digit. So a short word behind it is not taken for one. */
    private static final Pattern IBAN = Pattern.compile(
            "(?i)([A-Z]{2})\\d\\d(?:[A-Z\\d]{11,30}|(?: [A-Z\\d]{4}){2}(?: (?=[A-Z]{0,3}\\d)[A-Z\\d]{4}){0,5}(?: (?=[A-Z]{0,2}\\d)[A-Z\\d]{1,3}\\b)?)");

    private static final Pattern LONG_NUMBER = Pattern.compile(
            "\\d{12,}+|(?<!\\d)(?:\\d\\d )?\\d{4}([ .-])(?:\\d{6}\\1\\d{4,5}|\\d{4}\\1\\d{4}(?:\\1\\d{4}){1,3}(?:\\1\\d{1,3}\\b)?)"
                    + "|(?<!\\d)\\d{4,6}[ -]?[*xX][*xX -]{3,12}\\d{4}");
    private static final Pattern LABELLED = Pattern.compile(
            "(?i)(?<=\\b(?:konto|kontonummer|kto|account|acct|a/c|card|karte|kartennummer)\\.?(?:[ -]?(?:nr|no|number)\\.?)?[ :#]{0,3})\\d(?:-?\\d){5,30}");
    private static final Pattern SHORT_NUMBER = Pattern.compile("\\d{7,}+(?![.,]\\d\\d\\b)");

    private AccountNumbers() {}

    /** Masks IBANs, what looks like a card number, and numbers after a word such as "account". */
    static String mask(String text) {
        if (countDigits(text) < MIN_DIGITS) {
            return text;
        }
        String masked = IBAN.matcher(text).replaceAll(found -> isIban(found) ? MaskedNumber.of(found.group()) : "$0");
        return maskAll(LABELLED, maskAll(LONG_NUMBER, masked));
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

    static int countDigits(String text) {
        int digits = 0;
        for (int i = 0; i < text.length(); i++) {
            digits += text.charAt(i) >= '0' && text.charAt(i) <= '9' ? 1 : 0;
        }
        return digits;
    }
}
