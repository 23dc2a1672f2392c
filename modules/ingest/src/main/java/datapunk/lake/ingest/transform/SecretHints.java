package datapunk.lake.ingest.transform;

import datapunk.lake.ingest.transform.words.WordAutomaton;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rules out secrets in most texts quickly. Every secret has a name, starts like a token, is a card number or
 * an IBAN, or stands before the host of an address.
 */
final class SecretHints {
    private static final int MIN_CARD_DIGITS = 14;

    /** The QR code of a network, a key in PEM format, and one-time codes in sentences. */
    private static final List<String> OTHERS = List.of("wifi:", "private key", "code", "codice", "código");

    /** A name only counts at the end of a word. */
    private static final WordAutomaton WORDS = new WordAutomaton(Stream.of(
                    SecretNames.words().stream().map(name -> name + " ").toList(),
                    SecretAddress.words(),
                    SecretTokens.beginnings(),
                    LabelledAccount.STEMS,
                    OTHERS)
            .flatMap(List::stream)
            .toList());

    private SecretHints() {}

    /** Whether a text certainly holds no secret. @param isJson whether it is JSON, in which only strings hold cards */
    static boolean excludeSecrets(String text, boolean isJson) {
        return !WORDS.occursIn(text)
                && !hasCard(text, isJson)
                && !BankAccount.occursIn(text)
                && !hasLogin(text)
                && !hasEncodedName(text);
    }

    /** The digits of a card have no letter between them, so from a letter the search jumps by the length of a card. */
    static boolean hasCard(String text, boolean isJson) {
        for (int at = MIN_CARD_DIGITS - 1; at < text.length(); at += MIN_CARD_DIGITS) {
            while (at > 0 && !WORDS.isLetter(text.charAt(at)) && !WORDS.isLetter(text.charAt(at - 1))) {
                at--;
            }
            int digits = 0;
            for (; at < text.length() && !WORDS.isLetter(text.charAt(at)); at++) {
                char c = text.charAt(at);
                if (c >= '0' && c <= '9' && ++digits == MIN_CARD_DIGITS) {
                    int end = isJson ? endOfJsonNumber(text, at) : at;
                    if (end == at) {
                        return true;
                    }
                    digits = 0;
                    at = end - 1;
                }
            }
        }
        return false;
    }

    /** The end of the number with this digit if it is the value of a member, such as a timestamp; otherwise the digit. */
    private static int endOfJsonNumber(String json, int digit) {
        int start = digit;
        while (start > 0 && isNumeric(json.charAt(start - 1))) {
            start--;
        }
        // After a letter, a quote can only end a name.
        if (start < 3 || !json.startsWith("\":", start - 2) || !Character.isLetterOrDigit(json.charAt(start - 3))) {
            return digit;
        }
        int end = digit;
        while (end < json.length() && isNumeric(json.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isNumeric(char c) {
        return c >= '0' && c <= '9' || c == '.' || c == '-';
    }

    private static boolean hasLogin(String text) {
        int slash = text.indexOf('/');
        return slash >= 0 && text.indexOf('@', slash) >= 0;
    }

    /** Whether a letter, dash or underscore may be encoded, as in {@code %74oken}. A percent sign may be encoded too. */
    private static boolean hasEncodedName(String text) {
        return hasEncodedName(text, "%") || hasEncodedName(text, "\\u00");
    }

    private static boolean hasEncodedName(String text, String prefix) {
        int at = text.indexOf(prefix);
        while (at >= 0 && at + prefix.length() < text.length()) {
            int hex = at + prefix.length();
            if (text.charAt(hex) >= '4' && text.charAt(hex) <= '7'
                    || text.startsWith("25", hex)
                    || text.regionMatches(true, hex, "2d", 0, 2)) {
                return true;
            }
            at = text.indexOf(prefix, hex);
        }
        return false;
    }
}
