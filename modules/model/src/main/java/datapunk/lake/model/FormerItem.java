package datapunk.lake.model;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ID and time that an earlier version of a reader gave to a record. If the user has hidden or deleted that item, the
 * record stays so under its new ID and time.
 */
public record FormerItem(UUID id, OptionalLong time) {
    /** The attribute that holds {@link #json}. No email header can have this name. */
    public static final String ATTRIBUTE = "former item";

    private static final Pattern JSON =
            Pattern.compile("\"" + ATTRIBUTE + "\":\\[\"x(\\p{XDigit}{16})(\\p{XDigit}{16})\"(?:,(-?\\d{1,18}))?]");

    /** The former item that these attributes name, if any. */
    public static Optional<FormerItem> find(String attributes) {
        if (!attributes.contains(ATTRIBUTE)) {
            return Optional.empty();
        }
        Matcher found = JSON.matcher(attributes);
        if (!found.find()) {
            return Optional.empty();
        }
        return Optional.of(new FormerItem(
                new UUID(Long.parseUnsignedLong(found.group(1), 16), Long.parseUnsignedLong(found.group(2), 16)),
                found.group(3) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(found.group(3)))));
    }

    /** The value of the attribute. The ID starts with a letter, so that it is never masked as a card number. */
    public String json() {
        return "[\"x" + id.toString().replace("-", "") + "\"" + (time.isPresent() ? "," + time.getAsLong() : "") + "]";
    }
}
