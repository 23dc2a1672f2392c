package datapunk.lake.ingest.transform;

import datapunk.lake.ingest.transform.SecretNames.Secret;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds passwords and tokens in one web address: before the host, in parameters, and in the path after words such as {@code
 * reset-password}. Signs may be encoded, as often as addresses lie within each other.
 */
final class SecretAddress {
    /** As much of a name or of a value is looked at. */
    private static final int SOON = 200;

    private static final int SHORTEST_CODE = 4;
    private static final int SHORTEST_TOKEN = 10;
    private static final int LONG_TOKEN = 16;
    private static final int UUID_LENGTH = 36;

    /** Words in a path after which tokens stand. */
    private static final Set<String> BEFORE_TOKENS =
            Set.of(("reset password passwort passwd forgot recover recovery invite"
                            + " invites invitation invitations einladung magic magiclink verify verification confirm confirmation activate"
                            + " activation token tokens login signin auth webhook webhooks hooks unlock")
                    .split(" "));

    /** What the address has in which somebody signs in. */
    private static final String[] LOGINS = {
        "callback", "oauth", "/auth", "2fauth", "signin", "/cb?", "2fcb%", "openid", "verif", "confirm", "reset"
    };

    private final String in;
    private final int end;
    private final Masks masks;
    private final int begin;

    /** The part between two delimiters, decoded. */
    private final StringBuilder piece = new StringBuilder();

    private int digits;

    /** The address in lower case, once it is needed. */
    private @Nullable String lower;

    /** The sign that was read last, and how often it was encoded. */
    private char sign;

    private int level;

    /** The words in paths after which tokens stand. */
    static List<String> words() {
        return List.copyOf(BEFORE_TOKENS);
    }

    private SecretAddress(String in, int begin, int end, Masks masks) {
        this.in = in;
        this.begin = begin;
        this.end = end;
        this.masks = masks;
    }

    /** Masks the secrets of an address. @param host where its host begins @return where the address ends */
    static int mask(String in, int host, int end, Masks masks) {
        var address = new SecretAddress(in, host, end, masks);
        return address.rest(address.login(), true);
    }

    /** The same for an address without a scheme. @param from the sign with which its path or its parameters begin */
    static int maskRest(String in, int from, int end, Masks masks) {
        int begin = from;
        while (begin > 0 && from - begin < SOON && in.charAt(begin - 1) > ' ') {
            begin--;
        }
        return new SecretAddress(in, begin, end, masks).rest(from, false);
    }

    /** Looks at what stands before the host. @return the end of a password, or the begin */
    private int login() {
        int colon = end;
        int last = begin;
        for (int i = begin; i < end && " /?#\"<\\\n".indexOf(in.charAt(i)) < 0; i++) {
            if (in.charAt(i) == ':') {
                colon = Math.min(colon, i);
            } else if (in.charAt(i) == '@' && colon < i) {
                last = i;
            }
        }
        return last == begin ? begin : masks.add(colon + 1, last);
    }

    private int rest(int from, boolean isHost) {
        boolean host = isHost;
        boolean slash = false;
        int path = from;
        int first = from;
        int at = from;
        while (at < end) {
            int next = read(at);
            if (isEnd()) {
                break;
            }
            if (isPlain(sign) || "/?&=#;:,@".indexOf(sign) < 0) {
                digits += sign >= '0' && sign <= '9' ? 1 : 0;
                if (piece.length() < SOON) {
                    piece.append(sign);
                }
            } else {
                boolean segment = sign == '/';
                endOfPiece(path, first, at);
                if (sign == '=' || sign == ':' && level == 0 && next < end && "/\\ ".indexOf(in.charAt(next)) < 0) {
                    next = parameter(next);
                }
                boolean empty = piece.isEmpty();
                if (!segment || host && !empty && !piece.toString().startsWith("hooks.")) {
                    path = next;
                }
                host = segment && slash && empty;
                slash = segment;
                piece.setLength(0);
                digits = 0;
                first = next;
            }
            at = next;
        }
        endOfPiece(path, first, at);
        return at;
    }

    /** Masks a piece that is a token. @param path where its path begins */
    private void endOfPiece(int path, int from, int to) {
        if (digits > 0
                && piece.length() >= SHORTEST_TOKEN
                && (SecretTokens.end(in, from, to) > from
                        || path < from && isToken() && isAfterWord(in.substring(Math.max(path, from - SOON), from)))) {
            masks.add(from, to);
        }
    }

