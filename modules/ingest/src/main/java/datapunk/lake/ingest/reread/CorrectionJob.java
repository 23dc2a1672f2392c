package datapunk.lake.ingest.reread;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.repair.RepairApi;
import datapunk.lake.bus.store.repair.RepairApi.Backlog;
import datapunk.lake.bus.store.repair.RepairApi.Position;
import datapunk.lake.ingest.job.ImportJobs;
import datapunk.lake.ingest.transform.SecretFilter;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.logging.Logger;

/**
 * Brings every account up to today's readers and rules, on a thread of its own. A round first repairs what is stored,
 * which needs no files, and then re-reads the outdated imports one at a time. All its state is in the database, so after a
 * kill the next round goes on with what is left.
 */
final class CorrectionJob implements Runnable {
    private static final Logger LOG = Logger.getLogger(CorrectionJob.class.getName());

    /** A restore or a move can bring an outdated account unnoticed. */
    private static final Duration ROUND_INTERVAL = Duration.ofMinutes(30);

    /** How many of an import's missing files are watched. A disk returns with all of them. */
    private static final int WATCHED_FILES = 20;

    /** They are looked for at every so many polls. */
    private static final int POLLS_PER_LOOK = 5;

    /** A repair that has failed is tried again at every so many polls. */
    private static final int POLLS_PER_RETRY = 30;

    private final Bus bus;
    private final RereadableFinder finder;
    private final ImportJobs jobs;
    private final Duration pollInterval;
    private final Lock starting;
    private final Semaphore importsEnded = new Semaphore(0);
    private final List<InputPath> watched = new ArrayList<>();
    private volatile boolean isRoundDue = true;
    private volatile boolean areRepairsDue;
    /** Whether an import has ended since the round began. */
    private volatile boolean hasImportEnded;
    /** Whether the round has passed over an account that was being re-read. */
    private boolean awaitsEnd;

    private volatile boolean hasRepairFailed;
    private volatile boolean isStopped;
    private volatile int remaining;

    /** The imports that an account has left in this round. */
    private record Turn(Owner owner, Deque<UUID> imports) {}

    /** The job holds the lock {@code starting} while it starts a re-read. */
    CorrectionJob(Bus bus, RereadableFinder finder, ImportJobs jobs, Duration pollInterval, Lock starting) {
        this.bus = bus;
        this.finder = finder;
        this.jobs = jobs;
        this.pollInterval = pollInterval;
        this.starting = starting;
    }

    /** Asks for another round. */
    void requestRound() {
        isRoundDue = true;
    }

    /** Asks for the repairs of all accounts before the next re-read. */
    void requestRepairs() {
        areRepairsDue = true;
    }

    void onImportEnded() {
        hasImportEnded = true;
        importsEnded.release();
    }

    void stop() {
        isStopped = true;
        importsEnded.release();
    }

    /** How many imports this round has yet to re-read. */
    int countRemaining() {
        return remaining;
    }

    boolean hasRepairFailed() {
        return hasRepairFailed;
    }

    @Override
    public void run() {
        long lastRound = System.nanoTime();
        for (long poll = 0; !isStopped; poll++) {
            try {
                if (isRoundDue
                        || (awaitsEnd && hasImportEnded)
                        || System.nanoTime() - lastRound > ROUND_INTERVAL.toNanos()
                        || (poll % POLLS_PER_LOOK == 0 && watched.stream().anyMatch(finder::isAvailable))) {
                    lastRound = System.nanoTime();
                    runRound();
                }
                if (hasRepairFailed && poll % POLLS_PER_RETRY == 0) {
                    requestRepairs();
                }
                repairIfDue();
            } catch (FaultException e) {
                LOG.fine(() -> "event=correction-waits reason=" + e.fault().code());
                isRoundDue = true;
            }
            pause();
        }
    }

    private void runRound() {
        isRoundDue = false;
        hasImportEnded = false;
        awaitsEnd = false;
        watched.clear();
        areRepairsDue = true;
        repairIfDue();
        Deque<Turn> turns = new ArrayDeque<>();
        for (Owner owner : listOwners()) {
            var turn = new Turn(owner, listDue(owner));
            if (!turn.imports().isEmpty()) {
                turns.add(turn);
            }
        }
        while (!turns.isEmpty() && !isStopped) {
            remaining = turns.stream().mapToInt(turn -> turn.imports().size()).sum();
            Turn turn = turns.remove();
            if (reread(turn.owner(), turn.imports().remove()) && !turn.imports().isEmpty()) {
                turns.add(turn);
            }
        }
        remaining = 0;
    }

