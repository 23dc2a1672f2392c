package datapunk.lake.ingest.reread;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.ingest.job.ImportJobs;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/** Runs the {@link CorrectionJob}, tells how far it is, and lets the user's own requests go first. */
public final class CorrectionVerticle extends VerticleBase {
    private static final Fault BEING_CORRECTED = Fault.outside(
            "data-being-corrected",
            "The lake is applying stricter rules for secrets and deletions to this account. Try again in a minute.");

    /** For so long, an account that needed no repair is not checked again. */
    private static final Duration CHECK_LIFETIME = Duration.ofSeconds(15);

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(20);
    private static final long CANCEL_POLL_MILLIS = 100;

    private final Bus bus;
    private final RereadableFinder finder;
    private final ImportJobs jobs;
    private final boolean runsJob;
    private final CorrectionJob job;
    /** The job starts a re-read under the write lock, and a request that one has given way to has the read lock. */
    private final ReadWriteLock starts = new ReentrantReadWriteLock();
    /** The value of {@link System#nanoTime} at which each account was last found to need no repair. */
    private final Map<Owner, Long> checked = new ConcurrentHashMap<>();

    /** With {@code runsJob} false, this process leaves the corrections to others. */
    public CorrectionVerticle(
            Bus bus, RereadableFinder finder, ImportJobs jobs, Duration pollInterval, boolean runsJob) {
        this.bus = bus;
        this.finder = finder;
        this.jobs = jobs;
        this.runsJob = runsJob;
        this.job = new CorrectionJob(bus, finder, jobs, pollInterval, starts.writeLock());
    }

    @Override
    public Future<?> start() {
        bus.answer(IngestApi.LIST_REREADABLE, asked -> block(() -> describe(asked.owner())));
        bus.answer(IngestApi.REQUIRE_CORRECTED, asked -> requireCorrected(asked.owner()));
        bus.answer(IngestApi.NOTE_USE, _ -> {
            jobs.noteUse();
            return Future.succeededFuture(Done.DONE);
        });
        bus.subscribe(IngestApi.FINISHED, _ -> job.onImportEnded());
        bus.subscribe(AccountApi.UNFENCED, account -> {
            checked.remove(account.owner());
            job.requestRound();
        });
        if (runsJob) {
            // Not a virtual thread: a dead network share may block it for ever, and what carries it with it.
            Thread.ofPlatform().daemon().name("corrections").start(job);
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        job.stop();
        return Future.succeededFuture();
    }

    /** An import can become outdated between two rounds, such as when a hidden document is shown again. */
    private IngestApi.RereadableImports describe(Owner owner) {
        IngestApi.RereadableImports found = finder.describe(owner);
        if (found.keysWait() || found.imports().stream().anyMatch(IngestApi.RereadableImport::automatic)) {
            job.requestRound();
        }
        return found;
    }

    /** How many imports this process has yet to re-read. */
    public int countRemaining() {
        return job.countRemaining();
    }

    /** A sentence for the health report if stored data cannot be repaired. */
    public Optional<String> findProblem() {
        return job.hasRepairFailed()
                ? Optional.of(
                        "Stricter rules could not be applied to stored data, so API keys wait. See the server log.")
                : Optional.empty();
    }

    private Future<Done> requireCorrected(Owner owner) {
        long now = System.nanoTime();
        Long last = checked.get(owner);
        if (last != null && now - last < CHECK_LIFETIME.toNanos()) {
            return Future.succeededFuture(Done.DONE);
        }
        return block(() -> {
            if (finder.readBacklog(owner).exposesData()) {
                job.requestRepairs();
                throw BEING_CORRECTED.exception();
            }
            checked.put(owner, now);
            return Done.DONE;
        });
    }

    /**
     * Runs a request of the user. If a running import is in its way, the account's automatic re-read is cancelled, the
     * request is repeated, and the re-read begins again afterwards.
     */
    public <T> Future<T> runFirst(Owner owner, Supplier<Future<T>> request) {
        return request.get()
                .recover(error -> error instanceof FaultException known
                                && known.fault().code().equals("import-running")
                        ? block(() -> repeatAlone(owner, request))
                        : Future.failedFuture(error));
    }

    private <T> T repeatAlone(Owner owner, Supplier<Future<T>> request) {
        starts.readLock().lock();
        try {
            finder.readBacklog(owner).automatic().ifPresent(id -> postpone(owner, id));
            return request.get().await();
        } finally {
            starts.readLock().unlock();
            job.requestRound();
        }
    }

    private void postpone(Owner owner, UUID id) {
        bus.ask(RereadApi.POSTPONE, new StoreApi.ReadImport(owner, id)).await();
        jobs.cancel(owner, id);
        long end = System.nanoTime() + CANCEL_TIMEOUT.toNanos();
        while (finder.readBacklog(owner).automatic().equals(Optional.of(id)) && end - System.nanoTime() > 0) {
            vertx.timer(CANCEL_POLL_MILLIS, TimeUnit.MILLISECONDS).await();
        }
    }

    private <T> Future<T> block(Supplier<T> work) {
        return Future.fromCompletionStage(CompletableFuture.supplyAsync(work, Thread::startVirtualThread), context)
                .recover(error -> Future.failedFuture(error instanceof CompletionException ? error.getCause() : error));
    }
}
