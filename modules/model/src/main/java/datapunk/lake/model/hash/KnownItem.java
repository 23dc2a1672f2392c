package datapunk.lake.model.hash;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Item keys that carry the hashes which a lake has already assigned, as its exports do. An item that is imported from
 * an export therefore stays the same as the one in its original file.
 */
public final class KnownItem {
    private static final String PREFIX = "\0lake-item:";
    private static final String ID = "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})";
    private static final Pattern KEY = Pattern.compile(PREFIX + ID + ID + "?");

    private KnownItem() {}

    /** The key of a parent with this ID. */
    public static String key(UUID id) {
        return PREFIX + id;
    }

    /** The key of the item with this ID and payload hash. */
    public static String key(UUID id, UUID payload) {
        return key(id) + payload;
    }

    /** The ID that a key carries, if any. */
    public static Optional<UUID> id(String key) {
        return part(key, 1);
    }

    /** The payload hash that the key of an item carries, if any. */
    public static Optional<UUID> payload(String key) {
        return part(key, 2);
    }

    private static Optional<UUID> part(String key, int group) {
        if (!key.startsWith(PREFIX)) {
            return Optional.empty();
        }
        Matcher parts = KEY.matcher(key);
        return parts.matches() ? Optional.ofNullable(parts.group(group)).map(UUID::fromString) : Optional.empty();
    }
}
