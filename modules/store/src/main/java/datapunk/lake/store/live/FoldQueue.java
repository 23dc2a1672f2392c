package datapunk.lake.store.live;

import datapunk.lake.bus.Done;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The folds of one account in this process: one at a time, and one more for all who ask meanwhile. For one event loop. */
final class FoldQueue {
    /** The timer lets a fold rest so many times as long as the last one took; larger folds cost less for each point. */
    private static final int REST_FACTOR = 5;

    private static final long LONGEST_REST_NANOS = 2_000_000_000L;

    private final Supplier<Future<?>> fold;
    private final LongSupplier nanos;
    private @Nullable Promise<Done> next;
    private boolean running;
    private long restUntil;

    FoldQueue(Supplier<Future<?>> fold, LongSupplier nanos) {
        this.fold = fold;
        this.nanos = nanos;
        this.restUntil = nanos.getAsLong();
    }

    /** Completes with a fold that begins after this call. */
    Future<Done> now() {
        if (next == null) {
            next = Promise.promise();
        }
        Future<Done> folded = next.future();
        startNext();
        return folded;
    }

    /** Folds, unless that is going on or has just been done. */
    void ifRested() {
        if (!running && nanos.getAsLong() - restUntil >= 0) {
            now();
        }
    }

    private void startNext() {
        Promise<Done> asked = next;
        if (running || asked == null) {
            return;
        }
        next = null;
        running = true;
        long begun = nanos.getAsLong();
        fold.get().map(Done.DONE).onComplete(result -> {
            long ended = nanos.getAsLong();
            restUntil = ended + Math.min(REST_FACTOR * (ended - begun), LONGEST_REST_NANOS);
            running = false;
            asked.handle(result);
            startNext();
        });
    }
}
