package datapunk.lake.ingest.job;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The imports that are queued or running in this process. Thread-safe. */
public final class ImportJobs {
    /**
     * Most unfinished imports of one member. The claim on each takes an entry in PostgreSQL's table of locks, which has a
     * few thousand for the whole server.
     */
    public static final int MAX_PER_ACCOUNT = 500;

    /** Term of the claim of the process that accepted the import. */
    private static final long FIRST_TERM = 1;

    private static final long POLL_MILLIS = 200;
    private final ImportContext context;
    private final ImportQueue queue;
    private final Map<UUID, RunningJob> running = new ConcurrentHashMap<>();
    private final Map<UUID, Attempts> attempts = new ConcurrentHashMap<>();
    private final Set<UUID> ended = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param parallelImports most imports of one account that run at the same time; see {@link ImportQueue} */
    public ImportJobs(ImportContext context, int parallelImports) {
        this.context = context;
        this.queue = new ImportQueue(parallelImports);
    }

    /** @param term term of the claim that this process has on the import */
    private record RunningJob(ImportJob job, long term, Thread thread) {}

    /** How often an import that has not ended was started in this process, and when last. */
    private record Attempts(int count, long lastNanos) {
        private static final int MAX_DOUBLINGS = 5;

        Attempts next(long now) {
            return new Attempts(count + 1, now);
        }

        boolean isRetryDue(long now) {
            return now - lastNanos >= TimeUnit.SECONDS.toNanos(1L << Math.min(count, MAX_DOUBLINGS));
        }
    }

    /** Starts an import that this process has just opened. */
    public void startNew(OpenImport request) {
        start(request, FIRST_TERM, false, false);
    }

    /**
     * Starts an import that this process has claimed.
     *
     * @param term term of the claim
     * @param resumed whether it was started before
     * @param isLastAttempt whether the import is abandoned if the process dies again
     * @return false when it is running already; then nothing is done
     */
    boolean start(OpenImport request, long term, boolean resumed, boolean isLastAttempt) {
        if (closed || running.containsKey(request.id())) {
            return false;
        }
        var job = new ImportJob(context, request, resumed ? committedCounts(request) : Ledger.Counts.ZERO);
        if (isLastAttempt) {
            job.noteEachFile();
        }
        ImportQueue.Ticket ticket = queue.enter(request.owner());
        Thread thread = Thread.ofVirtual().name("import-" + request.id()).unstarted(() -> execute(job, ticket));
        if (running.putIfAbsent(request.id(), new RunningJob(job, term, thread)) != null) {
            queue.leave(ticket);
            return false;
        }
        long now = System.nanoTime();
        attempts.merge(request.id(), new Attempts(1, now), (before, _) -> before.next(now));
        thread.start();
        return true;
    }

    /** Whether a member has so many imports in this process that it may not start another. */
    public boolean isFull(Owner owner) {
        return !owner.equals(Owner.ADMINISTRATOR) && queue.size(owner) >= MAX_PER_ACCOUNT;
    }

    /** Whether an import is queued, running or just ending in this process. */
    public boolean contains(UUID id) {
        return running.containsKey(id);
    }

    /** Whether an import is in this process, and has neither ended nor been suspended. */
    public boolean isUnsettled(UUID id) {
        RunningJob entry = running.get(id);
        return entry != null && !entry.job().isSettled();
    }

    /** The imports that run in this process, and those that have ended in it since the last call. */
    Set<UUID> takeLocal() {
        Set<UUID> local = new HashSet<>(running.keySet());
        Set<UUID> taken = Set.copyOf(ended);
        ended.removeAll(taken);
        local.addAll(taken);
        return local;
    }

    /** Lets automatic re-reads rest, because somebody is using the lake. */
    public void noteUse() {
        context.lull().noteUse();
    }

    /** Whether no import is queued or running in this process. */
    public boolean isIdle() {
        return running.isEmpty();
    }

    /** Suspends an import that another process has claimed. Does nothing if it runs under this term. */
    public void suspendUnlessTerm(UUID id, long term) {
        RunningJob entry = running.get(id);
        if (entry != null && entry.term() != term && !entry.job().isClosing()) {
            entry.job().suspend();
        }
    }

