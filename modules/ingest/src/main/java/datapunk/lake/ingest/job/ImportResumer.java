package datapunk.lake.ingest.job;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.ImportClaim;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImport;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImports;
import datapunk.lake.bus.store.idle.IdleBackoff;
import datapunk.lake.ingest.originals.OriginalsCleaner;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Regularly reads the list of unfinished imports from the database. It resumes imports that no living process runs,
 * cancels or pauses those for which that was requested, suspends those that another process has claimed, and publishes the
 * progress of imports in other processes. While the database is away it waits.
 */
public final class ImportResumer {
    private static final Logger LOG = Logger.getLogger(ImportResumer.class.getName());
    /** How often an import is taken up without getting further. */
    private static final int MAX_STARTS = 2;

    /** While devices send there is always something to catch up with; the rest between is so many times the work. */
    private static final int REST_FACTOR = 4;

    private static final Duration LONGEST_REST = Duration.ofSeconds(3);

    private static final int MAX_NAMES = 5;

    private final ImportContext context;
    private final ImportJobs jobs;
    private final Duration pollInterval;
    private final RemoteProgressPublisher remoteProgress;
    private final OriginalsCleaner cleaner;
    private final AtomicBoolean cleaning = new AtomicBoolean();
    private final Cancellation cancellation = new Cancellation();
    private final Set<Owner> catchingUp = ConcurrentHashMap.newKeySet();
    private final Map<Owner, Long> restUntil = new ConcurrentHashMap<>();
    private final Set<UUID> toldPaused = new HashSet<>();
    private final IdleBackoff backoff;
    /** A process can die, and so release its imports, without a commit. */
    private boolean hasUnfinished;

    private @Nullable UUID suspect;
    private @Nullable Thread thread;

    /**
     * @param jobs where resumed imports run
     * @param pollInterval time between two reads of the list
     */
    public ImportResumer(ImportContext context, ImportJobs jobs, Duration pollInterval) {
        this.context = context;
        this.jobs = jobs;
        this.backoff = IdleBackoff.on(context.bus());
        this.pollInterval = pollInterval;
        this.cleaner =
                new OriginalsCleaner(context.bus(), context.source().stores().originals());
        this.remoteProgress = new RemoteProgressPublisher(context.bus());
    }

    /** Starts on a virtual thread of its own. */
    public void start() {
        thread = Thread.ofVirtual().name("resume-imports").start(this::pollUntilStopped);
    }

    /** Stops reading the list. Blocks. @param maxWait longest time to wait for a call that is under way */
    public void stop(Duration maxWait) {
        cancellation.request();
        Thread current = thread;
        if (current != null) {
            try {
                current.join(maxWait);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void pollUntilStopped() {
        try {
            while (true) {
                if (hasUnfinished || backoff.isDue()) {
                    poll();
                }
                cancellation.pause(pollInterval);
            }
        } catch (Cancellation.CancelledException e) {
            LOG.fine("event=resumption-stopped");
        }
    }

    private void poll() {
        try {
            UnfinishedImports unfinishedImports =
                    Retrier.await(context.bus().ask(StoreWriteApi.LIST_UNFINISHED, new StoreWriteApi.ListUnfinished()));
            hasUnfinished = unfinishedImports.imports().stream().anyMatch(one -> !one.paused());
            Map<UUID, Owner> remote = new HashMap<>();
            for (UnfinishedImport unfinished : unfinishedImports.imports()) {
                cancellation.throwIfRequested();
                poll(unfinished);
                if (isNews(unfinished)) {
                    remote.put(unfinished.request().id(), unfinished.request().owner());
                }
            }
            remoteProgress.publish(remote, jobs.takeLocal());
            for (Owner owner : unfinishedImports.unindexed()) {
                catchUp(owner);
            }
            cleanInBackground();
        } catch (FaultException e) {
            LOG.fine(() -> "event=resumption-waits reason=" + e.fault().code());
        }
    }

    /** Deletes the originals that no import needs. Blocks. @throws FaultException when the database is away */
    public void cleanOriginals() {
        cleaner.clean();
    }

    /** A bucket that does not answer must not delay resuming and cancelling. */
    private void cleanInBackground() {
        if (cleaning.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    cleaner.clean();
                } catch (FaultException e) {
                    LOG.fine(() -> "event=cleaning-waits reason=" + e.fault().code());
                } finally {
                    cleaning.set(false);
                }
            });
        }
    }

