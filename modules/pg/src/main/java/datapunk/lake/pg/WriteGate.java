package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A circuit breaker for writes. PostgreSQL waits indefinitely for a synchronous standby, whatever the statement timeout
 * is. While the gate is closed, new writes are refused, so they cannot pile up there. Thread-safe.
 */
public final class WriteGate {
    private final Set<Consumer<Fault>> waiting = ConcurrentHashMap.newKeySet();
    private volatile Optional<Fault> refusal = Optional.empty();

    /**
     * Starts a write unless the gate is closed. If it closes meanwhile, the result fails, but the write is not
     * interrupted and may still be committed.
     */
    public <T> Future<T> guard(Supplier<Future<T>> write) {
        Optional<Fault> refused = refusal;
        if (refused.isPresent()) {
            return Future.failedFuture(refused.get().exception());
        }
        Future<T> started = write.get();
        Promise<T> result = Promise.promise();
        Context caller = Vertx.currentContext();
        Consumer<Fault> fail = caller == null
                ? fault -> result.tryFail(fault.exception())
                : fault -> caller.runOnContext(_ -> result.tryFail(fault.exception()));
        waiting.add(fail);
        started.andThen(_ -> waiting.remove(fail)).onComplete(result::tryComplete, result::tryFail);
        return result.future();
    }

    /** Refuses writes with this fault, including those in progress. */
    public void close(Fault fault) {
        refusal = Optional.of(fault);
        for (Consumer<Fault> fail : List.copyOf(waiting)) {
            waiting.remove(fail);
            fail.accept(fault);
        }
    }

    /** Accepts writes again. */
    public void open() {
        refusal = Optional.empty();
    }

    /** Why writes are refused; empty if they are accepted. */
    public Optional<Fault> refusal() {
        return refusal;
    }
}