    /**
     * Whether an import may be started again that was started here before and did not end. The pause grows with each
     * attempt.
     */
    public boolean mayRetry(UUID id, long nanos) {
        Attempts before = attempts.get(id);
        return before == null || before.isRetryDue(nanos);
    }

    private Ledger.Counts committedCounts(OpenImport request) {
        try {
            var question = new StoreApi.ReadImport(request.owner(), request.id());
            Ledger ledger = Retrier.await(context.bus().ask(StoreApi.READ_IMPORT, question));
            return ledger.files().stream().map(Ledger.FileLine::counts).reduce(Ledger.Counts.ZERO, Ledger.Counts::plus);
        } catch (FaultException e) {
            return Ledger.Counts.ZERO;
        }
    }

    private void execute(ImportJob job, ImportQueue.Ticket ticket) {
        TraceSpan span = context.bus().tracing().ofImport(job.request().id());
        try {
            boolean permitted = false;
            while (!permitted && !job.isStopping()) {
                permitted = ticket.await(POLL_MILLIS);
            }
            // Not a virtual thread: a dead drive or network share may block it for ever, and what carries it with it.
            Thread.ofPlatform()
                    .daemon()
                    .name("import-" + job.request().id())
                    .start(span.wrap(job::run))
                    .join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            span.end();
            queue.leave(ticket);
            if (job.hasEnded()) {
                ended.add(job.request().id());
            }
            running.remove(job.request().id());
            if (job.isSettled()) {
                attempts.remove(job.request().id());
            }
        }
    }

    /** Cancels an import. @return whether the owner has such an import running here */
    public boolean cancel(Owner owner, UUID id) {
        RunningJob entry = running.get(id);
        if (entry == null || !entry.job().request().owner().equals(owner)) {
            return false;
        }
        entry.job().cancel();
        return true;
    }

    /** Stops all imports of an account without committing more, and returns whether there were any. */
    public boolean dropAll(Owner owner) {
        List<UUID> ids = running.values().stream()
                .map(entry -> entry.job().request())
                .filter(request -> request.owner().equals(owner))
                .map(OpenImport::id)
                .toList();
        ids.forEach(this::pause);
        return !ids.isEmpty();
    }

    /** Lets an import rest that a person has paused. Does nothing if it does not run here. */
    public void pause(UUID id) {
        RunningJob entry = running.get(id);
        if (entry != null && !entry.job().isClosing()) {
            entry.job().pause();
        }
    }

    /**
     * Whether an import is queued or still has work to do. If it is just ending, the store knows whether it has ended.
     */
    public boolean isRunning(Owner owner, UUID id) {
        RunningJob entry = running.get(id);
        return entry != null
                && entry.job().request().owner().equals(owner)
                && !entry.job().isClosing();
    }

    /** Whether this import of the owner has no work left here, but has not ended. */
    public boolean isEnding(Owner owner, UUID id) {
        RunningJob entry = running.get(id);
        return entry != null
                && entry.job().request().owner().equals(owner)
                && entry.job().isClosing();
    }

    /** The progress of all imports. @param nanos current {@link System#nanoTime} */
    public List<ImportProgress> progress(long nanos) {
        var list = new ArrayList<ImportProgress>();
        for (RunningJob entry : running.values()) {
            list.add(entry.job().progress(nanos));
        }
        return list;
    }

    /** What one of the imports waits for, if any does. */
    public Optional<String> waitingFor() {
        return running.values().stream()
                .flatMap(entry -> entry.job().waitingFor().stream())
                .findFirst();
    }

    /** Suspends all imports and waits until they have stopped. Blocks. @param maxWait longest time to wait */
    public void suspendAll(Duration maxWait) {
        closed = true;
        running.values().forEach(entry -> entry.job().suspend());
        long end = System.nanoTime() + maxWait.toNanos();
        for (RunningJob entry : running.values()) {
            try {
                entry.thread().join(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
