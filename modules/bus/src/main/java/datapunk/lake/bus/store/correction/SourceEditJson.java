package datapunk.lake.bus.store.correction;

import static datapunk.lake.bus.store.correction.CorrectionFields.malformed;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.SetSource;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Reads and writes the correction {@code set-source}. */
final class SourceEditJson {
    private static final String KIND = "set-source";

    private SourceEditJson() {}

    static JsonObject write(SetSource set) {
        var json = JsonObject.of("kind", KIND, "source", set.source());
        set.ended().ifPresent(ended -> json.put("ended", ended));
        set.interval().ifPresent(days -> json.put("interval", days));
        return json;
    }

    /** Reads it, unless the correction is of another kind. */
    static Optional<Correction> read(JsonObject json) {
        if (!KIND.equals(json.getValue("kind"))) {
            return Optional.empty();
        }
        if (!(json.getValue("source") instanceof String source) || !source.matches("[^\\p{Cc}\\p{Cs}]{1,200}")) {
            throw malformed("source must be an ID from /api/sources/coverage, such as google.timeline.");
        }
        Optional<Boolean> ended = switch (json.getValue("ended")) {
            case null -> Optional.empty();
            case Boolean value -> Optional.of(value);
            default -> throw malformed("ended must be true or false.");
        };
        Optional<Integer> interval = switch (json.getValue("interval")) {
            case null -> Optional.empty();
            case Integer days when days >= 0 && days <= SetSource.LONGEST_INTERVAL -> Optional.of(days);
            default ->
                throw malformed(
                        "interval must be a whole number of days from 0 to " + SetSource.LONGEST_INTERVAL + ".");
        };
        if (ended.isEmpty() && interval.isEmpty()) {
            throw malformed("set-source needs ended or interval.");
        }
        return Optional.of(new SetSource(source, ended, interval));
    }
}
