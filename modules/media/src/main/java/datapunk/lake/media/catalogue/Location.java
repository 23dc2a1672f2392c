package datapunk.lake.media.catalogue;

import datapunk.lake.formats.archive.ZipPart;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.Optional;
import java.util.UUID;

/**
 * Where a source has the bytes of an item.
 *
 * @param type the media type of the original, also for a preview
 * @param path the path inside the source, or the original's path for a copy; empty for the source itself
 * @param entry the number of the archive entry that has the range from {@code start}
 * @param zip the place of that entry, if it can be read directly
 * @param packed whether it can only be reached by unpacking the source from its start
 * @param erased whether it is a copy without metadata
 * @param checksum that of the item, unless an older reader has stored it
 */
public record Location(
        UUID item,
        Source source,
        String type,
        String path,
        long entry,
        long start,
        long length,
        Optional<ZipPart> zip,
        boolean packed,
        boolean erased,
        Optional<UUID> checksum) {
    /** The type of an email in a mailbox. */
    public static final String MAILBOX = "application/mbox";

    /** The type of an email in a file of its own. */
    public static final String EMAIL = "message/rfc822";

    /** Reads the columns of {@code media_file} and {@code media_source}. */
    public static Location of(Row row) {
        String packing = row.getString("packing");
        boolean deflated = packing.equals("deflated");
        return new Location(
                row.getUUID("item"),
                Source.of(row),
                row.getString("type"),
                row.getString("path"),
                row.getLong("entry"),
                row.getLong("start"),
                row.getLong("length"),
                deflated || packing.equals("stored")
                        ? Optional.of(new ZipPart(
                                row.getLong("zip_offset"), row.getLong("zip_bytes"), deflated, row.getLong("zip_crc")))
                        : Optional.empty(),
                packing.equals("packed"),
                row.getBoolean("erased"),
                Optional.ofNullable(row.getUUID("checksum")));
    }

    /** The columns of {@code media_file} as JSON. */
    public JsonObject json() {
        return new JsonObject()
                .put("item", item.toString())
                .put("source", source.id().toString())
                .put("type", type)
                .put("path", path)
                .put("entry", entry)
                .put("start", start)
                .put("length", length)
                .put(
                        "packing",
                        packed
                                ? "packed"
                                : zip.map(z -> z.deflated() ? "deflated" : "stored")
                                        .orElse("none"))
                .put("zip_offset", zip.map(ZipPart::offset).orElse(0L))
                .put("zip_bytes", zip.map(ZipPart::packedBytes).orElse(0L))
                .put("zip_crc", zip.map(ZipPart::crc).orElse(0L))
                .put("erased", erased);
    }

    /** Whether it is an email. */
    public boolean isMail() {
        return type.equals(MAILBOX) || type.equals(EMAIL);
    }

    /** Whether it is a document. */
    public boolean isDocument() {
        return !isMail() && !isVisual() && !type.startsWith("audio/");
    }

    /** Whether it is a photo or a video. */
    public boolean isVisual() {
        return type.startsWith("image/") || type.startsWith("video/");
    }

    /** Whether only a preview is stored here. */
    public boolean isPreview() {
        return source.origin() == Source.Origin.PREVIEW;
    }

    /** The media type of the stored bytes. */
    public String storedType() {
        return isPreview() ? "image/jpeg" : type;
    }

    /** The file that was imported, and the path inside it. */
    public String where() {
        if (source.origin() == Source.Origin.COPY || isPreview()) {
            return path;
        }
        return path.isEmpty() ? source.where() : source.where() + "!/" + path;
    }

    /** The file name, without folders. */
    public String name() {
        String where = where();
        return where.substring(where.lastIndexOf('/') + 1);
    }
}