    /** Whether to tell how far an import is that does not run here. That one is paused is told once. */
    private boolean isNews(UnfinishedImport unfinished) {
        UUID id = unfinished.request().id();
        if (!unfinished.paused()) {
            toldPaused.remove(id);
            return !jobs.contains(id);
        }
        return !jobs.contains(id) && toldPaused.add(id);
    }

    /** Lets the store catch up, which may take minutes; resuming and cancelling do not wait for it. */
    private void catchUp(Owner owner) {
        long begun = System.nanoTime();
        if (begun - restUntil.getOrDefault(owner, begun) >= 0 && catchingUp.add(owner)) {
            context.pipeline().catchUp(owner).onComplete(_ -> {
                long now = System.nanoTime();
                restUntil.put(owner, now + Math.min(REST_FACTOR * (now - begun), LONGEST_REST.toNanos()));
                catchingUp.remove(owner);
            });
        }
    }

    private void poll(UnfinishedImport unfinished) {
        OpenImport request = unfinished.request();
        if (unfinished.cancelled() && jobs.cancel(request.owner(), request.id())) {
            return;
        }
        if (unfinished.paused() && !unfinished.cancelled()) {
            jobs.pause(request.id());
            return;
        }
        if (jobs.contains(request.id())) {
            jobs.suspendUnlessTerm(request.id(), unfinished.term());
            return;
        }
        if ((unfinished.sameDataFolder()
                        || unfinished.cancelled()
                        || request.inputs().stream().allMatch(context.source()::isReadable))
                && jobs.mayRetry(request.id(), System.nanoTime())
                && mayRunNow(unfinished)) {
            resume(unfinished);
        }
    }

    /** An import that was taken up in vain may have killed the process, so it runs alone: no other one is suspected then. */
    private boolean mayRunNow(UnfinishedImport unfinished) {
        return unfinished.starts() > 0 ? jobs.isIdle() : suspect == null || !jobs.contains(suspect);
    }

    private void resume(UnfinishedImport unfinished) {
        OpenImport request = unfinished.request();
        var claim = new StoreWriteApi.ClaimImport(request.owner(), request.id());
        ImportClaim claimed = Retrier.await(context.bus().ask(StoreWriteApi.CLAIM_IMPORT, claim));
        if (claimed.term() == 0) {
            return;
        }
        // Finding an item that crashes the process takes as many starts.
        long maxStarts = MAX_STARTS * (1 + context.crashes().countSetAside(request.id()));
        if (claimed.starts() > maxStarts && !context.crashes().setAsideLastFile(request.id())) {
            LOG.warning(() -> "event=import-set-aside import=" + request.id());
            close(request, Ledger.Status.FAILED, Optional.of(explainAbandoning(unfinished)));
            return;
        }
        if (unfinished.cancelled()) {
            close(request, Ledger.Status.CANCELLED, Optional.empty());
            return;
        }
        if (unfinished.starts() > 0) {
            suspect = request.id();
        }
        if (jobs.start(request, claimed.term(), true, claimed.starts() >= maxStarts)) {
            LOG.info(() -> "event=import-resumed import=" + request.id() + " term=" + claimed.term());
        }
    }

    private static String explainAbandoning(UnfinishedImport unfinished) {
        List<InputPath> inputs = unfinished.request().inputs();
        String all = inputs.stream().limit(MAX_NAMES).map(InputPath::name).collect(Collectors.joining(", "))
                + (inputs.size() > MAX_NAMES ? " and " + (inputs.size() - MAX_NAMES) + " more" : "");
        return "The server stopped repeatedly while importing "
                + unfinished.currentFile().orElse(all)
                + ", so the import was abandoned. Records imported so far are kept. The usual cause is too little memory:"
                + " start the lake with more, such as LAKE_HEAP=512m, and import the files again to resume.";
    }

    /** Ends an import that is not read any more. */
    private void close(OpenImport request, Ledger.Status status, Optional<String> message) {
        var close = new StoreWriteApi.CloseImport(request.owner(), request.id(), status, message);
        Retrier.await(context.bus().ask(StoreWriteApi.CLOSE_IMPORT, close));
    }
}
