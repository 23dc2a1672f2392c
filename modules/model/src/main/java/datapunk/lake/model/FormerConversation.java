package datapunk.lake.model;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The conversation that a message has in its source, if its reader has joined that with another one. The user may have
 * hidden or deleted it while it was separate.
 */
public record FormerConversation(UUID id) {
    /** The attribute that holds {@link #text}. */
    public static final String ATTRIBUTE = "former conversation";

    private static final Pattern JSON =
            Pattern.compile("\"" + ATTRIBUTE + "\":\"x(\\p{XDigit}{16})(\\p{XDigit}{16})\"");

    /** The former conversation that these attributes name, if any. */
    public static Optional<FormerConversation> find(String attributes) {
        if (!attributes.contains(ATTRIBUTE)) {
            return Optional.empty();
        }
        Matcher found = JSON.matcher(attributes);
        return found.find()
                ? Optional.of(new FormerConversation(new UUID(
                        Long.parseUnsignedLong(found.group(1), 16), Long.parseUnsignedLong(found.group(2), 16))))
                : Optional.empty();
    }

    /** The value of the attribute. It starts with a letter, so that it is never masked as a card number. */
    public String text() {
        return "x" + id.toString().replace("-", "");
    }
}
