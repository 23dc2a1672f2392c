package datapunk.lake.formats.mail;

import datapunk.lake.formats.text.TextDecoder;
import java.util.ArrayList;
import java.util.List;

/** The people in a header such as {@code To}: {@code Jan Novak <jan@example.org>, "Novak, Vera" <vera@example.org>}. */
final class Addresses {
    private final List<String> found = new ArrayList<>();
    private final StringBuilder name = new StringBuilder();
    private final StringBuilder comment = new StringBuilder();
    private final StringBuilder address = new StringBuilder();
    private boolean quoted;
    private boolean hasAddress;
    private int innerComments;

    /** Whether comments can be nested. Otherwise, a stray parenthesis would swallow the other people. */
    private boolean isBalanced;

    /** Whether a comma ends somebody here, and does not only stand between a family name and a first name. */
    private boolean isComplete;

    /** Where characters go. */
    private StringBuilder part = name;

    private final TextDecoder decoder;

    private Addresses(TextDecoder decoder) {
        this.decoder = decoder;
    }

    /** Each as name and address, or as what there is of them. @param header one character for each byte (ISO 8859-1) */
    static List<String> parse(String header, TextDecoder decoder) {
        var addresses = new Addresses(decoder);
        addresses.isBalanced =
                header.chars().map(c -> c == '(' ? 1 : c == ')' ? -1 : 0).sum() == 0;
        for (int i = 0; i < header.length(); i++) {
            char c = header.charAt(i);
            if (c == '\\' && i + 1 < header.length()) {
                addresses.part.append(header.charAt(++i));
            } else {
                addresses.add(c);
            }
        }
        addresses.end();
        return addresses.found;
    }

    private void add(char c) {
        if (c == '"' && part == name) {
            quoted = !quoted;
        } else if (quoted) {
            part.append(c);
        } else if (c == '(' && part == name) {
            part = comment;
        } else if (isBalanced && part == comment && (c == '(' || (c == ')' && innerComments > 0))) {
            innerComments += c == '(' ? 1 : -1;
            comment.append(c);
        } else if (c == ')' && part == comment || c == '>' && part == address) {
            part = name;
        } else if (c == '<' && part == name) {
            part = address;
            hasAddress = true;
            isComplete = true;
        } else if (c == ':' && part == name) {
            // The name of a group, such as undisclosed-recipients.
            name.setLength(0);
        } else if (part == name && (c == ';' || c == ',' && isComplete)) {
            end();
        } else {
            isComplete |= c == '@';
            part.append(c);
        }
    }

    private void end() {
        String mail = (hasAddress ? address : name).toString().strip();
        String called = EncodedWords.decode(
                        (hasAddress ? name : comment).toString().strip(), decoder)
                .strip();
        if (called.isEmpty() || called.equalsIgnoreCase(mail)) {
            called = EncodedWords.decode(mail, decoder);
        } else if (!mail.isEmpty()) {
            called = called + " <" + mail + ">";
        }
        if (!called.isBlank()) {
            found.add(called);
        }
        name.setLength(0);
        comment.setLength(0);
        address.setLength(0);
        hasAddress = false;
        isComplete = false;
        quoted = false;
        part = name;
    }
}
