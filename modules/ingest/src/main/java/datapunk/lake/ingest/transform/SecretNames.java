package datapunk.lake.ingest.transform;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The words after which a secret stands. */
final class SecretNames {
    /** What follows a word if it is a secret. */
    enum Secret {
        /** Everything up to the end of the line. */
        LINE,
        /** Everything up to the next blank. */
        WORD,
        /** Something long with a digit in it. */
        TOKEN,
        /** The same, unless it is a plain number or name: sites also use these words for articles, talks and cases. */
        HANDLE,
        /** A few digits. */
        DIGITS,
        /** In an address, something that looks like a secret or with which somebody signs in; elsewhere nothing. */
        CODE
    }

    private record Name(String word, Secret secret) {}

    /** Words as short as this must stand alone: a "shopping" is no "pin". */
    private static final int SHORT = 4;

    /** By their last letter, those that end with other letters than English ones at 0. */
    private static final Name[][] NAMES = new Name[128][];

    static {
        // The first match counts, so names of two words come before their last word. A plus stands for the space.
        add(
                Secret.WORD,
                "api+key api+keys secret+key access+key private+key shared+key client+secret api+secret pass+phrase"
                        + " apischlüssel api+schlüssel");
        add(
                Secret.TOKEN,
                "app+key application+key auth+key consumer+key encryption+key signing+key master+key security+key"
                        + " network+key wifi+key wlan+key wpa+key wpa2+key license+key licence+key product+key"
                        + " activation+key recovery+key recovery+code backup+code");
        add(Secret.LINE, "authorization cookie cookies");
        add(
                Secret.WORD,
                "password passwords passwd pwd passwort passwörter kennwort passphrase passcode passe contraseña"
                        + " wachtwoord senha parola hasło пароль 密码 密碼 パスワード 비밀번호 apikey secretkey accesskey"
                        + " privatekey sharedkey psk clientsecret");
        add(
                Secret.TOKEN,
                "pass token tokens secret auth jwt sessionid credential credentials"
                        + " cardnumber ccnumber creditcard cardno kartennummer kreditkarte");
        add(Secret.HANDLE, "sid session ticket signature sig");
        add(Secret.DIGITS, "pin puk cvv cvc");
        add(
                Secret.CODE,
                "code key invite invitation reset verify verifier confirm confirmation magic magiclink nonce assertion"
                        + " samlresponse samlrequest otp");
    }

    private SecretNames() {}

    private static void add(Secret secret, String words) {
        for (String word : words.split(" ")) {
            int bucket = bucket(word.charAt(word.length() - 1));
            List<Name> names = new ArrayList<>(NAMES[bucket] == null ? List.of() : List.of(NAMES[bucket]));
            names.add(new Name(word.replace('+', ' '), secret));
            NAMES[bucket] = names.toArray(Name[]::new);
        }
    }

    /** All of them. */
    static List<String> words() {
        return Arrays.stream(NAMES)
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .map(Name::word)
                .toList();
    }

    private static int bucket(char last) {
        return last < NAMES.length ? last | 0x20 : 0;
    }

    /**
     * What stands after a name, or null if that is no secret. Upper and lower case, dashes and underscores make no difference,
     * and other words may come first, as in {@code wifi_password}.
     *
     * @param end where the name ends in the text
     */
    static @Nullable Secret after(String text, int end) {
        if (end == 0) {
            return null;
        }
        Name[] names = NAMES[bucket(text.charAt(end - 1))];
        if (names != null) {
            for (Name name : names) {
                int begin = beginOf(name.word, text, end);
                if (begin >= 0 && (name.word.length() > SHORT || isBeginOfWord(text, begin))) {
                    return name.secret;
                }
            }
        }
        return null;
    }

    /** Where a word begins that ends here, or -1. */
    private static int beginOf(String word, String text, int end) {
        int at = end;
        for (int i = word.length() - 1; i >= 0; i--) {
            do {
                at--;
            } while (at > 0 && i < word.length() - 1 && (text.charAt(at) == '_' || text.charAt(at) == '-'));
            if (at < 0 || Character.toLowerCase(text.charAt(at)) != word.charAt(i)) {
                return -1;
            }
        }
        return at;
    }

    private static boolean isBeginOfWord(String text, int at) {
        return at == 0
                || !Character.isLetterOrDigit(text.charAt(at - 1))
                || Character.isUpperCase(text.charAt(at)) && Character.isLowerCase(text.charAt(at - 1));
    }
}
