package datapunk.lake.store.query.entry;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Reservation;

/** Counts the entries that a query holds against its reservation, until it is closed. */
final class EntryMemory implements AutoCloseable {
    /** Rows that are read from the database at once. */
    static final int PAGE = 2_000;

    static final Fault TOO_MANY = Fault.user(
            "too-many-entries",
            "There are too many entries in and around this period for one response. Request a shorter"
                    + " period, page through /api/shapes, or raise LAKE_HEAP (or -Xmx).");

    /** Bytes that an entry takes beside its texts. */
    private static final int OVERHEAD = 580;

    private final Reservation reservation = Reservation.current().orElseGet(Reservation::createSeparate);
    private long used;

    EntryMemory() {
        reservation.refuseWith(TOO_MANY);
    }

    /** Counts an entry with this many characters. */
    void add(int characters) {
        reserve(estimate(characters));
    }

    /** Stops counting an entry with this many characters. */
    void remove(int characters) {
        long bytes = Math.min(used, estimate(characters));
        reservation.remove(bytes);
        used -= bytes;
    }

    private static long estimate(int characters) {
        return OVERHEAD + 2L * characters;
    }

    /** Counts anything else that the query holds. */
    void reserve(long bytes) {
        reservation.add(bytes);
        used += bytes;
    }

    /** How many more entries fit at most. */
    int rows() {
        return Math.clamp(reservation.remaining() / OVERHEAD, 0, Integer.MAX_VALUE - 1);
    }

    @Override
    public void close() {
        reservation.remove(used);
        used = 0;
    }
}
