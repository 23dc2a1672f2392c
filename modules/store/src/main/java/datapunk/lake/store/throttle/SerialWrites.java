package datapunk.lake.store.throttle;

import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs the long writes of each account one after the other, so that one account cannot occupy all connections. For one
 * event loop.
 */
public final class SerialWrites {
    private final Map<Owner, Future<?>> last = new HashMap<>();

    /** Starts a write once the earlier ones of its account have ended, successfully or not. */
    public <A> Future<A> run(Owner owner, Supplier<Future<A>> write) {
        Future<A> result = last.getOrDefault(owner, Future.succeededFuture()).transform(_ -> write.get());
        last.put(owner, result);
        result.onComplete(_ -> last.remove(owner, result));
        return result;
    }
}
