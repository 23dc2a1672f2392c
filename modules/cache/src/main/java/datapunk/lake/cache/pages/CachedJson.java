package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Answer;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Reads the cached results that predictions follow from. */
final class CachedJson {
    /** Larger results would take too long to parse on the event loop. */
    private static final int MAX_BYTES = 256 << 10;

    private CachedJson() {}

    /** The JSON of a result, unless it is compressed or too large. */
    static Optional<JsonObject> parse(Answer result) {
        return result.gzip() || result.body().size() > MAX_BYTES
                ? Optional.empty()
                : Optional.of(result.body().buffer().toJsonObject());
    }
}
