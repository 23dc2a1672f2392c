package datapunk.lake.search;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Runs a job for each account again and again on one platform thread. A virtual thread would hold up the queries that
 * share its carrier, and the thread is never interrupted, because that would close Lucene's files. Thread-safe.
 */
final class JobQueue {
    private static final int STOP_SECONDS = 6;

    private final ScheduledThreadPoolExecutor executor;
    private final Job job;
    private final BiFunction<Owner, Throwable, Duration> onFailure;
    private final Map<Owner, ScheduledFuture<?>> scheduled = new HashMap<>();
    private volatile boolean isStopped;

    /** Work for one account. */
    interface Job {
        /** Returns the time until the next run. */
        Duration run(Owner owner) throws IOException;
    }

    /** After a failure, {@code onFailure} gives the time until the next run. */
    JobQueue(String name, Job job, BiFunction<Owner, Throwable, Duration> onFailure) {
        this.job = job;
        this.onFailure = onFailure;
        executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon().factory());
        executor.setRemoveOnCancelPolicy(true);
    }

    /** Runs a task on an executor. Damaged files can make Lucene throw anything, and truncated ones an error. */
    static <T> Future<T> submit(Executor executor, Callable<T> task) {
        Promise<T> result = Promise.promise();
        TraceSpan.propagating(executor).execute(() -> {
            try {
                result.complete(task.call());
            } catch (Throwable e) {
                result.fail(e);
            }
        });
        return result.future();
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

    /** Cancels the job of an account once its current run has ended, and then runs a task on the queue's thread. */
    <T> Future<T> cancel(Owner owner, Callable<T> then) {
        return call(() -> {
            synchronized (this) {
                Optional.ofNullable(scheduled.remove(owner)).ifPresent(next -> next.cancel(false));
            }
            return then.call();
        });
    }

    /** Runs a task once, on the queue's thread. */
    <T> Future<T> call(Callable<T> task) {
        return submit(executor, task);
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Cancels all jobs, and runs some last tasks after the current one. What takes too long ends with the process. */
    synchronized Future<?> stop(List<Callable<?>> last) {
        isStopped = true;
        scheduled.values().forEach(next -> next.cancel(false));
        last.forEach(this::call);
        Future<Boolean> done = call(() -> true);
        executor.shutdown();
        return done.timeout(STOP_SECONDS, TimeUnit.SECONDS).otherwiseEmpty();
    }

    private void run(Owner owner) {
        synchronized (this) {
            scheduled.remove(owner);
        }
        submit(Runnable::run, () -> job.run(owner))
                .otherwise(failure -> onFailure.apply(owner, failure))
                .onSuccess(delay -> schedule(owner, delay));
    }
}
