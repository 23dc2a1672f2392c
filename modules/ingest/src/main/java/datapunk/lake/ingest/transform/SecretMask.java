package datapunk.lake.ingest.transform;

import datapunk.lake.ingest.transform.SecretNames.Secret;

/**
 * Replaces passwords, tokens, cookies, keys and numbers of cards in a text by {@code •••}, and numbers of accounts by {@code
 * •••6890}. A secret is known by its name ({@code password: …}, {@code ?token=…}), by its form ({@code ghp_…}) or by its check digit. It
 * takes one pass, which looks closer only where a word begins and at each {@code :} and {@code =}.
 */
final class SecretMask {
    /** A token has a digit among its first characters. What has none is not looked at any further. */
    private static final int SOON = 500;
    /** Longest secret of digits, and one more to see that it goes on. */
    private static final int MOST_DIGITS = 9;

    /** The letters with which words begin that are looked at. */
    private static final boolean[] LOOKED_AT = new boolean[128];

    static {
        for (char c = 'A'; c <= 'Z'; c++) {
            LOOKED_AT[c] = true;
        }
        for (char c : "gswrxnpdheil".toCharArray()) {
            LOOKED_AT[c] = true;
        }
    }

    private static final String VALUE = "value";

    private final String in;
    /** Where the text begins and ends that is looked at: in JSON that of one value. */
    private final int begin;

    private final int end;
    private final Masks masks;

    private SecretMask(String in, int begin, int end, Masks masks) {
        this.in = in;
        this.begin = begin;
        this.end = end;
        this.masks = masks;
    }

    /** A text without secrets; the same object when there are none. The text may be JSON, or its begin. */
    static String text(String text) {
        if (SecretHints.excludeSecrets(text, false)) {
            return text;
        }
        String plain = text.startsWith("{") || text.startsWith("[") ? json(text) : text;
        var masks = new Masks();
        findAll(plain, masks);
        return masks.applyTo(plain);
    }

    /** Finds the secrets in a whole text, which may have tables. */
    static void findAll(String text, Masks masks) {
        text(text, 0, text.length(), masks);
        AccountColumn.mask(text, masks);
    }

    /** The same for a text with a title. A single word below "Wifi password" is one. */
    static String body(String title, String body) {
        if (!isSecretUnder(title, body)) {
            return text(body);
        }
        var masks = new Masks();
        masks.add(0, body.length());
        return masks.applyTo(body);
    }

    /** Whether a whole text is the secret that its title names. */
    static boolean isSecretUnder(String title, String body) {
        Secret secret = isWord(body) ? SecretNames.after(title, title.length()) : null;
        return secret != null && !OrdinaryText.isCommon(body) && isSecret(body, secret, 0, body.length());
    }

    private static boolean isWord(String text) {
        return !text.isEmpty()
                && text.length() < SOON
                && text.indexOf(' ') < 0
                && text.chars().noneMatch(c -> c <= ' ');
    }

    /** The same for JSON, which stays valid. */
    static String json(String json) {
        if (SecretHints.excludeSecrets(json, true)) {
            return json;
        }
        var masks = new Masks();
        SecretJson.mask(json, masks);
        return masks.applyTo(json);
    }

    /** Finds the secrets in a part of a text, in which signs may be escaped as in JSON. */
    static void text(String in, int begin, int end, Masks masks) {
        new SecretMask(in, begin, end, masks).text();
    }

    private void text() {
        boolean inWord = false;
        int chunk = begin;
        int looked = -1;
        int i = begin;
        while (i < end) {
            char c = in.charAt(i);
            boolean digit = c >= '0' && c <= '9';
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c > 127;
            int next = i;
            if (digit && looked != chunk && chunk > begin) {
                looked = chunk;
                next = SecretSentence.maskNext(in, begin, chunk, end, masks);
            }
            if (next > i) {
                digit = false;
            } else if (letter || digit) {
                next = inWord ? i : digit ? number(i) : word(i);
            } else if (c == ':' || c == '=' || c == '>') {
                next = sign(c, i);
            } else if (c == '?' || c == '/' && i > begin && Character.isLetter(in.charAt(i - 1))) {
                next = maskNumbers(i, SecretAddress.maskRest(in, i, end, masks), true);
            } else if (c <= ' ') {
                chunk = i + 1;
            } else if (c == '-') {
                next = key(i);
            }
            inWord = next == i && (letter || digit);
            i = Math.max(next, i + 1);
        }
    }

