package datapunk.lake.formats.mail;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the headers with which a mail begins. */
final class MailStart {
    /** Characters within which the name of the first header ends. */
    static final int LONGEST_NAME = 120;

    private static final int MOST_LINES = 500;
    /** Headers of which a mail has three or more, beside its sender. */
    private static final Set<String> USUAL = Set.of(
            "to",
            "subject",
            "date",
            "message-id",
            "received",
            "return-path",
            "delivered-to",
            "mime-version",
            "reply-to",
            "cc");

    private static final Pattern SENDER = Pattern.compile("(?im)^From[ \\t]*:[^@\\n]*@");
    private static final Pattern DATE = Pattern.compile("(?im)^Date[ \\t]*:(.*)");

    private MailStart() {}

    /** Whether a text begins with the name of a header. */
    static boolean isHeader(String text) {
        // Valid in a name, but far more likely the start of JSON or XML.
        return isName(text, 0, text.indexOf(':')) && "{[<\"".indexOf(text.charAt(0)) < 0;
    }

    /** Whether a text begins like a mail, which may be a draft. */
    static boolean isMail(String text) {
        List<String> names = names(text);
        return isMail(names) || (names.contains("from") && names.contains("date") && hasRequiredHeaders(text));
    }

    /** Whether the only two headers that RFC 5322 requires have an address and a date with a time of day. */
    private static boolean hasRequiredHeaders(String text) {
        Matcher date = DATE.matcher(text);
        return SENDER.matcher(text).find()
                && date.find()
                && MailDate.of(date.group(1)).hasZone();
    }

    /** Whether a text begins like a mail that was sent, and not like the few lines that a reply quotes of one. */
    static boolean isSentMail(String text) {
        List<String> names = names(text);
        return isMail(names) && names.contains("date") && names.contains("message-id");
    }

    private static boolean isMail(List<String> names) {
        return names.contains("from") && names.stream().filter(USUAL::contains).count() >= 3;
    }

    /** The names of all headers in lower case; none when one of the lines is no header. */
    private static List<String> names(String text) {
        var names = new ArrayList<String>();
        int line = 0;
        for (int n = 0; n < MOST_LINES && line < text.length(); n++) {
            int end = text.indexOf('\n', line);
            end = end < 0 ? text.length() : end;
            char first = text.charAt(line);
            if (first == '\n' || first == '\r') {
                break;
            }
            if (first != ' ' && first != '\t') {
                int colon = text.indexOf(':', line);
                if (colon < 0 || colon > end || !isName(text, line, colon)) {
                    return List.of();
                }
                String name = text.substring(line, colon).stripTrailing().toLowerCase(Locale.ROOT);
                // Browsers save web pages in the form of mails.
                if (name.equals("snapshot-content-location") || text.startsWith("<Saved by ", colon + 2)) {
                    return List.of();
                }
                names.add(name);
            }
            line = end + 1;
        }
        return names;
    }

    /** RFC 5322: any printable ASCII character. Its obsolete syntax allows blanks before the colon. */
    private static boolean isName(String text, int from, int colon) {
        int to = colon;
        while (to > from && (text.charAt(to - 1) == ' ' || text.charAt(to - 1) == '\t')) {
            to--;
        }
        for (int i = from; i < to; i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return to > from;
    }
}
