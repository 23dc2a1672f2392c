package datapunk.lake.media.catalogue;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.Locale;
import java.util.UUID;

/**
 * A file that contains media.
 *
 * @param id stays the same when a restore or a move changes its place or path
 * @param place as in {@code import.place}
 * @param path its path or URL when it was scanned; the user's one if the lake has copied or restored it
 * @param key its key in the store of originals; empty unless the lake keeps the file
 * @param modified UTC milliseconds; 0 for a file that never changes
 */
public record Source(
        UUID id, Origin origin, String place, String path, String key, String name, long bytes, long modified) {
    /** How the file got into the lake, the most reliable first. */
    public enum Origin {
        /** Copied out of an archive, or out of an upload that was deleted. */
        COPY,
        /** Uploaded, or copied after an import by path or URL. */
        UPLOAD,
        /** Imported by path or URL. It has a key if a restore has put it into the store. */
        PATH,
        /** A JPEG made from an upload that was not kept. */
        PREVIEW;

        String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Describes a file that was just found or made. A file that changes becomes another source. */
    public static Source create(
            Origin origin, String place, String path, String key, String name, long bytes, long modified) {
        String identity = origin == Origin.PATH ? ItemRecord.key(place, path, bytes, modified) : origin.code() + key;
        return new Source(new Sha256().add(identity).id(), origin, place, path, key, name, bytes, modified);
    }

    /** What to call it in a message. */
    public String where() {
        return origin == Origin.PATH || !path.endsWith(key) ? path : name;
    }

    /** Reads the columns of {@code media_source}. */
    public static Source of(Row row) {
        return new Source(
                row.getUUID("source_id"),
                Origin.valueOf(row.getString("origin").toUpperCase(Locale.ROOT)),
                row.getString("place"),
                row.getString("source_path"),
                row.getString("key"),
                row.getString("name"),
                row.getLong("bytes"),
                row.getLong("modified"));
    }

    /** The same columns as JSON. */
    public JsonObject json() {
        return new JsonObject()
                .put("id", id().toString())
                .put("origin", origin.code())
                .put("place", place)
                .put("path", path)
                .put("key", key)
                .put("name", name)
                .put("bytes", bytes)
                .put("modified", modified);
    }
}
