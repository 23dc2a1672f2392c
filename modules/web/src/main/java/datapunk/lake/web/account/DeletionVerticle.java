package datapunk.lake.web.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.account.PurgeApi.DeletedAccount;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.model.Owner;
import datapunk.lake.web.upload.AccountFiles;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.logging.Logger;

/**
 * Purges deleted accounts until nothing of them is left. Every process does so, because each has its own caches and may
 * have its own data folder. The only state is the mark in the database, so a start resumes whatever a kill interrupted.
 *
 * <p>A slow request or background job can still write after a deletion has finished. Passes therefore go on, with pauses
 * that grow to an hour.
 */
public final class DeletionVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(DeletionVerticle.class.getName());
    private static final long POLL_MILLIS = 3_000;
    private static final long UNFINISHED_POLL_MILLIS = 500;
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final int LONGEST_RETRY_SECONDS = 30;

    /** A single failure is often a deadlock with the account's last background work. */
    private static final int FAILURES_UNTIL_REPORTED = 3;

    private final Bus bus;
    private final Function<Owner, AccountFiles> files;
    private final Map<Owner, LastPass> passes = new ConcurrentHashMap<>();
    private long nextPoll = -1;
    private boolean isRunning;
    private boolean isStopped;

    /**
     * The outcome of the last pass for an account.
     *
     * @param due when the next one is due, as in {@link System#nanoTime}
     * @param failures how many passes in a row have failed
     */
    private record LastPass(long due, int failures, Optional<String> problem) {
        static LastPass pausing(Duration pause, int failures, Optional<String> problem) {
            return new LastPass(System.nanoTime() + pause.toNanos(), failures, problem);
        }
    }

    /** Purges through this bus, and these files of each account. */
    public DeletionVerticle(Bus bus, Function<Owner, AccountFiles> files) {
        this.bus = bus;
        this.files = files;
    }

    @Override
    public Future<?> start() {
        PollTimer.start(vertx, bus, POLL_MILLIS, this::poll);
        bus.subscribe(AccountApi.CHANGED, _ -> poll());
        poll();
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        isStopped = true;
        return Future.succeededFuture();
    }

    /** Why this process cannot complete the deletion of an account, if so. Thread-safe. */
    Optional<String> problem(Owner owner) {
        return Optional.ofNullable(passes.get(owner)).flatMap(LastPass::problem);
    }

    AccountFiles filesOf(Owner member) {
        return files.apply(member);
    }

    /** A database that is down has a health report of its own, and the next poll tries again. */
    private void poll() {
        if (!isRunning && !isStopped) {
            isRunning = true;
            bus.ask(PurgeApi.LIST, new StoreApi.ListAccounts())
                    .compose(all -> purgeAll(all.accounts()))
                    .onComplete(_ -> isRunning = false);
        }
    }

    private Future<Void> purgeAll(List<DeletedAccount> accounts) {
        passes.keySet().retainAll(accounts.stream().map(DeletedAccount::owner).toList());
        Future<Void> done = Future.succeededFuture();
        for (DeletedAccount account : accounts) {
            done = done.compose(_ -> isDue(account) ? purge(account) : Future.succeededFuture());
        }
        return done.onSuccess(_ -> {
            if (!isStopped && !accounts.stream().allMatch(DeletedAccount::finished)) {
                vertx.cancelTimer(nextPoll);
                nextPoll = vertx.setTimer(UNFINISHED_POLL_MILLIS, _ -> poll());
            }
        });
    }

    /** An account that was restored and deleted again is unfinished, and so does not wait for its old pause. */
    private boolean isDue(DeletedAccount account) {
        LastPass last = passes.get(account.owner());
        return !isStopped
                && (last == null
                        || System.nanoTime() - last.due() >= 0
                        || (!account.finished() && last.failures() == 0));
    }

    private Future<Void> purge(DeletedAccount account) {
        Duration pause = account.age().compareTo(LONGEST_PAUSE) < 0 ? account.age() : LONGEST_PAUSE;
        return new AccountPurge(bus, account, filesOf(account.owner()))
                .run()
                .map(isComplete -> LastPass.pausing(isComplete ? pause : Duration.ZERO, 0, Optional.empty()))
                .otherwise(error -> failed(account.owner(), error))
                .map(pass -> passes.put(account.owner(), pass))
                .mapEmpty();
    }

    private LastPass failed(Owner owner, Throwable error) {
        LastPass last = passes.get(owner);
        int failures = last == null ? 1 : last.failures() + 1;
        String why = error instanceof FaultException known ? known.fault().detail() : error.toString();
        if (failures == FAILURES_UNTIL_REPORTED) {
            LOG.warning(() -> "event=account-purge-failed account=" + owner.shard() + " detail=\"" + why + "\"");
        }
        return LastPass.pausing(
                Duration.ofSeconds(Math.min(failures - 1, LONGEST_RETRY_SECONDS)),
                failures,
                Optional.of(why).filter(_ -> failures >= FAILURES_UNTIL_REPORTED));
    }
}
