package datapunk.lake.bus.cache;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.store.Answer;
import java.time.Instant;
import java.util.Optional;

/**
 * An answer, and how current it is.
 *
 * @param answer as it was computed, at {@code answer.generation()}
 * @param generation generation up to which the answer is known to be valid, at least that of the answer. An asker who
 *     sends it with the next question never gets an older answer.
 * @param staleSince set while the database is away: the answer was valid then, later commits are not known
 * @param loadMillis how long the request waited for Redis or the database; 0 if the result was in memory
 */
public record ServedAnswer(Answer answer, long generation, Optional<Instant> staleSince, double loadMillis)
        implements BusMessage {
    /** A result from memory. */
    public ServedAnswer(Answer answer, long generation, Optional<Instant> staleSince) {
        this(answer, generation, staleSince, 0);
    }
}
