package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.search.index.AccountIndex;
import datapunk.lake.search.index.WordIndex;
import datapunk.lake.search.index.WordIndex.Outcome;
import datapunk.lake.search.vector.EmbeddingUpdate;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Keeps the word indexes up to date. Nothing waits for it, except a search for a few seconds. */
final class IndexVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(IndexVerticle.class.getName());
    private static final Duration AFTER_CHANGE = Duration.ofMillis(500);
    private static final Duration WHILE_LOCKED = Duration.ofMillis(100);
    private static final Duration WHILE_DATABASE_IS_DOWN = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** While an import is running and nobody searches, the index is updated this rarely. */
    private static final Duration DURING_IMPORT = Duration.ofMinutes(1);

    /** A command such as delete may stop the lake right afterwards, so this many changes are still applied then. */
    private static final long BACKLOG_AT_STOP = 20_000;

    private static final Duration TIME_AT_STOP = Duration.ofSeconds(5);

    private final Bus bus;
    private final Accounts accounts;
    private final Consumer<Owner> onUpdated;
    private final JobQueue queue = new JobQueue("search-index", this::run, this::failed);
    private final Set<Owner> requested = ConcurrentHashMap.newKeySet();
    private final Map<Owner, Long> deferredSince = new HashMap<>();
    private final Map<Owner, String> lastSeen = new HashMap<>();
    private Runnable unsubscribe = () -> {};

    IndexVerticle(Bus bus, Accounts accounts, Consumer<Owner> onUpdated) {
        this.bus = bus;
        this.accounts = accounts;
        this.onUpdated = onUpdated;
    }

    @Override
    public Future<?> start() {
        unsubscribe = bus.subscribe(StoreApi.CHANGED, change -> queue.schedule(change.owner(), AFTER_CHANGE));
        bus.subscribe(IngestApi.FINISHED, finished -> queue.schedule(finished.owner(), Duration.ZERO));
        bus.subscribe(AccountApi.UNFENCED, account -> queue.schedule(account.owner(), Duration.ZERO));
        return queue.call(accounts::discover)
                .onSuccess(owners -> owners.forEach(owner -> queue.schedule(owner, AFTER_CHANGE)))
                .onFailure(error -> LOG.log(Level.WARNING, "event=search-start-failed", error))
                .otherwiseEmpty();
    }

    /** Updates an index now, because somebody is waiting for it. */
    void request(Owner owner) {
        requested.add(owner);
        queue.schedule(owner, Duration.ZERO);
    }

    /** Stops updating the index of an account and deletes it. Returns whether it had files. */
    Future<Boolean> delete(Owner owner) {
        return queue.cancel(owner, () -> {
            bus.indexPriority().release(owner);
            requested.remove(owner);
            deferredSince.remove(owner);
            lastSeen.remove(owner);
            return accounts.delete(owner);
        });
    }

    /** Runs a task between two updates, on their thread. */
    <T> Future<T> betweenUpdates(Callable<T> task) {
        return queue.call(task);
    }

    private Duration run(Owner owner) throws IOException {
        AccountIndex index = accounts.of(owner).index();
        if (isDeferred(owner, index)) {
            return AFTER_CHANGE;
        }
        Head head = index.head();
        Outcome outcome = update(owner, index, head);
        index.words().setProblem("");
        // Points arrive all day and change no text.
        String seen = head.epoch() + " " + head.edits();
        if (!seen.equals(lastSeen.put(owner, seen)) || head.backlog() > 0) {
            onUpdated.accept(owner);
        }
        return switch (outcome) {
            case CURRENT -> accounts.idleInterval();
            case MORE -> Duration.ZERO;
            case LOCKED -> WHILE_LOCKED;
        };
    }

    /** Keeps the priority from one update to the next while there is more to do. */
    private Outcome update(Owner owner, AccountIndex index, Head head) throws IOException {
        if (AccountIndex.hasPriority(head)) {
            bus.indexPriority().claim(owner);
        }
        Outcome outcome = index.words().update(queue::isStopped);
        if (outcome != Outcome.MORE) {
            bus.indexPriority().release(owner);
        }
        return outcome;
    }

    private Duration failed(Owner owner, Throwable failure) {
        bus.indexPriority().release(owner);
        if (failure instanceof FaultException e && e.fault().code().equals(SqlFaults.AWAY)) {
            return WHILE_DATABASE_IS_DOWN;
        }
        WordIndex words = accounts.of(owner).index().words();
        String problem = describe(failure);
        boolean isNews = !problem.equals(words.problem()) && !queue.isStopped();
        LOG.log(isNews ? Level.WARNING : Level.FINE, "event=search-index-failed", failure);
        words.setProblem(problem);
        words.suspect();
        return AFTER_FAILURE;
    }

    static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).matches("(?s).*(No space left|quota exceeded).*")) {
                return "The search index cannot be updated because the disk is full. Free some space.";
            }
        }
        return "The search index cannot be updated. See the server log for details.";
    }

    private boolean isDeferred(Owner owner, AccountIndex index) {
        long now = System.nanoTime();
        boolean isDeferred = !requested.remove(owner)
                && index.isImporting()
                && now - deferredSince.computeIfAbsent(owner, _ -> now) < DURING_IMPORT.toNanos();
        if (!isDeferred) {
            deferredSince.remove(owner);
        }
        return isDeferred;
    }

    @Override
    public Future<?> stop() {
        unsubscribe.run();
        return queue.stop(accounts.known().stream()
                .<Callable<?>>map(owner -> () -> finish(owner))
                .toList());
    }

    /** Removes deleted text from the files and the embeddings, if that is quick. Otherwise the next start does. */
    private EmbeddingUpdate.Outcome finish(Owner owner) throws IOException {
        long deadline = System.nanoTime() + TIME_AT_STOP.toNanos();
        AccountIndex index = accounts.of(owner).index();
        long limit = index.words().openFiles() ? BACKLOG_AT_STOP : 0;
        if (index.head().backlog() <= limit) {
            index.words().update(() -> System.nanoTime() - deadline > 0);
        }
        accounts.updateEmbeddings(owner, _ -> false, () -> true);
        return accounts.updatePhotos(owner, _ -> false, () -> true);
    }
}
