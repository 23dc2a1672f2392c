package datapunk.lake.bus.store.removal;

import datapunk.lake.model.CleanJson;
import datapunk.lake.model.ObservationKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The columns of an exported mark that say how its item was read.
 *
 * @param json an object with the names of these columns of {@code removed_item}; a missing one has its default. {@code trash}
 *     is the kind of an entry that only the trash of its source has hidden
 */
public record MarkScope(boolean isConversation, String json) {
    /** Checks and reads the field {@code scope} of a mark. @throws IllegalArgumentException if it is invalid */
    public static MarkScope parse(JsonObject json) {
        for (String name : json.fieldNames()) {
            if (!isValid(name, json.getValue(name))) {
                throw new IllegalArgumentException(name);
            }
        }
        return new MarkScope(json.getBoolean("conversation", false), CleanJson.of(json.encode()));
    }

    private static boolean isValid(String name, @Nullable Object value) {
        return switch (name) {
            case "conversation", "carried", "attachments", "copies", "attached" -> value instanceof Boolean;
            case "options", "version" ->
                value instanceof JsonObject options && options.encode().length() < 300;
            case "formats" -> value instanceof JsonArray list && list.stream().allMatch(String.class::isInstance);
            case "content", "family" -> isUuid(value);
            case "trash" ->
                value instanceof String kind && ObservationKind.of(kind).isPresent();
            case "spared", "checksums", "names" ->
                value instanceof JsonArray list && list.stream().allMatch(MarkScope::isUuid);
            case "context" ->
                value instanceof JsonObject context
                        && !ChatContext.parse(context).samples().isEmpty();
            default -> false;
        };
    }

    private static boolean isUuid(@Nullable Object value) {
        return value instanceof String text && UUID.fromString(text).toString().equals(text);
    }
}
