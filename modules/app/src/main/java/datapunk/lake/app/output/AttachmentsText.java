package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What became of the attachments of messages and notes, as lines of text. */
public final class AttachmentsText {
    private AttachmentsText() {}

    /** The line about those that went along, if any did. */
    public static Optional<String> describeRemoved(JsonObject reply) {
        return count(reply.getJsonObject("attachments", JsonObject.of()), "deleted")
                .map(n -> "Also removed: " + n + ".");
    }

    /** The lines about those that stay. {@code advice} follows the number of those that were not asked for. */
    public static List<String> describeKept(JsonObject reply, String advice) {
        JsonObject counts = reply.getJsonObject("attachments", JsonObject.of());
        return Stream.of(
                        count(counts, "kept").map(n -> "Kept: " + n + ". " + advice),
                        count(counts, "shared")
                                .map(n -> "Kept: " + n + " that other items use or that may come from elsewhere."))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> count(JsonObject counts, String name) {
        return Optional.of(counts.getLong(name, 0L)).filter(n -> n > 0).map(n -> TextFormat.number(n, "attachment"));
    }
}