    private List<Owner> listOwners() {
        var all = new StoreApi.ListAccounts();
        Set<Owner> fenced = bus.ask(AccountApi.LIST_FENCED, all).await().owners();
        return bus.ask(AccountApi.LIST, all).await().accounts().stream()
                .filter(status -> status.state() != AccountApi.State.DELETING)
                .map(status -> status.account().owner())
                .filter(owner -> !fenced.contains(owner))
                .toList();
    }

    private void repairIfDue() {
        if (areRepairsDue) {
            areRepairsDue = false;
            boolean hasFailed = false;
            for (Owner owner : listOwners()) {
                hasFailed |= !repair(owner);
            }
            hasRepairFailed = hasFailed;
        }
    }

    /** Returns false after a failure, which must not keep the other accounts waiting. */
    private boolean repair(Owner owner) {
        try {
            Backlog backlog = finder.readBacklog(owner);
            boolean hasReplays = backlog.hasReplays();
            while (hasReplays && !isStopped) {
                hasReplays = bus.ask(RepairApi.REPLAY, new RepairApi.Replay(owner))
                        .await()
                        .any();
            }
            Optional<Position> position = Optional.of(Position.START).filter(_ -> backlog.hasUnmaskedItems());
            while (position.isPresent() && !isStopped) {
                bus.ask(StoreWriteApi.REST, new StoreWriteApi.Rest()).await();
                var next = new RepairApi.MaskStored(owner, finder.masking(), SecretFilter::maskStored, position.get());
                position = bus.ask(RepairApi.MASK, next).await().upTo();
            }
            return true;
        } catch (FaultException e) {
            LOG.warning(() -> "event=repair-failed account=" + owner.shard() + " reason="
                    + e.fault().code());
            return false;
        }
    }

    /** Lists the imports to re-read, and watches the missing files of all outdated ones. */
    private Deque<UUID> listDue(Owner owner) {
        Deque<UUID> due = new ArrayDeque<>();
        if (mustWait(owner)) {
            return due;
        }
        for (OutdatedFiles files : finder.find(owner, Optional.empty())) {
            files.missing().stream().limit(WATCHED_FILES).forEach(watched::add);
            if (files.hasLostFiles()) {
                var missing = new RereadApi.NoteMissing(
                        owner, files.id(), files.skipped().size());
                bus.ask(RereadApi.NOTE_MISSING, missing).await();
            } else if (files.isDue()) {
                due.add(files.id());
            }
        }
        return due;
    }

    /** The outcome of a re-read that was resumed, or that somebody else has started, decides what is left. */
    private boolean mustWait(Owner owner) {
        boolean isRereading = finder.readBacklog(owner).isRereading();
        awaitsEnd |= isRereading;
        return isRereading;
    }

    /** Re-reads an import if that is still due. Returns false if the account has to wait for another re-read. */
    private boolean reread(Owner owner, UUID id) {
        if (mustWait(owner)) {
            return false;
        }
        // The re-read of an earlier import may have had the same files.
        Optional<UUID> started = finder.find(owner, Optional.of(id)).stream()
                .filter(OutdatedFiles::isDue)
                .findFirst()
                .flatMap(files -> start(owner, files));
        while (started.filter(jobs::isUnsettled).isPresent() && !isStopped) {
            pause();
            repairIfDue();
        }
        return true;
    }

    private Optional<UUID> start(Owner owner, OutdatedFiles files) {
        var reread = new StoreWriteApi.Reread(
                files.id(), false, Set.of(), Optional.of(finder.describeAttempt(owner, files)));
        var request = new OpenImport(
                owner, UUID.randomUUID(), false, List.of(), true, Set.of(), Optional.of(reread), FileOptions.NONE);
        starting.lock();
        try {
            jobs.startNew(bus.ask(StoreWriteApi.OPEN_IMPORT, request).await());
            // Its end can leave more to do, such as files to watch.
            isRoundDue = true;
            return Optional.of(request.id());
        } catch (FaultException e) {
            LOG.fine(() -> "event=reread-not-started import=" + files.id() + " reason="
                    + e.fault().code());
            return Optional.empty();
        } finally {
            starting.unlock();
        }
    }

    private void pause() {
        try {
            if (importsEnded.tryAcquire(pollInterval.toMillis(), TimeUnit.MILLISECONDS)) {
                importsEnded.drainPermits();
            }
        } catch (InterruptedException _) {
            isStopped = true;
        }
    }
}
