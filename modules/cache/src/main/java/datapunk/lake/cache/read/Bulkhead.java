package datapunk.lake.cache.read;

import datapunk.lake.bus.Fault;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Limits the loads that run at the same time. Others wait, and the one that came last is next: whoever moves a map does
 * not want the tiles any more that they asked for before. So when too many wait, the oldest is refused. For one thread.
 */
final class Bulkhead {
    private final int maxRunning;
    private final int maxWaiting;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int running;

    /** @param maxRunning loads at the same time @param maxWaiting loads that wait */
    Bulkhead(int maxRunning, int maxWaiting) {
        this.maxRunning = maxRunning;
        this.maxWaiting = maxWaiting;
    }

    /** A load that has not begun. @param answer fails when it never will */
    private record Waiting(Runnable start, Promise<?> answer) {}

    <T> Future<T> submit(Supplier<Future<T>> load) {
        if (running < maxRunning) {
            return run(load);
        }
        Promise<T> promise = Promise.promise();
        waiting.add(new Waiting(() -> run(load).onComplete(promise), promise));
        if (waiting.size() > maxWaiting) {
            waiting.removeFirst()
                    .answer()
                    .fail(new Fault(
                                    Fault.Category.CAPACITY,
                                    "too-many-loads",
                                    "Too many concurrent queries. Retry in two seconds.")
                            .exception());
        }
        return promise.future();
    }

    private <T> Future<T> run(Supplier<Future<T>> load) {
        running++;
        return Future.succeededFuture().compose(begun -> load.get()).onComplete(done -> {
            running--;
            Waiting next = waiting.pollLast();
            if (next != null) {
                next.start().run();
            }
        });
    }

    int running() {
        return running;
    }
}
