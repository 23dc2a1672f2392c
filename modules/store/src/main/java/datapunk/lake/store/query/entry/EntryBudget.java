package datapunk.lake.store.query.entry;

import datapunk.lake.bus.Fault;

/** Limits the memory of one query for entries. A query that needs more is refused, never cut short. */
final class EntryBudget {
    /** Rows that are read from the database at once. */
    static final int PAGE = 5_000;

    /** Bytes that an entry takes beside its texts, while it is held and in the response. */
    private static final int OVERHEAD = 600;

    private long left;

    /** Two fifths of the heap: with the default, about 150,000 short entries or 60,000 emails. */
    EntryBudget() {
        this(Runtime.getRuntime().maxMemory() * 2 / 5);
    }

    EntryBudget(long bytes) {
        left = bytes;
    }

    /** Accounts for an entry with this many characters; fault {@code too-many-entries} if there is no room. */
    void add(int characters) {
        left -= OVERHEAD + 3L * characters;
        if (left < 0) {
            throw exceeded();
        }
    }

    /** How many more entries fit at most. */
    int rows() {
        return Math.clamp(left / OVERHEAD, 0, Integer.MAX_VALUE - 1);
    }

    /** The fault for a query that is too large. */
    static RuntimeException exceeded() {
        return Fault.user(
                        "too-many-entries",
                        "There are too many entries in and around this period for one response. Request a shorter"
                                + " period, page through /api/shapes, or raise LAKE_HEAP.")
                .exception();
    }
}
