package datapunk.lake.web.password;

import datapunk.lake.bus.Fault;
import java.text.Normalizer;
import java.util.regex.Pattern;

/** What a new password must be like. It is never trimmed or cut. */
final class PasswordRules {
    static final int MIN_LENGTH = 12;
    static final int MAX_LENGTH = 256;
    private static final int MIN_DIFFERENT = 5;
    /** A sign-in form cannot send these. */
    private static final Pattern UNTYPABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    private PasswordRules() {}

    /** Fails with {@code password-invalid} or {@code password-guessable} unless this account may have the password. */
    static void require(String password, String accountName) {
        String composed = Normalizer.normalize(password, Normalizer.Form.NFC);
        int length = composed.codePointCount(0, composed.length());
        if (length < MIN_LENGTH
                || length > MAX_LENGTH
                || UNTYPABLE.matcher(password).find()) {
            throw Fault.user(
                            "password-invalid",
                            "A password has " + MIN_LENGTH + " to " + MAX_LENGTH
                                    + " characters, with no tabs or line breaks.")
                    .exception();
        }
        if (composed.codePoints().distinct().count() < MIN_DIFFERENT
                || composed.strip().equalsIgnoreCase(accountName)) {
            throw Fault.user(
                            "password-guessable",
                            "This password is too easy to guess. It must differ from the account's name, and have at least "
                                    + MIN_DIFFERENT + " different characters.")
                    .exception();
        }
    }
}
