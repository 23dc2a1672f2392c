package datapunk.lake.ingest.transform;

import datapunk.lake.ingest.transform.SecretNames.Secret;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds passwords and codes in sentences, such as "your password is …" and "… is your code". What follows must look like
 * one: a password may be safe, but it is not "safe".
 */
final class SecretSentence {
    /** As much of a sentence is looked at before and after the verb. */
    private static final int NEAR = 60;

    private static final int LONGEST = 64;

    private static final Set<String> VERBS = words("is ist lautet est es è é war was");

    /** What may stand between a password and the verb: "the password for the wifi is …". */
    private static final Set<String> FOR =
            words("for to of für zum zur von vom pour de du del di per para do da van voor");

    /** A code that is named like this lets somebody in; a postal code or that of a voucher does not. */
    private static final Pattern CODE = Pattern.compile(
            "(?U)\\b(?:your|the|this|dein|ihr|der|diesen|votre|ton|le|ce|tu|su|el|este|tuo|suo|il|questo|je|uw|de|deze|seu|o"
                    + "|use) (?:code|codice|código)\\b"
                    + "|(?:verif|vérif|secur|sécur|sicher|segur|sicur|beveilig|log-?in|sign-?in|anmelde|einmal|one-?time"
                    + "|time|access|zugang|zugriff|acces|acceso|authenti\\w*|bestätigungs|pass|2fa|tür|door) ?\\w{0,9}"
                    + " ?(?:code|codice|código)\\b"
                    + "|\\b(?:code|codice|código) (?:de |di |d'|van )?(?:verif|vérif|secur|sécur|segur|sicur|acc|conf)");

    private SecretSentence() {}

    private static Set<String> words(String words) {
        return Set.of(words.split(" "));
    }

    /**
     * Looks at a word that may be the verb between a name and a secret.
     *
     * @param begin where the text begins
     * @param at where the word begins
     * @return the end of a secret after it, or the begin of the word
     */
    static int mask(String in, int begin, int at, int end, Masks masks) {
        if ("ilewèé".indexOf(in.charAt(at)) < 0 || at + 1 >= end || "sa :".indexOf(in.charAt(at + 1)) < 0) {
            return at;
        }
        int after = at;
        while (after < end && after - at < 7 && Character.isLetter(in.charAt(after))) {
            after++;
        }
        if (after - at > 6 || after == end || !VERBS.contains(in.substring(at, after))) {
            return at;
        }
        if (at - 2 >= begin && isDigit(in.charAt(at - 2))) {
            codeBefore(in, begin, at - 1, end, masks);
        }
        boolean colon = in.charAt(after) == ':';
        return maskValue(in, begin, at, colon ? after + 1 : after, end, masks);
    }

    /** The same after a colon. @param name where the name ends @param from where the value may begin */
    static int maskValue(String in, int begin, int name, int from, int end, Masks masks) {
        int value = from;
        while (value < end && value - from < 8 && " \n\r\"'“„«*".indexOf(in.charAt(value)) >= 0) {
            value++;
        }
        int to = value;
        int digits = 0;
        while (to < end && to - value < LONGEST && " \n\r\t\"'”“»<\\".indexOf(in.charAt(to)) < 0) {
            digits += isDigit(in.charAt(to)) ? 1 : 0;
            to++;
        }
        while (to > value && ".,;:!?)*".indexOf(in.charAt(to - 1)) >= 0) {
            to--;
        }
        boolean quoted = value > from && to < end && "\"'“„«".indexOf(in.charAt(value - 1)) >= 0;
        if (value == from || to - value < 4 || digits == 0 && !quoted) {
            return name;
        }
        var ordinary = new OrdinaryText(in, begin, end);
        boolean code = isCode(in, value, to)
                && isNamed(in, begin, name)
                && !ordinary.isAboutCode(sentenceBefore(in, begin, name), value, to);
        boolean found = code || isPassword(in, begin, name, value, to, digits);
        return found && !ordinary.isFigure(value, to) && !ordinary.isPostalCode(value, to)
                ? masks.add(value, to)
                : name;
    }

