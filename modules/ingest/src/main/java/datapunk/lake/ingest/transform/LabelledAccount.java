package datapunk.lake.ingest.transform;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the national number of an account, which has no fixed form, by the words before it. */
final class LabelledAccount {
    /** Each label contains one of these. */
    static final List<String> STEMS =
            List.of("account", "acct", "acc ", "accn", "a/c", "konto", "kto", "compte", "cuenta", "conto", "rekening");

    private static final int MIN_DIGITS = 6;
    private static final int LONGEST_LABEL = 48;
    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.COMMENTS;

    /** A short group may be followed by others, but not by an amount. */
    private static final Pattern NUMBER = Pattern.compile("""
            (?! \\d{4}-\\d\\d-\\d\\d(?![\\d-]) | \\d\\d?[./-]\\d\\d?[./-](?:19|20)\\d\\d(?!\\d) )
            (?: (?<plain>\\d{7,20}+) (?:-\\d{1,4}+)?+
              | \\d{1,6}+ (?: (?:[\\x20\\u00a0.-]|\\x20?/\\x20?) \\d{1,12}+ (?![.,]\\d\\d(?!\\d)) ){0,6}+ )
            (?! [\\p{L}\\d@] | [.,]\\d\\d(?!\\d) )""", FLAGS);

    /** The words for such a number, as a pattern with comments that ignores case. */
    static final String NAME = """
            (?: (?:account|(?<![a-z])(?:acct?|a/c|kto)|konto|rekening) \\.? [\\s_-]?
                (?: (?:numbers?|nummer|num|no|nr|n°)\\.? | \\# )
              | (?:n[uú]m[eé]ro|n[°ºo]\\.?) \\s d[eiu] \\s (?:compte|cuenta|conto) )""";

    private static final Pattern LABEL = Pattern.compile(NAME + """
            (?: \\s (?:is|ist|lautet|est|es) )? [\\s\\u00a0:=\\#|*"'-]{0,8} \\z""", FLAGS);

    /** Without a word for "number", only an unbroken number counts. */
    private static final Pattern SHORT_LABEL =
            Pattern.compile("(?: (?<![a-z/])(?:account|acct|a/c|kto) | konto ) \\.? :? [\\x20\\u00a0]{1,3} \\z", FLAGS);

    private LabelledAccount() {}

    /** Masks the number that begins here if it has such a label. @return its end, or the begin */
    static int mask(String in, int from, int end, Masks masks) {
        if (end - from < MIN_DIGITS || !hasStemBefore(in, from)) {
            return from;
        }
        Matcher number = NUMBER.matcher(in).region(from, end);
        boolean isAccount = number.lookingAt()
                && hasEnoughDigits(number)
                && (endsAt(LABEL, in, from) || (number.start("plain") >= 0 && endsAt(SHORT_LABEL, in, from)))
                && !AccountColumn.isInOtherColumn(in, from);
        return isAccount ? masks.addAccount(in, from, number.end()) : from;
    }

    /** Whether a part of a text has the form of such a number. */
    static boolean isNumber(String in, int from, int to) {
        Matcher number = NUMBER.matcher(in).region(from, to);
        return number.matches() && hasEnoughDigits(number);
    }

    private static boolean hasEnoughDigits(Matcher number) {
        return number.group().chars().filter(Character::isDigit).count() >= MIN_DIGITS;
    }

    /** Rules out most numbers faster than the patterns. Each stem has a "c" or a "k". */
    private static boolean hasStemBefore(String in, int number) {
        for (int at = number - 1; at >= Math.max(0, number - LONGEST_LABEL); at--) {
            char c = in.charAt(at);
            if (c >= '0' && c <= '9') {
                return false;
            }
            if (c == 'c' || c == 'C' || c == 'k' || c == 'K') {
                return true;
            }
        }
        return false;
    }

    /** In JSON, the label may be the name of the value, so the search is not limited to the value. */
    private static boolean endsAt(Pattern label, String in, int number) {
        return label.matcher(in)
                .region(Math.max(0, number - LONGEST_LABEL), number)
                .useTransparentBounds(true)
                .find();
    }
}
