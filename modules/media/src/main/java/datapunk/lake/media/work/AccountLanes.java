package datapunk.lake.media.work;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs a task for the accounts that need it, several at once. Each account has at most one lane, so neither its backlog
 * nor its failure holds up the others. All accounts are visited in the first run, and then once per {@link Job#IDLE}, which
 * finds what another process has left unfinished. Thread-safe.
 */
public final class AccountLanes implements Job.Work {
    /** Work for one account. */
    public interface Task {
        /** Does all that is due. */
        void run(Owner owner) throws IOException;
    }

    private final String name;
    private final int lanes;
    private final Supplier<List<Owner>> accounts;
    private final Task task;
    private final LongSupplier nanos;
    private final Set<Owner> due = new LinkedHashSet<>();
    private final Set<Owner> active = new HashSet<>();
    private final Map<Owner, Exception> failures = new LinkedHashMap<>();
    private long nextSweep;

    /**
     * Lanes for a task.
     *
     * @param name the name of the threads
     * @param accounts lists all accounts, and may block
     * @param nanos a clock such as {@link System#nanoTime}
     */
    public AccountLanes(String name, int lanes, Supplier<List<Owner>> accounts, Task task, LongSupplier nanos) {
        this.name = name;
        this.lanes = lanes;
        this.accounts = accounts;
        this.task = task;
        this.nanos = nanos;
        this.nextSweep = nanos.getAsLong();
    }

    /** Adds an account to the current run, or to the next one. */
    public synchronized void add(Owner owner) {
        due.add(owner);
        notifyAll();
    }

    /** Adds all accounts to the next run. */
    public synchronized void addAll() {
        nextSweep = nanos.getAsLong();
    }

    /** Returns once no account is due. Throws the first failure; the next run repeats every account that failed. */
    @Override
    public void run() throws IOException {
        sweep();
        try (ExecutorService threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().name(name).daemon().factory())) {
            for (Optional<Owner> next = take(); next.isPresent(); next = take()) {
                Owner owner = next.get();
                threads.execute(() -> work(owner));
            }
        }
        throwFirstFailure();
    }

    private void sweep() {
        long now = nanos.getAsLong();
        synchronized (this) {
            due.addAll(failures.keySet());
            if (now - nextSweep < 0) {
                return;
            }
        }
        List<Owner> all = accounts.get();
        synchronized (this) {
            due.addAll(all);
            nextSweep = now + Job.IDLE.toNanos();
        }
    }

    /** Waits for a free lane and an account that is due. Empty once all work is done. */
    private synchronized Optional<Owner> take() throws InterruptedIOException {
        while (!due.isEmpty() || !active.isEmpty()) {
            Optional<Owner> next =
                    due.stream().filter(owner -> !active.contains(owner)).findFirst();
            if (next.isPresent() && active.size() < lanes) {
                due.remove(next.get());
                failures.remove(next.get());
                active.add(next.get());
                return next;
            }
            try {
                wait();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt(); // closing the executor passes it on to the lanes
                throw new InterruptedIOException();
            }
        }
        return Optional.empty();
    }

    private void work(Owner owner) {
        try {
            task.run(owner);
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                failures.put(owner, e);
            }
        } finally {
            synchronized (this) {
                active.remove(owner);
                notifyAll();
            }
        }
    }

    private synchronized void throwFirstFailure() throws IOException {
        if (!failures.isEmpty()) {
            Exception first = failures.values().iterator().next();
            if (first instanceof IOException checked) {
                throw checked;
            }
            throw (RuntimeException) first;
        }
    }
}
