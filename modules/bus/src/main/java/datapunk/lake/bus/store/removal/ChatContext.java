package datapunk.lake.bus.store.removal;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;

/**
 * What identifies a conversation in an export that gives it another name.
 *
 * @param title its name; empty if the whole conversation was removed
 * @param isEmptied whether all its messages were deleted one by one, so that their times alone identify them
 */
public record ChatContext(UUID parent, String title, List<Sample> samples, boolean isEmptied) {
    /** The time of a text message, and the first four hexadecimal digits of the SHA-256 of its text. */
    public record Sample(long time, String checksum) {}

    /** Reads the result of the SQL function {@code chat_context}. @throws IllegalArgumentException for anything else */
    public static ChatContext parse(JsonObject json) {
        if (!(json.getValue("parent") instanceof String parent
                && json.getValue("title") instanceof String title
                && json.getValue("samples") instanceof JsonArray samples)) {
            throw new IllegalArgumentException("context");
        }
        return new ChatContext(
                UUID.fromString(parent),
                title,
                samples.stream().map(ChatContext::parseSample).toList(),
                Boolean.TRUE.equals(json.getValue("emptied")));
    }

    private static Sample parseSample(Object value) {
        if (value instanceof JsonArray pair
                && pair.size() == 2
                && pair.getValue(0) instanceof Number time
                && pair.getValue(1) instanceof String checksum) {
            return new Sample(time.longValue(), checksum);
        }
        throw new IllegalArgumentException("samples");
    }
}
