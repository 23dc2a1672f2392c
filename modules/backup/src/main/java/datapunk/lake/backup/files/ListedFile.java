package datapunk.lake.backup.files;

import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.OriginalKey;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.UUID;

/**
 * A file that a lake serves, or that a backup holds.
 *
 * @param key {@code ACCOUNT/SHA-256}; empty for a file in a folder that has not been read yet
 * @param name its path or URL if it is read in place, or else the name under which it was imported, if known
 * @param source its row in {@code media_source}, as {@code ID/ACCOUNT}; empty for a file in the lake's own store
 * @param modified UTC milliseconds, of a file that is read in place
 */
public record ListedFile(String key, long bytes, String name, String source, long modified) {
    private static final int HASH_DIGITS = 64;

    /** A file in the lake's store. */
    public static ListedFile stored(String key, long bytes, String name) {
        return new ListedFile(key, bytes, name, "", 0);
    }

    /** Whether the lake reads it where the user keeps it. */
    public boolean isInPlace() {
        return !source.isEmpty();
    }

    /** The ID in its {@link #source}. */
    public UUID sourceId() {
        return UUID.fromString(source.substring(0, source.indexOf('/')));
    }

    /** The account in its {@link #source}. */
    public Owner owner() {
        return new Owner(Integer.parseInt(source.substring(source.indexOf('/') + 1)));
    }

    /** The checksum in its key, which is {@code SHA-256/NAME} in a lake before schema 28. */
    public String sha256() {
        return OriginalKey.isKey(key) ? OriginalKey.sha256(key) : key.substring(0, HASH_DIGITS);
    }

    /** What to call it in a message. */
    public String describe() {
        return name.isEmpty() ? key : name;
    }

    /** Whether it has this size and time. */
    public boolean isVersion(long otherBytes, long otherModified) {
        return bytes == otherBytes && modified == otherModified;
    }

    /** Whether it is in one of these folders, or is one of these files. */
    public boolean isIn(Collection<String> paths) {
        return paths.stream()
                .anyMatch(path -> name.equals(path) || name.startsWith(path.endsWith("/") ? path : path + "/"));
    }

    /** As a line of a list. */
    public JsonObject json() {
        var json = JsonObject.of("name", name, "key", key, "bytes", bytes);
        return isInPlace() ? json.put("source", source).put("modified", modified) : json;
    }

    /** Reads a line of a list that has been checked. */
    public static ListedFile parse(String line) {
        var json = new JsonObject(line);
        return new ListedFile(
                json.getString("key"),
                json.getLong("bytes"),
                json.getString("name"),
                json.getString("source", ""),
                json.getLong("modified", 0L));
    }
}
