package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.timeline.entry.Scrobble;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;

/**
 * What an item of a song, episode or film has in addition to its {@link Details}.
 *
 * @param profile the member of the household who played it, or empty
 * @param isPreview whether it is a trailer or other supplement
 */
record PlayDetails(Medium medium, String profile, boolean isPreview, Scrobble scrobble) {
    /** The details in the attributes of an item of the kind {@code watch}, if it has a medium. */
    static Optional<PlayDetails> of(JsonObject attributes) {
        return Medium.of(text(attributes, attributes.containsKey("medium") ? "medium" : "header"))
                .map(medium -> new PlayDetails(
                        medium,
                        Details.brief(text(attributes, "profile")),
                        attributes.containsKey("supplemental"),
                        readScrobble(attributes)));
    }

    private static Scrobble readScrobble(JsonObject attributes) {
        return attributes.getValue("additional_info") instanceof JsonObject info
                ? new Scrobble(
                        Details.brief(text(info, "submission_client")),
                        attributes.getValue("trackMs") instanceof Number millis ? millis.longValue() : 0)
                : Scrobble.UNKNOWN;
    }

    private static String text(JsonObject attributes, String name) {
        return attributes.getValue(name) instanceof String text ? text : "";
    }

    /** Writes the fields of an entry. */
    void write(JsonGenerator out) throws IOException {
        out.writeStringField("medium", medium.code());
        if (!profile.isEmpty()) {
            out.writeStringField("profile", profile);
        }
        if (isPreview) {
            out.writeBooleanField("preview", true);
        }
    }
}
