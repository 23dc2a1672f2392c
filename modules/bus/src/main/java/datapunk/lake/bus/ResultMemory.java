package datapunk.lake.bus;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.model.Owner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The one budget for the results of a process, from database rows to unsent responses. Thread-safe.
 *
 * <p>The size of a result is not known in advance, so a query starts at once and reserves memory as it goes. If none is
 * free, the query gives up all that it holds, waits for its turn, and starts again with a larger reservation. No query
 * waits while it holds memory or a connection, so they cannot deadlock. Accounts take turns, and a part of the budget is
 * only for small results, which therefore never queue behind large ones.
 */
public final class ResultMemory {
    /** The fault of a query whose turn has not come in time. */
    public static final Fault BUSY =
            new Fault(Fault.Category.CAPACITY, "database-busy", "Too many large requests at once. Try again.");

    /** The longest wait for memory. It leaves time for the query within the deadline of its call. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(22L * Bus.TIMEOUT_FACTOR);

    private static final int DEFAULT_PERCENT_OF_HEAP = 45;
    private static final int GROWTH_PER_ATTEMPT = 4;

    private final long capacity;
    private final Duration maxWait;
    private final SpoolFolder spool;
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<Owner, Long> lastTurns = new HashMap<>();
    private long turns;
    private long reserved;
    private long reservedByLarge;

    private record Waiter(Owner owner, long bytes, long deadline, Promise<Long> granted) {}

    /** The bytes that are reserved, the queries that are waiting, and the bytes of responses in temporary files. */
    public record Usage(long reserved, int waiting, long spooled) {}

    /** A budget of so many bytes, with a folder for the responses of slow clients. */
    public ResultMemory(long capacity, Path temporary) {
        this(capacity, new SpoolFolder(temporary), MAX_WAIT);
    }

    ResultMemory(long capacity, SpoolFolder spool, Duration maxWait) {
        this.capacity = capacity;
        this.spool = spool;
        this.maxWait = maxWait;
    }

    /** A budget of the default size, with the system's temporary folder. */
    public static ResultMemory withDefaults() {
        return new ResultMemory(defaultCapacity(), Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** The default size in bytes, which follows the heap. */
    public static long defaultCapacity() {
        return Runtime.getRuntime().maxMemory() / 100 * DEFAULT_PERCENT_OF_HEAP;
    }

    /** The size of the budget in bytes. */
    public long capacity() {
        return capacity;
    }

    /** What is in use now. */
    public synchronized Usage usage() {
        return new Usage(reserved, waiters.size(), spool.bytes());
    }

    /**
     * Runs a query within the budget, and blocks meanwhile. It may run several times, so it must not change anything.
     * What it still holds at its end stays reserved until the scope closes.
     */
    public <T> T run(Owner owner, RequestScope scope, Function<Reservation, T> query) {
        long deadline = System.nanoTime() + maxWait.toNanos();
        long granted = 0;
        while (true) {
            var reservation = new Reservation(this, scope, granted);
            boolean isKept = false;
            try {
                T result = reservation.run(query);
                isKept = !scope.equals(RequestScope.NONE);
                scope.onClose(reservation::close);
                return result;
            } catch (FaultException e) {
                if (reservation.refusedBytes() == 0) {
                    throw e;
                }
            } finally {
                if (!isKept) {
                    reservation.close();
                }
            }
            long refused = reservation.refusedBytes();
            long bytes = Math.min(isLarge(refused) ? largest() : smallLimit(), GROWTH_PER_ATTEMPT * refused);
            granted = awaitTurn(new Waiter(owner, bytes, deadline, Promise.promise()), scope);
        }
    }

    /** The same on a new virtual thread. The future completes on the caller's context, if it has one. */
    public <T> Future<T> submit(Owner owner, RequestScope scope, Function<Reservation, T> query) {
        var result = CompletableFuture.supplyAsync(
                () -> run(owner, scope, query), TraceSpan.propagating(Thread::startVirtualThread));
        Context context = Vertx.currentContext();
        return (context == null ? Future.fromCompletionStage(result) : Future.fromCompletionStage(result, context))
                .recover(error -> Future.failedFuture(error instanceof CompletionException ? error.getCause() : error));
    }

    /** Takes over a result and the scope that holds its memory, for a reader that may be slow. */
    public UnreadBody hold(Body body, RequestScope scope) {
        return UnreadBody.start(body, scope, spool);
    }

    private long awaitTurn(Waiter waiter, RequestScope scope) {
        synchronized (this) {
            waiters.add(waiter);
            admitWaiters();
        }
        try {
            return scope.await(waiter.granted().future(), Duration.ofNanos(waiter.deadline() - System.nanoTime()));
        } catch (TimeoutException | FaultException e) {
            withdraw(waiter);
            throw (scope.isClosed() ? RequestScope.CANCELLED : BUSY).exception();
        }
    }

    private synchronized void withdraw(Waiter waiter) {
        shrink(waiters.remove(waiter) ? 0 : waiter.bytes(), 0);
    }

    /** The most that large results may hold, alone or together. */
    long largest() {
        return capacity - capacity / 16;
    }

    private boolean isLarge(long bytes) {
        return bytes > smallLimit();
    }

    private long smallLimit() {
        return capacity / 32;
    }

    /** Enlarges a reservation if there is room. It does not become large while other large ones are waiting. */
    synchronized boolean tryGrow(long from, long to) {
        boolean overtakes =
                !isLarge(from) && isLarge(to) && waiters.stream().anyMatch(waiter -> isLarge(waiter.bytes()));
        if (overtakes || !fits(from, to)) {
            return false;
        }
        resize(from, to);
        return true;
    }

    synchronized void shrink(long from, long to) {
        resize(from, to);
        admitWaiters();
    }

    private boolean fits(long from, long to) {
        return reserved - from + to <= capacity && reservedByLarge - ifLarge(from) + ifLarge(to) <= largest();
    }

    private void resize(long from, long to) {
        reserved += to - from;
        reservedByLarge += ifLarge(to) - ifLarge(from);
    }

    private long ifLarge(long bytes) {
        return isLarge(bytes) ? bytes : 0;
    }

    private void admitWaiters() {
        while (!waiters.isEmpty()) {
            Optional<Waiter> next = findNext(false).or(() -> findNext(true));
            if (next.isEmpty()) {
                return;
            }
            Waiter waiter = next.get();
            waiters.remove(waiter);
            lastTurns.put(waiter.owner(), ++turns);
            resize(0, waiter.bytes());
            waiter.granted().complete(waiter.bytes());
        }
        lastTurns.clear();
    }

    /** The oldest query of the account whose last turn is longest ago, if there is room for it. */
    private Optional<Waiter> findNext(boolean isLarge) {
        return waiters.stream()
                .filter(waiter -> isLarge(waiter.bytes()) == isLarge)
                .min(Comparator.<Waiter>comparingLong(waiter -> lastTurns.getOrDefault(waiter.owner(), 0L))
                        .thenComparingLong(Waiter::deadline))
                .filter(waiter -> fits(0, waiter.bytes()));
    }
}
