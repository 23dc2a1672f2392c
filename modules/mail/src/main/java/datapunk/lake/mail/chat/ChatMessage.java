package datapunk.lake.mail.chat;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.query.AddressBook;
import datapunk.lake.mail.query.StoredEmail;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stored message or call.
 *
 * @param attributes as the reader wrote them; a lake's export can give them any type
 * @param position the longitude and latitude that it shares
 */
record ChatMessage(
        ItemId id,
        String kind,
        String text,
        JsonObject attributes,
        Optional<JsonArray> position,
        Optional<Double> seconds) {
    /** Reads time, ID, kind, text, attributes, longitude, latitude and duration. */
    static ChatMessage of(Row row) {
        return new ChatMessage(
                StoredEmail.idOf(row),
                row.getString(2),
                Objects.requireNonNullElse(row.getString(3), ""),
                Objects.requireNonNullElseGet(row.getJsonObject(4), JsonObject::new),
                Optional.ofNullable(row.getDouble(5)).map(lon -> JsonArray.of(lon, row.getDouble(6))),
                Optional.ofNullable(row.getDouble(7)));
    }

    /** Whether its time is what a clock showed, because the export has no zone. */
    boolean isWallClock() {
        return isSet("utcAssumed");
    }

    List<Attachment> attachments() {
        return list(attributes, "attachments", JsonObject.class).stream()
                .map(Attachment::of)
                .toList();
    }

    /** The elements of an attribute that have a type. */
    static <T> List<T> list(JsonObject attributes, String name, Class<T> type) {
        return attributes.getValue(name) instanceof JsonArray values
                ? values.stream().filter(type::isInstance).map(type::cast).toList()
                : List.of();
    }

    /** The message for the API, with the files that were found for attachments. */
    JsonObject json(AddressBook contacts, Map<Attachment, JsonObject> files) {
        String address = text(attributes, "senderAddress");
        String sender = text(attributes, "sender");
        return new JsonObject()
                .put("id", id.text())
                .put("kind", kind)
                .put("time", Instant.ofEpochMilli(id.time()).toString())
                .put("wallClock", isWallClock())
                .put("sender", sender == null ? address : sender)
                .put(
                        "senderContact",
                        address == null ? null : contacts.describe(address).orElse(null))
                .put("direction", text(attributes, "direction"))
                .put("system", isSet("system"))
                .put("text", text)
                .put("at", position.orElse(null))
                .put("locationDeleted", isSet("positionDeleted"))
                .put("call", text(attributes, "call"))
                .put("seconds", seconds.orElse(null))
                .put("status", text(attributes, "status"))
                .put("forwardedFrom", text(attributes, "forwardedFrom"))
                .put("reactions", new JsonArray(list(attributes, "reactions", JsonObject.class)))
                .put(
                        "attachments",
                        new JsonArray(attachments().stream()
                                .map(one ->
                                        one.json().putNull("file").mergeIn(files.getOrDefault(one, JsonObject.of())))
                                .toList()));
    }

    /** A field that is text, if there is one. */
    static @Nullable String text(JsonObject object, String name) {
        return object.getValue(name) instanceof String value ? value : null;
    }

    private boolean isSet(String name) {
        return attributes.getValue(name) instanceof Boolean value && value;
    }

    /** What a message says about a file. Without a folder, it is not a file of the export. */
    record Attachment(
            @Nullable String name,
            @Nullable String folder,
            @Nullable String type,
            @Nullable Long bytes) {
        static Attachment of(JsonObject json) {
            return new Attachment(
                    text(json, "name"),
                    text(json, "folder"),
                    text(json, "type"),
                    json.getValue("bytes") instanceof Number size ? Long.valueOf(size.longValue()) : null);
        }

        JsonObject json() {
            return new JsonObject().put("name", name).put("type", type).put("bytes", bytes);
        }
    }
}
