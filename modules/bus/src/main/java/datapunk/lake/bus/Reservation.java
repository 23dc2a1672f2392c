package datapunk.lake.bus;

import java.util.Optional;
import java.util.function.Function;

/** The part of {@link ResultMemory} that one attempt at a query holds. Thread-safe. */
public final class Reservation {
    /** The fault of a result that exceeds the budget on its own. */
    public static final Fault TOO_LARGE = Fault.user(
            "result-too-large",
            "The result is too large for one response. Request a shorter period or fewer rows, or raise LAKE_HEAP"
                    + " (or -Xmx) and any value of lake.results.bytes.");

    /** The size of a body is an int, however large the heap is. */
    private static final long MAX_PAGE_BYTES = 2_000_000_000;

    private static final ScopedValue<Reservation> RUNNING = ScopedValue.newInstance();

    private final ResultMemory memory;
    private final RequestScope scope;
    private Fault tooLarge = TOO_LARGE;
    /** It does not shrink during the query, so that the next batch of rows finds the room of the last. */
    private long held;

    private long used;
    private long written;
    private long refused;
    private boolean isClosed;

    Reservation(ResultMemory memory, RequestScope scope, long granted) {
        this.memory = memory;
        this.scope = scope;
        this.held = granted;
    }

    /** The reservation of the query that this thread is running, if any. */
    public static Optional<Reservation> current() {
        return RUNNING.isBound() ? Optional.of(RUNNING.get()) : Optional.empty();
    }

    /** A reservation with a budget of its own, for background work and for memory that is counted elsewhere. */
    public static Reservation createSeparate() {
        return new Reservation(ResultMemory.withDefaults(), RequestScope.NONE, 0);
    }

    /** Runs the query. If it has written a body, that is all that remains of it. */
    <T> T run(Function<Reservation, T> query) {
        add(0);
        T result = ScopedValue.where(RUNNING, this).call(() -> query.apply(this));
        synchronized (this) {
            add(0);
            shrinkTo(written > 0 ? written : used);
        }
        return result;
    }

    /** The scope that the query runs for. */
    public RequestScope scope() {
        return scope;
    }

    /** Replaces {@link #TOO_LARGE} with the fault that a route documents. */
    public synchronized void refuseWith(Fault fault) {
        tooLarge = fault;
    }

    /** Reserves more bytes. It never blocks, and the query must let its faults pass. */
    public synchronized void add(long bytes) {
        if (isClosed || scope.isClosed()) {
            throw RequestScope.CANCELLED.exception();
        }
        long wanted = used + bytes;
        if (wanted > memory.largest()) {
            throw tooLarge.exception();
        }
        if (refused > 0 || (wanted > held && !memory.tryGrow(held, wanted))) {
            refused = Math.max(refused, wanted);
            throw ResultMemory.BUSY.exception();
        }
        used = wanted;
        held = Math.max(held, wanted);
    }

    synchronized void addWritten(long bytes) {
        add(bytes);
        written += bytes;
    }

    /** Notes that the query has dropped something that it had reserved. */
    public synchronized void remove(long bytes) {
        used -= bytes;
    }

    /** How many more bytes the query could hold if it were alone. */
    public synchronized long remaining() {
        return memory.largest() - used;
    }

    /** The size in bytes for the next batch of rows. */
    public long batchBytes() {
        return Math.min(memory.largest() / 8, remaining() / 2);
    }

    /** Whether a list with a cursor should end its page now. This does not depend on other requests. */
    public synchronized boolean isPageFull() {
        return written >= Math.min(MAX_PAGE_BYTES, memory.largest() / 8 * 5) || remaining() < memory.largest() / 16;
    }

    /** The size that it failed to reach because of other queries, or 0. */
    synchronized long refusedBytes() {
        return refused;
    }

    synchronized void close() {
        shrinkTo(0);
    }

    private void shrinkTo(long bytes) {
        isClosed = true;
        memory.shrink(held, bytes);
        held = bytes;
    }
}
