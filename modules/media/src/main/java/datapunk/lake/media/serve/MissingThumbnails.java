package datapunk.lake.media.serve;

import datapunk.lake.model.Owner;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/** Counts the missing thumbnails once for each run of the backlog, and then subtracts the new ones. Thread-safe. */
final class MissingThumbnails {
    private final ToLongFunction<Owner> query;
    private final Map<Owner, Long> remaining = new ConcurrentHashMap<>();

    /** Counts with a query that blocks. */
    MissingThumbnails(ToLongFunction<Owner> query) {
        this.query = query;
    }

    void begin(Owner owner) {
        remaining.put(owner, query.applyAsLong(owner));
    }

    void end(Owner owner) {
        remaining.remove(owner);
    }

    void recount(Owner owner) {
        if (remaining.containsKey(owner)) {
            remaining.replace(owner, query.applyAsLong(owner));
        }
    }

    void subtract(Owner owner, long made) {
        remaining.computeIfPresent(owner, (_, count) -> count - made);
    }

    /** Only the database can say that none is missing, because clients stop waiting then. */
    long count(Owner owner) {
        long count = remaining.getOrDefault(owner, 0L);
        return count > 0 ? count : query.applyAsLong(owner);
    }
}
