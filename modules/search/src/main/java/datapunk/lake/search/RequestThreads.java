package datapunk.lake.search;

import datapunk.lake.bus.Fault;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A few platform threads with a short queue, for requests that read the index. Thread-safe. */
final class RequestThreads {
    private static final int WAITING = 64;

    private final ThreadPoolExecutor executor;

    RequestThreads(String name, int count) {
        executor = new ThreadPoolExecutor(
                count,
                count,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    }

    /** Runs a task; fault {@code search-busy} if the queue is full. */
    <T> Future<T> submit(Callable<T> task) {
        try {
            return JobQueue.submit(executor, task);
        } catch (RejectedExecutionException e) {
            return Future.failedFuture(
                    new Fault(Fault.Category.CAPACITY, "search-busy", "Too many searches at once. Try again.")
                            .exception());
        }
    }

    Future<?> stop(Vertx vertx) {
        executor.shutdown();
        return vertx.executeBlocking(() -> executor.awaitTermination(5, TimeUnit.SECONDS), false);
    }
}
