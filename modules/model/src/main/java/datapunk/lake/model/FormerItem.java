package datapunk.lake.model;

import datapunk.lake.model.hash.AttributeId;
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
            Pattern.compile("\"" + ATTRIBUTE + "\":\\[\"" + AttributeId.GROUP + "\"(?:,(-?\\d{1,18}))?]");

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
                AttributeId.parse(found.group(1)),
                found.group(2) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(found.group(2)))));
    }

    /** The value of the attribute. */
    public String json() {
        return "[\"" + AttributeId.format(id) + "\"" + (time.isPresent() ? "," + time.getAsLong() : "") + "]";
    }
}
