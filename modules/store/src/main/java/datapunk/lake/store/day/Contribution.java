package datapunk.lake.store.day;

import java.util.Set;
import java.util.UUID;

/**
 * Observations and the reading or journal that reports them.
 *
 * @param earlier earlier readings of the same content; a record that only they report is replaced, not superseded
 */
public record Contribution<T>(T observations, UUID reading, Set<UUID> earlier) {
    /** Other observations from the same reading. */
    public <U> Contribution<U> with(U others) {
        return new Contribution<>(others, reading, earlier);
    }
}
