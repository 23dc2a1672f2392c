package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.DutyApi;
import datapunk.lake.model.Owner;
import datapunk.lake.search.index.DiskReserve;
import datapunk.lake.search.vector.Embedder;
import datapunk.lake.search.vector.EmbeddingUpdate.Outcome;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Computes and deletes embeddings in the background. Of several processes with one model, only one computes them. */
final class EmbeddingVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(EmbeddingVerticle.class.getName());
    private static final String DUTY = "embedding ";
    private static final Duration WHILE_WAITING = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** During an import, embedding pauses this many times as long as it worked. */
    private static final int IMPORT_PAUSE_FACTOR = 30;

    private final Bus bus;
    private final Accounts accounts;
    private final DiskReserve disk;
    private final JobQueue queue = new JobQueue("search-embed", this::run, this::failed);
    private final Map<Owner, Long> pausedUntil = new ConcurrentHashMap<>();
    /** The ID of the model whose duty this process has asked for, or empty. */
    private String dutyModel = "";

    EmbeddingVerticle(Bus bus, Accounts accounts, DiskReserve disk) {
        this.disk = disk;
        this.bus = bus;
        this.accounts = accounts;
    }

    @Override
    public Future<?> start() {
        bus.subscribe(AccountApi.UNFENCED, account -> request(account.owner()));
        return Future.succeededFuture();
    }

    /** Looks for work now. */
    void request(Owner owner) {
        queue.schedule(owner, Duration.ZERO);
    }

    /** Stops working for an account until the next request. */
    Future<?> cancel(Owner owner) {
        return queue.cancel(owner, () -> pausedUntil.remove(owner) != null);
    }

    private Duration run(Owner owner) throws IOException {
        releaseUnusableDuty(accounts.getModel().getEmbedder());
        long start = System.nanoTime();
        if (start - pausedUntil.getOrDefault(owner, start) < 0
                && accounts.of(owner).index().isImporting()) {
            return WHILE_WAITING;
        }
        Outcome outcome =
                accounts.updateEmbeddings(owner, embedder -> disk.hasRoom() && isLeader(embedder), queue::isStopped);
        if (outcome == Outcome.YIELD) {
            long now = System.nanoTime();
            pausedUntil.put(owner, now + IMPORT_PAUSE_FACTOR * (now - start));
        }
        return switch (outcome) {
            case DONE -> accounts.idleInterval();
            case MORE -> Duration.ZERO;
            case YIELD, WAIT -> WHILE_WAITING;
        };
    }

    /** Other components report a database that is down or full. */
    private Duration failed(Owner owner, Throwable failure) {
        boolean isExpected = failure instanceof FaultException || queue.isStopped();
        LOG.log(isExpected ? Level.FINE : Level.WARNING, "event=search-embedding-failed", failure);
        if (!isExpected) {
            accounts.of(owner).index().words().suspect();
        }
        return AFTER_FAILURE;
    }

    /** A process that no longer has a model must not keep the others from embedding with it. */
    private void releaseUnusableDuty(Embedder embedder) {
        if (!dutyModel.isEmpty()
                && (!dutyModel.equals(embedder.id()) || !embedder.problem().isEmpty())) {
            bus.ask(DutyApi.RELEASE, new DutyApi.ReleaseDuty(DUTY + dutyModel)).await();
            dutyModel = "";
        }
    }

    private boolean isLeader(Embedder embedder) {
        releaseUnusableDuty(embedder);
        dutyModel = embedder.id();
        return bus.ask(DutyApi.TAKE, new DutyApi.TakeDuty(DUTY + dutyModel))
                .await()
                .held();
    }

    @Override
    public Future<?> stop() {
        return queue.stop(List.of());
    }
}