    private int sign(char c, int at) {
        if (at > begin && in.charAt(at - 1) >= '0' && in.charAt(at - 1) <= '9') {
            return at;
        }
        if (c == ':' && (in.startsWith("//", at + 1) || in.startsWith("\\/\\/", at + 1))) {
            int host = at + (in.charAt(at + 1) == '/' ? 3 : 5);
            return maskNumbers(at, SecretAddress.mask(in, host, end, masks), false);
        }
        if (c == ':' && at - begin >= 4 && in.startsWith("WIFI", at - 4)) {
            return network(at);
        }
        return c == '>' && !isTag(at) ? at : assigned(at);
    }

    /**
     * Masks the IBANs in what was taken for an address. @return the end of the address, or of a number that goes beyond it
     *
     * @param mayBeRow whether it may be the rest of a table's row, as in {@code ACME/Rent;4111111111111111}
     */
    private int maskNumbers(int from, int to, boolean mayBeRow) {
        int at = from + 1;
        while (at < to) {
            char before = in.charAt(at - 1);
            int next = Character.isLetterOrDigit(before) ? at : BankAccount.mask(in, at, end, masks);
            if (next == at && mayBeRow && (before == ',' || before == ';' || before == '|')) {
                next = card(at);
            }
            at = Math.max(next, at + 1);
        }
        return to > from ? Math.max(at, to) : to;
    }

    /** Whether an element begins before this sign, and not ends. */
    private boolean isTag(int at) {
        int from = at;
        while (from > begin && at - from < 60 && "<>/\n".indexOf(in.charAt(from - 1)) < 0) {
            from--;
        }
        return from > begin && in.charAt(from - 1) == '<';
    }

    /** Looks at what the printed code of a network says. @return the end of its password, or the begin */
    private int network(int from) {
        boolean password = false;
        int first = from + 1;
        for (int i = first; i < end && in.charAt(i) != '\n' && i - from < SOON; i++) {
            if (in.charAt(i) == ';' && in.charAt(i - 1) != '\\') {
                if (password) {
                    return masks.add(first, i);
                }
                password = in.startsWith("P:", i + 1);
                first = i + 3;
            }
        }
        return password && first < end ? masks.add(first, end) : from;
    }

    private int word(int from) {
        int account = BankAccount.mask(in, from, end, masks);
        char first = in.charAt(from);
        if (account > from || first < LOOKED_AT.length && !LOOKED_AT[first]) {
            return account;
        }
        int to = SecretTokens.end(in, from, end);
        if (to > from) {
            return masks.add(from, to);
        }
        return SecretSentence.mask(in, begin, from, end, masks);
    }

    private int key(int from) {
        int to = SecretTokens.endOfKey(in, from, end);
        return to == from ? from : masks.add(from, to);
    }

