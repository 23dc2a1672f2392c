package datapunk.lake.ingest.live;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import io.vertx.core.Future;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads large messages one after the other, and refuses one whose turn comes too late for an answer. Otherwise its
 * repetition would wait behind it, and on a slow machine none would be acknowledged any more. For one event loop.
 */
final class Turns {
    static final long PATIENCE_NANOS = 10_000_000_000L;
    private static final Fault LATE = new Fault(
            Fault.Category.CAPACITY,
            "too-many-messages",
            "The server is busy with other large messages. Send this one again.");

    private final LongSupplier nanos;
    private Future<?> last = Future.succeededFuture(Done.DONE);

    Turns(LongSupplier nanos) {
        this.nanos = nanos;
    }

    <T> Future<T> take(Supplier<Future<T>> work) {
        long since = nanos.getAsLong();
        Future<T> done = last.transform(
                _ -> nanos.getAsLong() - since > PATIENCE_NANOS ? Future.failedFuture(LATE.exception()) : work.get());
        last = done.map(Done.DONE);
        return done;
    }
}
