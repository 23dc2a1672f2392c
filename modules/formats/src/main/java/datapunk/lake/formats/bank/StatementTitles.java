package datapunk.lake.formats.bank;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the rows above a header say about the account and its currency. */
final class StatementTitles {
    private static final int MIN_ACCOUNT_DIGITS = 5;
    private static final Pattern LABELLED_ACCOUNT =
            Pattern.compile("(?i)(?:account|konto|card|karte)[^\\d]{0,30}(\\d[\\d*•xX -]{3,30}\\d)");
    private static final Pattern LABELLED_CURRENCY =
            Pattern.compile("(?i:currency|währung|bewertet in)\\W+([A-Z]{3})\\b|\\d[.,]\\d\\d ?([A-Z]{3}\\b|€)");

    private static final Pattern BALANCE = Pattern.compile("(?i)(?:alter |neuer )?(?:kontostand|saldo)\\b.*\\d");

    private boolean hasBalance;
    private String account = "";
    private String currency = "";

    void add(List<String> cells) {
        String text = String.join(" ", cells);
        account = AccountNumbers.findIban(text).orElseGet(() -> account.isEmpty() ? findAccount(text) : account);
        hasBalance |= BALANCE.matcher(text).lookingAt();
        Matcher code = LABELLED_CURRENCY.matcher(text);
        if (code.find()) {
            currency = Currencies.find(Objects.requireNonNullElse(code.group(1), code.group(2)))
                    .orElse(currency);
        }
    }

    private static String findAccount(String text) {
        Matcher labelled = LABELLED_ACCOUNT.matcher(text);
        String number = labelled.find() ? labelled.group(1) : "";
        return AccountNumbers.countDigits(number) >= MIN_ACCOUNT_DIGITS && !WrittenDate.isDate(number) ? number : "";
    }

    boolean hasAccountOrBalance() {
        return hasBalance || !account.isEmpty();
    }

    /** Returns the number of the account, or an empty text. */
    String getAccount() {
        return account;
    }

    /** Returns the code of the currency, or an empty text. */
    String getCurrency() {
        return currency;
    }
}