    /** Looks at a sign between a name and its value. @return the end of the value if it was a secret, else the sign */
    private int assigned(int sign) {
        int name = sign;
        while (name > begin && "\"' \\".indexOf(in.charAt(name - 1)) >= 0) {
            name--;
        }
        Secret secret = name == begin ? null : SecretNames.after(in, isValue(name) ? nameOfValue(name) : name);
        if (secret == null || secret == Secret.CODE) {
            boolean code = in.charAt(sign) == ':' && name > begin && Character.isLetter(in.charAt(name - 1));
            return code ? SecretSentence.maskValue(in, begin, sign, sign + 1, end, masks) : sign;
        }
        int from = sign + 1;
        while (from < end && in.charAt(from) == ' ') {
            from++;
        }
        boolean object = in.charAt(sign - 1) == '"' && from < end && "{[".indexOf(in.charAt(from)) >= 0;
        if (object || in.startsWith("//", from)) {
            return sign;
        }
        int quote = from;
        while (quote < end && in.charAt(quote) == '\\') {
            quote++;
        }
        int to;
        if (quote < end && (in.charAt(quote) == '"' || in.charAt(quote) == '\'')) {
            String quotes = in.substring(from, quote + 1);
            from = quote + 1;
            to = endOfQuoted(from, quotes);
        } else {
            to = endOfValue(secret, from);
            if (in.charAt(sign) == ':'
                    && isSecret(in, secret, from, to)
                    && new OrdinaryText(in, begin, end).followsColon(secret, name, from, to)) {
                return sign;
            }
        }
        return isSecret(in, secret, from, to) ? masks.add(from, to) : sign;
    }

    private boolean isValue(int name) {
        return name - begin > VALUE.length() && in.startsWith(VALUE, name - VALUE.length());
    }

    /** Where the name ends in {@code name="password" value=}. */
    private int nameOfValue(int value) {
        int name = value - VALUE.length();
        while (name > begin && value - name < 20 && "\"' \\,".indexOf(in.charAt(name - 1)) >= 0) {
            name--;
        }
        return name;
    }

    /** Where the quotes stand that end a value, which may have backslashes in front. */
    private int endOfQuoted(int from, String quotes) {
        int to = in.indexOf(quotes, from);
        while (to >= 0 && to <= end - quotes.length()) {
            int first = to;
            while (first > from && in.charAt(first - 1) == '\\') {
                first--;
            }
            if ((to - first) % 2 == 0) {
                return to;
            }
            to = in.indexOf(quotes, to + 1);
        }
        return end;
    }

    /** The end of a value without quotes, or its begin when it soon turns out to be no secret. */
    private int endOfValue(Secret secret, int from) {
        int most = secret == Secret.DIGITS ? Math.min(end, from + MOST_DIGITS) : end;
        boolean digit = secret != Secret.TOKEN && secret != Secret.HANDLE;
        int to = from;
        while (to < most) {
            char c = in.charAt(to);
            digit |= c >= '0' && c <= '9';
            if (!digit && to - from > SOON) {
                return from;
            }
            boolean last = c == '\n' || c == '\r' || c == '"' || c == '<' || c == '\\';
            if (last || secret != Secret.LINE && (c <= ' ' || c == '&' || c == '\'' || c == '#' || c == ')')) {
                break;
            }
            to++;
        }
        return to;
    }

    /** Whether a value is what its name says. */
    static boolean isSecret(String in, Secret secret, int from, int to) {
        int digits = 0;
        for (int i = from; i < to; i++) {
            digits += in.charAt(i) >= '0' && in.charAt(i) <= '9' ? 1 : 0;
        }
        return switch (secret) {
            case LINE, WORD -> to > from && !in.startsWith("//", from);
            case TOKEN -> to - from >= 8 && digits > 0 && !in.startsWith("//", from);
            case HANDLE -> isSecret(in, Secret.TOKEN, from, to) && !OrdinaryText.isPlainId(in.substring(from, to));
            case DIGITS -> digits == to - from && digits >= 3 && digits <= 8;
            case CODE -> false;
        };
    }

    private int number(int from) {
        int card = card(from);
        return card > from ? card : LabelledAccount.mask(in, from, end, masks);
    }

    /** Looks at the begin of a number. @return the end of a card's number that begins there, or the begin */
    private int card(int from) {
        boolean part = from > begin && "./=_-+#&%@".indexOf(in.charAt(from - 1)) >= 0;
        int to = part ? from : CardNumber.end(in, from);
        if (to == from || to > end) {
            return from;
        }
        var text = new OrdinaryText(in, begin, end);
        return text.isOtherNumber(from) || text.isFileName(to) ? from : masks.add(from, to);
    }
}
