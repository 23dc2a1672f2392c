package datapunk.lake.store.query.entry;

import datapunk.lake.bus.Fault;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the queries for entries use together. A query that needs more is refused, never cut short. Each
 * query has its own instance and closes it.
 */
final class EntryBudget implements AutoCloseable {
    /** Rows that are read from the database at once. */
    static final int PAGE = 2_000;

    /** Bytes that an entry takes beside its texts, while it is held and in the response. */
    private static final int OVERHEAD = 600;

    /** With the default heap, about 150,000 short entries or 60,000 emails. */
    private static final long TOTAL = Runtime.getRuntime().maxMemory() * 2 / 5;

    private static final AtomicLong USED_BY_ALL = new AtomicLong();

    private long used;

    /**
     * Accounts for an entry with this many characters. Faults: {@code too-many-entries} if this query alone needs too
     * much, {@code database-busy} if it does together with others.
     */
    void add(int characters) {
        reserve(OVERHEAD + 3L * characters);
    }

    /** Accounts for anything else that the query holds, with the same faults. */
    void reserve(long bytes) {
        used += bytes;
        long all = USED_BY_ALL.addAndGet(bytes);
        if (used > TOTAL) {
            throw exceeded();
        }
        if (all > TOTAL) {
            close();
            throw new Fault(
                            Fault.Category.CAPACITY,
                            "database-busy",
                            "Too many large requests for entries at once. Try again.")
                    .exception();
        }
    }

    /** How many more entries fit at most. */
    int rows() {
        return Math.clamp((TOTAL - used) / OVERHEAD, 0, Integer.MAX_VALUE - 1);
    }

    /** The fault for a query that is too large. */
    static RuntimeException exceeded() {
        return Fault.user(
                        "too-many-entries",
                        "There are too many entries in and around this period for one response. Request a shorter"
                                + " period, page through /api/shapes, or raise LAKE_HEAP (or -Xmx).")
                .exception();
    }

    @Override
    public void close() {
        USED_BY_ALL.addAndGet(-used);
        used = 0;
    }
}
