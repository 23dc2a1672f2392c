package datapunk.lake.bus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The time during which somebody needs a result. Closing the scope cancels the queries that run for it, and frees the
 * memory of its results. Thread-safe.
 *
 * <p>Unlike a trace span, a scope is passed on explicitly, because work that a request merely triggers must outlive it.
 */
public final class RequestScope implements AutoCloseable {
    /** The scope outside any call, which never closes. */
    public static final RequestScope NONE = new RequestScope();

    /** The fault of work whose scope has closed. */
    public static final Fault CANCELLED =
            new Fault(Fault.Category.CAPACITY, "cancelled", "The request was cancelled. Try again.");

    private static final ScopedValue<RequestScope> ENTERED = ScopedValue.newInstance();

    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private volatile boolean isClosed;

    /** The scope of the call being handled. A handler must read it before its first asynchronous step. */
    public static RequestScope current() {
        return ENTERED.orElse(NONE);
    }

    /** Runs work with this as the current scope. */
    public <T> T enter(Supplier<T> work) {
        return ScopedValue.where(ENTERED, this).call(work::get);
    }

    /** Opens a scope that closes with this one at the latest. */
    public RequestScope openChild() {
        var child = new RequestScope();
        child.onClose(onClose(child::close));
        return child;
    }

    /** Runs a listener on the thread that closes the scope, or now if it is closed. The result removes the listener. */
    public Runnable onClose(Runnable listener) {
        if (equals(NONE)) {
            return () -> {};
        }
        synchronized (this) {
            if (!isClosed) {
                listeners.add(listener);
                return () -> remove(listener);
            }
        }
        listener.run();
        return () -> {};
    }

    private synchronized void remove(Runnable listener) {
        listeners.remove(listener);
    }

    /** Blocks until a future completes, and returns its result; fault {@link #CANCELLED} if the scope closes first. */
    public <T> T await(Future<T> future, Duration limit) throws TimeoutException {
        Promise<T> first = Promise.promise();
        Runnable removal = onClose(() -> first.tryFail(CANCELLED.exception()));
        try {
            if (future.succeeded()) {
                first.tryComplete(future.result());
            } else {
                future.onComplete(first::tryComplete, first::tryFail);
            }
            return first.future().await(Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
        } finally {
            removal.run();
        }
    }

    /** Whether nobody needs the result any more. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Throws the fault {@link #CANCELLED} if nobody needs the result any more. */
    public void requireOpen() {
        if (isClosed) {
            throw CANCELLED.exception();
        }
    }

    @Override
    public void close() {
        List<Runnable> notified;
        synchronized (this) {
            isClosed = !equals(NONE);
            notified = List.copyOf(listeners);
            listeners.clear();
        }
        notified.forEach(Runnable::run);
    }
}