    private boolean isToken() {
        boolean words = piece.indexOf("-") >= 0 || piece.indexOf(".") >= 0 || piece.indexOf("_") >= 0;
        return words ? SecretTokens.isRandom(piece) : digits < piece.length();
    }

    private static boolean isAfterWord(String path) {
        return Arrays.stream(path.toLowerCase(Locale.ROOT).split("[^a-z]+")).anyMatch(BEFORE_TOKENS::contains);
    }

    /** Looks at the value of the parameter whose name was read. @return the end of a secret, or the begin */
    private int parameter(int from) {
        String name = piece.toString();
        Secret secret = SecretNames.after(name, name.length());
        boolean key = isKeyOfCodes(name);
        if (secret == null && !key) {
            return from;
        }
        int outer = level;
        digits = 0;
        int at = from;
        piece.setLength(0);
        while (at < end) {
            int next = read(at);
            boolean tooLong =
                    piece.length() == SOON && digits == 0 && !key && secret != Secret.WORD && secret != Secret.LINE;
            if (isEnd() || tooLong || level <= outer && "&#;".indexOf(sign) >= 0) {
                break;
            }
            if (piece.length() < SOON) {
                piece.append(sign);
                digits += sign >= '0' && sign <= '9' ? 1 : 0;
            }
            at = next;
        }
        return at > from && (key || secret != null && isSecret(secret)) ? masks.add(from, at) : from;
    }

    /** Whether the parameter holds the keys from which an app makes codes. */
    private boolean isKeyOfCodes(String name) {
        return (name.equals("secret") || name.equals("data")) && in.startsWith("otpauth", Math.max(0, begin - 10));
    }

    private boolean isSecret(Secret secret) {
        int length = piece.length();
        return switch (secret) {
            case LINE, WORD -> !OrdinaryText.isSetting(piece.toString());
            case TOKEN -> length >= 8 && digits > 0 && piece.indexOf("://") < 0;
            case HANDLE -> isSecret(Secret.TOKEN) && !OrdinaryText.isPlainId(piece);
            case DIGITS -> digits == length && digits >= 3 && digits <= 8;
            case CODE -> isCode();
        };
    }

    private boolean isCode() {
        int length = piece.length();
        boolean uuid = length == UUID_LENGTH && piece.charAt(8) == '-';
        if (length >= LONG_TOKEN && !uuid && SecretTokens.isRandom(piece)) {
            return true;
        }
        if (length < SHORTEST_CODE || digits == 0 || piece.indexOf("://") >= 0) {
            return false;
        }
        String address = lower();
        return Arrays.stream(LOGINS).anyMatch(address::contains)
                || (digits < length || digits >= SHORTEST_TOKEN)
                        && (address.contains("state=")
                                || address.contains("state%")
                                || address.contains("state\\u003d"));
    }

    private String lower() {
        String known = lower;
        if (known == null) {
            int to = begin;
            while (to < end && to - begin < 10 * SOON && in.charAt(to) > ' ') {
                to++;
            }
            known = in.substring(begin, to).toLowerCase(Locale.ROOT);
            lower = known;
        }
        return known;
    }

    private static boolean isPlain(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
    }

    /** Whether the address ends before the sign that was read. */
    private boolean isEnd() {
        return level == 0 && !isPlain(sign) && (sign <= ' ' || "\"'<>()\\".indexOf(sign) >= 0);
    }

    /** Reads a sign, which may be encoded for an address or for JSON. @return where the next one begins */
    private int read(int at) {
        sign = in.charAt(at);
        level = 0;
        if (sign == '%') {
            int next = at + 1;
            while (in.startsWith("25", next) && hex(next + 2, 2) >= 0) {
                next += 2;
                level++;
            }
            int code = hex(next, 2);
            if (code >= 0) {
                level++;
                sign = (char) code;
                return next + 2;
            }
        } else if (sign == '\\' && in.startsWith("u00", at + 1) && hex(at + 4, 2) >= 0) {
            sign = (char) hex(at + 4, 2);
            return at + 6;
        } else if (sign == '\\' && in.startsWith("/", at + 1)) {
            sign = '/';
            return at + 2;
        }
        return at + 1;
    }

    /** The number that stands here in hexadecimal digits, or -1. */
    private int hex(int from, int length) {
        int number = 0;
        for (int i = from; i < from + length; i++) {
            int digit = i < end ? Character.digit(in.charAt(i), 16) : -1;
            if (digit < 0) {
                return -1;
            }
            number = number * 16 + digit;
        }
        return number;
    }
}
