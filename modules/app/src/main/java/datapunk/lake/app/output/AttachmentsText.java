package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What became of the attachments of chat messages, as lines of text. */
public final class AttachmentsText {
    private AttachmentsText() {}

    /**
     * The lines for the reply to a deletion or removal.
     *
     * @param gone precedes the number of those that went along
     * @param advice follows the number of those that were kept
     */
    public static List<String> describe(JsonObject reply, String gone, String advice) {
        JsonObject counts = reply.getJsonObject("attachments", JsonObject.of());
        return Stream.of(
                        count(counts, "deleted").map(n -> gone + ": " + n + "."),
                        count(counts, "kept").map(n -> "Kept: " + n + ". " + advice),
                        count(counts, "shared")
                                .map(n -> "Kept: " + n + " that other messages use or that may come from elsewhere."))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> count(JsonObject counts, String name) {
        return Optional.of(counts.getLong(name, 0L)).filter(n -> n > 0).map(n -> TextFormat.number(n, "attachment"));
    }
}
