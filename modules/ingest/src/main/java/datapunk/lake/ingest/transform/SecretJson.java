package datapunk.lake.ingest.transform;

import datapunk.lake.ingest.transform.SecretNames.Secret;
import org.jspecify.annotations.Nullable;

/**
 * Finds the secrets in JSON, which may be cut or damaged. A list after the name of a secret is a list of secrets, and a name
 * may be a value itself, as in {@code {"name":"password","value":"…"}}.
 */
final class SecretJson {
    /** By their length, the names whose values are names, and those with the values of these. */
    private static final String[][] NAMES = {{}, {}, {"id"}, {"key"}, {"name", "type"}, {"label", "field", "title"}};

    private static final String[][] VALUES = {{}, {}, {}, {"val"}, {"text", "data"}, {"value"}, {}, {"content"}};
    private static final int LONGEST_NAME = 40;

    /** The ID of an item begins with the empty high bytes of its time. */
    private static final String EMAIL_ID = "\"email\":\"AAA";

    /** Shorter texts, such as "STILL", have no room for a secret and its name. */
    private static final int SHORTEST = 7;

    /** An object that is not closed yet. */
    private static final class Level {
        /** The secret after whose name it stands, and whether it does so itself. */
        private final @Nullable Secret outer;

        private final boolean direct;
        private final @Nullable Secret list;
        /** What its value is according to its name, and where the value stands. */
        private @Nullable Secret named;

        private int from;
        private int to;

        private final @Nullable Level parent;

        private Level(@Nullable Level parent, @Nullable Secret outer, boolean direct, @Nullable Secret list) {
            this.parent = parent;
            this.outer = outer;
            this.direct = direct;
            this.list = list;
        }
    }

    private final String in;
    private final Masks masks;
    private Level level = new Level(null, null, false, null);
    private @Nullable Secret secret;
    private boolean inList;
    private boolean isName;
    private boolean isValue;

    private SecretJson(String in, Masks masks) {
        this.in = in;
        this.masks = masks;
    }

    /** Masks the secrets of a JSON text. */
    static void mask(String in, Masks masks) {
        new SecretJson(in, masks).mask();
    }

    private void mask() {
        int i = 0;
        while (i < in.length()) {
            char c = in.charAt(i);
            int next = i + 1;
            if (c == '"') {
                int close = endOfString(next);
                string(next, close);
                next = close + 1;
            } else if (c == '{') {
                level = new Level(level, secret == null ? level.outer : secret, secret != null && !inList, secret);
                secret = null;
                isName = false;
                isValue = false;
                inList = false;
            } else if (c == '[') {
                inList = true;
            } else if (c == '}') {
                secret = level.list;
                inList = true;
                level = level.parent == null ? level : level.parent;
            } else if (c == '-' || c >= '0' && c <= '9') {
                while (next < in.length() && ".+-eE0123456789".indexOf(in.charAt(next)) >= 0) {
                    next++;
                }
                if (isSecretValue(i, next)) {
                    masks.addNumber(i, next);
                }
            }
            i = next;
        }
    }

    private int endOfString(int from) {
        int at = from;
        while (at < in.length() && in.charAt(at) != '"') {
            at += in.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at, in.length());
    }

    private void string(int from, int to) {
        if (isBeforeValue(to)) {
            secret = SecretNames.after(in, to);
            inList = false;
            isName = isOneOf(NAMES, from, to);
            isValue = isOneOf(VALUES, from, to);
        } else if (isSecretValue(from, to) || level.direct && isSecretWithin(from, to)) {
            masks.add(from, to);
        } else {
            if (isName && to - from <= LONGEST_NAME) {
                nameOfValue(to);
            }
            if (to - from >= SHORTEST && !isIdentifier(from - 1)) {
                SecretMask.text(in, from, to, masks);
            } else if (to - from >= SHORTEST) {
                BankAccount.mask(in, from, to, masks);
            }
        }
    }

    private boolean isBeforeValue(int close) {
        int at = close + 1;
        while (at < in.length() && in.charAt(at) <= ' ') {
            at++;
        }
        return at < in.length() && in.charAt(at) == ':';
    }

    private boolean isOneOf(String[][] words, int from, int to) {
        if (to - from < words.length) {
            for (String word : words[to - from]) {
                if (in.startsWith(word, from)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether the text that begins here is that of an {@code …Id} or {@code …Tag}, or the ID of a booking's email. Some
     * have a check digit or the prefix of a token by chance.
     */
    private boolean isIdentifier(int quote) {
        if (in.startsWith(EMAIL_ID, quote - EMAIL_ID.indexOf(':') - 1)) {
            return true;
        }
        return quote > 4
                && in.charAt(quote - 1) == ':'
                && (in.regionMatches(true, quote - 4, "id", 0, 2) || in.regionMatches(true, quote - 5, "tag", 0, 3));
    }

    /** Whether a text or number is secret because of the name before it, or of that which its object has. */
    private boolean isSecretValue(int from, int to) {
        if (secret != null) {
            return SecretMask.isSecret(in, secret, from, to);
        }
        if (!isValue) {
            return false;
        }
        level.from = from;
        level.to = to;
        return level.named != null && isNamed(level.named, from, to)
                || level.outer != null && isNamed(level.outer, from, to);
    }

    /** Tokens are told from the results of a session by their look. */
    private boolean isNamed(Secret kind, int from, int to) {
        return SecretMask.isSecret(in, kind, from, to)
                && ((kind != Secret.TOKEN && kind != Secret.HANDLE)
                        || SecretTokens.isRandom(in.substring(from, Math.min(to, from + 64))));
    }

    /** Whether this is one of the texts in {@code "passwords":{"mail":"…"}}. */
    private boolean isSecretWithin(int from, int to) {
        Secret outer = level.outer;
        return outer != null && outer != Secret.DIGITS && isNamed(outer, from, to);
    }

    private void nameOfValue(int end) {
        Secret kind = SecretNames.after(in, end);
        if (kind != null) {
            level.named = kind;
            if (level.to > 0 && isNamed(kind, level.from, level.to)) {
                if (in.charAt(level.from - 1) == '"') {
                    masks.add(level.from, level.to);
                } else {
                    masks.addNumber(level.from, level.to);
                }
            }
        }
    }
}
