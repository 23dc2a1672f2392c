package datapunk.lake.cache.read;

import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.QuestionRegion;
import datapunk.lake.model.Owner;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The load times of each region, and the running loads. Every owner may load only some answers at once, and the rest
 * waits or is refused. So nobody has to wait for what others ask. For one thread.
 */
final class LoadsByRegion {
    private static final int TILES_RUNNING = 8;
    /** Far more than browsers ask at once: each has 6 connections. */
    private static final int TILES_WAITING = 128;
    /** Other questions can take seconds each. */
    private static final int QUERIES_RUNNING = 4;

    private static final int QUERIES_WAITING = 128;

    private final Map<QuestionRegion, LoadTimes> times = new EnumMap<>(QuestionRegion.class);
    private final Map<Owner, Bulkhead> queries = new HashMap<>();
    private final Map<Owner, Bulkhead> tiles = new HashMap<>();
    private final long lease;

    /** @param lease length of a lease until enough loads were measured, milliseconds */
    LoadsByRegion(long lease) {
        this.lease = lease;
    }

    LoadTimes times(Question question) {
        return times.computeIfAbsent(question.region(), region -> new LoadTimes(lease));
    }

    Bulkhead bulkhead(Question question) {
        return question.region() == QuestionRegion.TILES
                ? tiles.computeIfAbsent(question.owner(), owner -> new Bulkhead(TILES_RUNNING, TILES_WAITING))
                : queries.computeIfAbsent(question.owner(), owner -> new Bulkhead(QUERIES_RUNNING, QUERIES_WAITING));
    }
}
