package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.ItemId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Objects;

/**
 * A photo, video or sound file. Numbers are 0 if they are unknown.
 *
 * @param id its ID for {@code /api/media}
 * @param type MIME type
 * @param width pixels as stored, before any rotation
 * @param millis duration
 * @param isRotated whether it is shown with its width and height swapped
 */
public record MediaFile(ItemId id, String type, long bytes, int width, int height, long millis, boolean isRotated) {
    /** The file that an item with these attributes stands for. */
    static MediaFile of(ItemId id, JsonObject attributes) {
        return new MediaFile(
                id,
                attributes.getValue("type") instanceof String type ? type.intern() : "",
                (long) number(attributes, "bytes"),
                (int) number(attributes, "width"),
                (int) number(attributes, "height"),
                Math.round(1000 * number(attributes, "seconds")),
                Objects.equals(attributes.getValue("rotated"), true));
    }

    private static double number(JsonObject attributes, String name) {
        return attributes.getValue(name) instanceof Number number ? number.doubleValue() : 0;
    }

    /** Writes the field {@code file} of an entry or photo. */
    public void write(JsonGenerator out) throws IOException {
        out.writeObjectFieldStart("file");
        out.writeStringField("id", id.text());
        out.writeStringField("type", type);
        out.writeNumberField("bytes", bytes);
        if (width > 0 && height > 0) {
            out.writeNumberField("width", width);
            out.writeNumberField("height", height);
        }
        if (isRotated) {
            out.writeBooleanField("rotated", true);
        }
        if (millis > 0) {
            out.writeNumberField("seconds", millis / 1000.0);
        }
        out.writeEndObject();
    }
}
