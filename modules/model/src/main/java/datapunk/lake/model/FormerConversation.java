package datapunk.lake.model;

import datapunk.lake.model.hash.AttributeId;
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

    private static final Pattern JSON = Pattern.compile("\"" + ATTRIBUTE + "\":\"" + AttributeId.GROUP + "\"");

    /** The former conversation that these attributes name, if any. */
    public static Optional<FormerConversation> find(String attributes) {
        if (!attributes.contains(ATTRIBUTE)) {
            return Optional.empty();
        }
        Matcher found = JSON.matcher(attributes);
        return found.find() ? Optional.of(new FormerConversation(AttributeId.parse(found.group(1)))) : Optional.empty();
    }

    /** The value of the attribute. */
    public String text() {
        return AttributeId.format(id);
    }
}
