package datapunk.lake.backup.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Works on several files at once, and hands the results to the calling thread in the order in which the work was added.
 * Closing it interrupts what is still running, and waits for that to end.
 */
public final class OrderedWork<T> implements AutoCloseable {
    /** More than there are cores on a small machine, because a thread also waits for its disk or bucket. */
    private static final int THREADS = 4;

    /** How far the other threads may get ahead of one that has a large file. */
    private static final int WINDOW = 2048;

    private static final long WATCH_MILLIS = 200;

    /** The work on one file. */
    @FunctionalInterface
    public interface Task<T> {
        /** Does it. A failure ends all work. */
        T run() throws IOException;
    }

    /** Receives the results. */
    @FunctionalInterface
    public interface Receiver<T> {
        /** Takes the next one. */
        void accept(T result) throws IOException;
    }

    /** Reports progress, and may end the work by throwing. */
    @FunctionalInterface
    public interface Watch {
        /** Runs a few times a second on the calling thread. */
        void run() throws IOException;
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("lake-backup-", 0).factory());
    private final Deque<Future<T>> pending = new ArrayDeque<>();
    private final Receiver<T> receiver;
    private final Watch watch;
    private long watched = System.nanoTime();

    /** Starts without work. */
    public OrderedWork(Receiver<T> receiver, Watch watch) {
        this.receiver = receiver;
        this.watch = watch;
    }

    /** Adds work. */
    public void add(Task<T> task) throws IOException {
        enqueue(threads.submit(task::run));
    }

    /** Adds a result that needs no work. */
    public void addDone(T result) throws IOException {
        enqueue(CompletableFuture.completedFuture(result));
    }

    private void enqueue(Future<T> result) throws IOException {
        pending.add(result);
        collect();
        while (pending.size() > WINDOW) {
            awaitFirst();
        }
    }

    /** Passes on the results that are ready, or their failure, without waiting for others. */
    public void collect() throws IOException {
        while (!pending.isEmpty() && pending.getFirst().isDone()) {
            awaitFirst();
        }
    }

    /** Waits for all results. */
    public void finish() throws IOException {
        while (!pending.isEmpty()) {
            awaitFirst();
        }
    }

    private void awaitFirst() throws IOException {
        if (System.nanoTime() - watched > TimeUnit.MILLISECONDS.toNanos(WATCH_MILLIS)) {
            watched = System.nanoTime();
            watch.run();
        }
        try {
            T result = pending.getFirst().get(WATCH_MILLIS, TimeUnit.MILLISECONDS);
            pending.removeFirst();
            receiver.accept(result);
        } catch (TimeoutException _) {
            // The caller asks again, after the watch has run.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