    /**
     * Looks at a word with a digit, which may follow its name without any sign, as in "wifi password …".
     *
     * @param from where the word begins
     * @return the end of the secret, or the begin of the word
     */
    static int maskNext(String in, int begin, int from, int end, Masks masks) {
        int name = from;
        while (name > begin && from - name < 8 && in.charAt(name - 1) <= ' ') {
            name--;
        }
        Secret secret = name == from || name == begin ? null : SecretNames.after(in, name);
        if (secret != Secret.WORD && secret != Secret.DIGITS) {
            return from;
        }
        int to = from;
        int digits = 0;
        while (to < end && to - from < LONGEST && in.charAt(to) > ' ' && "\"<\\".indexOf(in.charAt(to)) < 0) {
            digits += isDigit(in.charAt(to)) ? 1 : 0;
            to++;
        }
        while (to > from && ".,;:!?)".indexOf(in.charAt(to - 1)) >= 0) {
            to--;
        }
        boolean number = digits == to - from;
        boolean found = secret == Secret.DIGITS ? number && digits >= 4 && digits <= 8 : to - from >= 6;
        var ordinary = new OrdinaryText(in, begin, end);
        return found && !ordinary.isFigure(from, to) && !ordinary.isPostalCode(from, to) ? masks.add(from, to) : from;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Whether this is "123456", "123-456" or "G-123456". */
    private static boolean isCode(String in, int from, int to) {
        int digits = 0;
        int others = 0;
        for (int i = from; i < to; i++) {
            digits += isDigit(in.charAt(i)) ? 1 : 0;
            others += isDigit(in.charAt(i)) ? 0 : 1;
        }
        return digits >= 4 && digits <= 8 && others <= 2 && (others == 0 || in.indexOf('-', from, to) >= 0);
    }

    private static boolean isNamed(String in, int begin, int name) {
        return isCodeNamed(sentenceBefore(in, begin, name));
    }

    private static boolean isCodeNamed(String words) {
        String lower = words.toLowerCase(Locale.ROOT);
        return (lower.contains("cod") || lower.contains("cód"))
                && CODE.matcher(lower).find();
    }

    private static String sentenceBefore(String in, int begin, int to) {
        int from = to;
        while (from > begin && to - from < NEAR && ".!?\n;,".indexOf(in.charAt(from - 1)) < 0) {
            from--;
        }
        return in.substring(from, to);
    }

    private static boolean isPassword(String in, int begin, int name, int from, int to, int digits) {
        String words = sentenceBefore(in, begin, name).stripTrailing();
        int at = words.length();
        String next = "for";
        while (at > 0) {
            Secret secret = FOR.contains(next) ? SecretNames.after(words, at) : null;
            if (secret != null) {
                return switch (secret) {
                    case WORD -> true;
                    case TOKEN, HANDLE -> to - from >= 8 && SecretTokens.isRandom(in.substring(from, to));
                    case DIGITS -> digits == to - from && digits <= 8;
                    case LINE, CODE -> false;
                };
            }
            int blank = words.lastIndexOf(' ', at - 1);
            next = words.substring(blank + 1, at);
            at = blank;
        }
        return false;
    }

    /** Masks the number of "123456 is your code". @param to where it ends */
    private static void codeBefore(String in, int begin, int to, int end, Masks masks) {
        int from = to;
        while (from > begin && to - from < LONGEST && (isDigit(in.charAt(from - 1)) || in.charAt(from - 1) == '-')) {
            from--;
        }
        while (from < to && !isDigit(in.charAt(from))) {
            from++;
        }
        int last = to;
        while (last < end && last - to < NEAR && ".!?\n;,".indexOf(in.charAt(last)) < 0) {
            last++;
        }
        if (isCode(in, from, to) && isCodeNamed(in.substring(to, last))) {
            masks.add(from, to);
        }
    }
}
