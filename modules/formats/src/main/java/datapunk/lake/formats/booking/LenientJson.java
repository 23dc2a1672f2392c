package datapunk.lake.formats.booking;

import datapunk.lake.formats.limit.ItemBudget;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Parses JSON as templates write it: with comments, missing values, too many or too few commas, single quotes, and
 * quotation marks or line breaks within strings. Numbers stay texts, so that a reference keeps its zeros.
 *
 * <p>A quotation mark ends a string only if punctuation, a line break or another string follows. So {@code {"name": "The
 * "Wall" live",}} has the name {@code The "Wall" live}.
 */
final class LenientJson {
    private static final int MAX_DEPTH = 64;

    private static final Pattern COMMENT = Pattern.compile("(?<!\\s)\\s++/[/*].*");

    private final String text;
    private final ItemBudget budget;
    private int at;

    private LenientJson(String text, ItemBudget budget) {
        this.text = text;
        this.budget = budget;
    }

    /** Returns the outermost objects of a text. What surrounds them is ignored. */
    static List<Thing> parse(String text, ItemBudget budget) {
        budget.spend((long) Thing.READING_COST * text.length());
        var parser = new LenientJson(text, budget);
        List<Thing> things = new ArrayList<>();
        while (parser.skipSpace()) {
            if (text.charAt(parser.at++) == '{') {
                things.add(parser.readObject(0));
            }
        }
        return things;
    }

    private Thing readObject(int depth) {
        var thing = new Thing(budget);
        while (skipSpace() && !take('}')) {
            if (isAtAny(",:[]{")) {
                at++;
                continue;
            }
            String name = isAtAny("\"'") ? readString() : readWord(",:{}[]\n");
            if (skipSpace() && take(':')) {
                readValue(value -> thing.add(name, value), depth + 1);
            }
        }
        return thing;
    }

    private void readValue(Consumer<Object> values, int depth) {
        if (depth > MAX_DEPTH) {
            at = text.length();
        }
        if (!skipSpace()) {
            return;
        }
        if (take('{')) {
            values.accept(readObject(depth));
        } else if (take('[')) {
            while (skipSpace() && !take(']') && !isAtAny("}")) {
                if (!take(',')) {
                    readValue(values, depth + 1);
                }
            }
        } else if (isAtAny("\"'")) {
            values.accept(readString());
        } else {
            String word = COMMENT.matcher(readWord(",}]\n")).replaceFirst("");
            values.accept(word.equals("null") ? "" : word);
        }
    }

    private String readWord(String ends) {
        int start = at;
        while (at < text.length() && !isAtAny(ends)) {
            at++;
        }
        return text.substring(start, at).strip();
    }

    private String readString() {
        char quote = text.charAt(at++);
        var value = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == quote && isAfterString(quote)) {
                break;
            }
            value.append(c == '\\' && at < text.length() ? readEscape() : c);
        }
        return value.toString();
    }

    private boolean isAfterString(char quote) {
        int next = at;
        while (next < text.length() && (text.charAt(next) == ' ' || text.charAt(next) == '\t')) {
            next++;
        }
        return next == text.length()
                || ",:}]\r\n".indexOf(text.charAt(next)) >= 0
                || (text.charAt(next) == quote && next > at)
                || text.startsWith("//", next)
                || text.startsWith("/*", next);
    }

    private char readEscape() {
        char c = text.charAt(at++);
        if (c == 'u'
                && at + 4 <= text.length()
                && text.substring(at, at + 4).chars().allMatch(HexFormat::isHexDigit)) {
            at += 4;
            return (char) HexFormat.fromHexDigits(text, at - 4, at);
        }
        return "nrtbf".indexOf(c) >= 0 ? ' ' : c;
    }

    /** Skips white space and comments, and returns whether anything follows. */
    private boolean skipSpace() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                String closer = text.charAt(at + 1) == '/' ? "\n" : "*/";
                int end = text.indexOf(closer, at + 2);
                at = end < 0 ? text.length() : end + closer.length();
            } else if (c <= ' ' || Character.isSpaceChar(c)) {
                at++;
            } else {
                return true;
            }
        }
        return false;
    }

    private boolean isAtAny(String characters) {
        return characters.indexOf(text.charAt(at)) >= 0;
    }

    private boolean take(char c) {
        boolean isNext = text.charAt(at) == c;
        at += isNext ? 1 : 0;
        return isNext;
    }
}
