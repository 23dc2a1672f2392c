package datapunk.lake.formats.bank;

import datapunk.lake.model.MaskedNumber;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's account, as a statement names it.
 *
 * @param label a masked number or a name
 * @param bank the code of its bank, or empty
 * @param secret the digits of its number without leading zeros, which must not be stored; empty if there are too few
 */
record BankAccount(String label, String bank, String secret) {
    private static final int MIN_SECRET = 5;
    private static final int IBAN_PREFIX = 4;
    private static final int USUAL_BANK_LENGTH = 4;

    /** The length of the bank's code, where an IBAN does not have the usual one. Source: SWIFT's IBAN registry. */
    private static final Map<String, Integer> BANK_LENGTHS =
            Map.of("DE", 8, "PL", 8, "AT", 5, "CH", 5, "FR", 5, "LI", 5, "BE", 3, "LU", 3, "SE", 3, "FI", 3);

    private static final Pattern BANK_AND_NUMBER = Pattern.compile("([A-Z\\d]{5,11})/((?>.*?\\d{4}).*+)");

    static BankAccount named(String name) {
        return new BankAccount(name, "", "");
    }

    /** Reads an IBAN, a number, a name, or a bank's code and a number as in {@code 50880050/0194787400}. */
    static BankAccount parse(String text, String bank) {
        Optional<String> iban = AccountNumbers.findIban(text);
        if (iban.isPresent()) {
            int end = IBAN_PREFIX + BANK_LENGTHS.getOrDefault(iban.get().substring(0, 2), USUAL_BANK_LENGTH);
            return ofNumber(iban.get().substring(end), iban.get().substring(IBAN_PREFIX, end));
        }
        Matcher both = BANK_AND_NUMBER.matcher(text);
        if (both.matches()) {
            return ofNumber(both.group(2), both.group(1));
        }
        return AccountNumbers.countDigits(text) < MIN_SECRET - 1
                ? new BankAccount(text, bank, "")
                : ofNumber(text, bank);
    }

    private static BankAccount ofNumber(String number, String bank) {
        String last = number.replaceFirst("(?<=\\d) ?[A-Z]{3}$", ""); // A currency may follow.
        String secret =
                last.substring(last.lastIndexOf(' ') + 1).replaceAll("\\D", "").replaceFirst("^0+", "");
        return new BankAccount(MaskedNumber.of(last), bank, secret.length() < MIN_SECRET ? "" : secret);
    }

    /** Masks all numbers of accounts in a text, and this one even where it looks like any other number. */
    String mask(String text) {
        String masked = AccountNumbers.mask(text);
        return secret.isEmpty() ? masked : masked.replace(secret, label);
    }
}
