package datapunk.lake.search;

import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs a job for each account again and again on one platform thread. A virtual thread would hold up the queries that
 * share its carrier, and the thread is never interrupted, because that would close Lucene's files. Thread-safe.
 */
final class JobQueue {
    private final ScheduledThreadPoolExecutor executor;
    private final Function<Owner, Duration> job;
    private final Map<Owner, ScheduledFuture<?>> scheduled = new HashMap<>();
    private volatile boolean isStopped;

    /** The job returns the time until its next run, and must not throw. */
    JobQueue(String name, Function<Owner, Duration> job) {
        this.job = job;
        executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon().factory());
        executor.setRemoveOnCancelPolicy(true);
    }

    /** Runs the job after this delay at the latest. */
    synchronized void schedule(Owner owner, Duration delay) {
        ScheduledFuture<?> next = scheduled.get(owner);
        if (isStopped || (next != null && next.getDelay(TimeUnit.NANOSECONDS) <= delay.toNanos())) {
            return;
        }
        if (next != null) {
            next.cancel(false);
        }
        scheduled.put(owner, executor.schedule(() -> run(owner), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Runs a task once, on the queue's thread. */
    <T> Future<T> call(Callable<T> task) {
        Promise<T> result = Promise.promise();
        executor.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception e) {
                result.fail(e);
            }
        });
        return result.future();
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Cancels all jobs, and runs a last task after the one that is running. */
    synchronized Future<?> stop(Runnable last) {
        isStopped = true;
        scheduled.values().forEach(next -> next.cancel(false));
        Future<?> done = call(Executors.callable(last));
        executor.shutdown();
        return done;
    }

    private void run(Owner owner) {
        synchronized (this) {
            scheduled.remove(owner);
        }
        schedule(owner, job.apply(owner));
    }
}
