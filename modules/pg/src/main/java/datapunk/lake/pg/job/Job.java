package datapunk.lake.pg.job;

import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.SessionLocks;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Repeats some work on a thread of its own, in one process of the lake at a time. Thread-safe. */
public final class Job {
    /** The time after which a job runs again by itself. */
    public static final Duration IDLE = Duration.ofMinutes(10);

    private static final Logger LOG = Logger.getLogger(Job.class.getName());
    private static final Duration WHILE_LOCKED = Duration.ofSeconds(3);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);
    private static final Duration STOP_TIME = Duration.ofSeconds(5);

    /** Work that can be interrupted and repeated. */
    public interface Work {
        /** Does all that is due. */
        void run() throws IOException;
    }

    private final String name;
    private final Database database;
    private final Work work;
    private final Runnable afterRun;
    private final ScheduledThreadPoolExecutor executor;
    private @Nullable ScheduledFuture<?> next;
    private volatile boolean requested;
    private volatile boolean running;
    private volatile boolean lacksDatabase;
    private volatile Optional<String> problem = Optional.empty();

    /** A job whose name also names its advisory lock. It calls {@code afterRun} on its thread after each attempt. */
    public Job(String name, Database database, Work work, Runnable afterRun) {
        this.afterRun = afterRun;
        this.name = name;
        this.database = database;
        this.work = work;
        executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon().factory());
        executor.setRemoveOnCancelPolicy(true);
    }

    /** Runs it as soon as possible. */
    public synchronized void request() {
        requested = true;
        schedule(Duration.ZERO);
    }

    /** Runs it after this delay at the latest. */
    public synchronized void schedule(Duration delay) {
        if (executor.isShutdown() || (next != null && next.getDelay(TimeUnit.NANOSECONDS) <= delay.toNanos())) {
            return;
        }
        if (next != null) {
            next.cancel(false);
        }
        next = executor.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Whether it is running or about to. */
    public synchronized boolean isBusy() {
        return requested || running;
    }

    /** Why its last run failed, if it did. */
    public Optional<String> problem() {
        return problem;
    }

    /** The same, unless it could not reach the database, which has a health report of its own. */
    public Optional<String> ownProblem() {
        return problem.filter(_ -> !lacksDatabase);
    }

    private void run() {
        synchronized (this) {
            next = null;
            running = true;
            requested = false;
        }
        try {
            Optional<SessionLocks.Lock> lock = database.locks().tryLock(name);
            if (lock.isPresent()) {
                try (var _ = lock.get()) {
                    work.run();
                }
                problem = Optional.empty();
                schedule(IDLE);
            } else {
                requested = true;
                schedule(WHILE_LOCKED);
            }
        } catch (IOException | SQLException | RuntimeException e) {
            failed(e);
        } finally {
            running = false;
        }
        if (!executor.isShutdown()) {
            afterRun.run();
        }
    }

    private void failed(Exception error) {
        boolean isDatabase = error instanceof SQLException
                || (error instanceof FaultException known
                        && known.fault().code().equals(SqlFaults.AWAY));
        String why =
                error instanceof FaultException known ? known.fault().detail() : String.valueOf(error.getMessage());
        if (!executor.isShutdown() && !problem.equals(Optional.of(why))) {
            boolean isBug = error instanceof RuntimeException && !(error instanceof FaultException);
            LOG.log(
                    isDatabase ? Level.FINE : Level.WARNING,
                    "event=" + name + "-failed detail=\"" + why + "\"",
                    isBug ? error : null);
        }
        lacksDatabase = isDatabase;
        problem = Optional.of(why);
        schedule(AFTER_FAILURE);
    }

    /** Waits for a future. Starts nothing after an interrupt, because the work so far may have been cut short. */
    public static <T> T await(Supplier<Future<T>> work) {
        try {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedException();
            }
            return work.get().toCompletionStage().toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("The lake is stopping.");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    /** Interrupts it and waits briefly. */
    public void stop() throws InterruptedException {
        synchronized (this) {
            executor.shutdownNow();
        }
        executor.awaitTermination(STOP_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }
}
