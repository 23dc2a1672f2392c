package datapunk.lake.ingest.job;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.pipeline.StageProgress;
import datapunk.lake.model.Owner;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/**
 * Commits the chunks of one import, one after the other, while reading goes on. While a chunk is being committed the
 * next one fills; a third one has to wait. Used by the reading thread.
 */
final class ChunkCommitter {
    private static final Logger LOG = Logger.getLogger(ChunkCommitter.class.getName());

    private final Pipeline pipeline;
    private final Owner owner;
    private final StageProgress stageProgress;
    private final Retrier retrier;
    private final long recordsPerIndexUpdate;
    private CompletableFuture<Done> lastCommit = CompletableFuture.completedFuture(Done.DONE);
    private volatile Ledger.Counts counts;
    private volatile long unindexed;
    /** Of the contents that are open; several are while folders are read as a whole. */
    private final Map<UUID, Long> checkpoints = new ConcurrentHashMap<>();

    /** @param recordsPerIndexUpdate committed records after which the index is updated */
    ChunkCommitter(
            Pipeline pipeline, Owner owner, StageProgress stageProgress, Retrier retrier, long recordsPerIndexUpdate) {
        this.pipeline = pipeline;
        this.owner = owner;
        this.stageProgress = stageProgress;
        this.retrier = retrier;
        this.recordsPerIndexUpdate = recordsPerIndexUpdate;
        this.counts = Ledger.Counts.ZERO;
    }

    /** Adds what the import had committed before it was resumed. @return this */
    ChunkCommitter startingFrom(Ledger.Counts before) {
        counts = before;
        return this;
    }

    /** The pipeline through which it commits. */
    Pipeline pipeline() {
        return pipeline;
    }

    /** Progress of its import. */
    StageProgress stageProgress() {
        return stageProgress;
    }

    /** The checkpoint of a content. @param begin its checkpoint when this import opened it */
    long checkpoint(UUID file, long begin) {
        return checkpoints.getOrDefault(file, begin);
    }

    /** Waits until the previous chunk is committed, then starts to commit this one. */
    void commitAsync(Append chunk) {
        awaitCommitted();
        lastCommit = CompletableFuture.supplyAsync(
                () -> commit(chunk),
                task -> Thread.ofVirtual()
                        .name("commit-" + chunk.id())
                        .start(TraceSpan.current().wrap(task)));
    }

    /** Waits until the last chunk is committed. @throws RuntimeException if the commit failed */
    void awaitCommitted() {
        try {
            lastCommit.join();
        } catch (CompletionException e) {
            lastCommit = CompletableFuture.completedFuture(Done.DONE);
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Waits until the last commit has ended, successful or not. */
    void awaitEnded() {
        lastCommit.handle((_, _) -> Done.DONE).join();
        lastCommit = CompletableFuture.completedFuture(Done.DONE);
    }

    /** Waits for all commits, updates the index, also with what a process that died had committed, and works out the days. */
    void finish() {
        awaitCommitted();
        index();
        workOutDays();
    }

    /** Tries once: everything is committed, and the store catches up by itself if this fails. */
    private void workOutDays() {
        try {
            Retrier.await(pipeline.days(owner));
        } catch (FaultException e) {
            LOG.info(() -> "event=days-later reason=" + e.fault().code());
        }
    }

    /** What became of the committed records. */
    Ledger.Counts counts() {
        return counts;
    }

    private Done commit(Append chunk) {
        Appended appended = retrier.ask(() -> pipeline.commit(chunk, stageProgress));
        if (chunk.end().isPresent()) {
            checkpoints.remove(chunk.file());
        } else {
            checkpoints.put(chunk.file(), chunk.to());
        }
        counts = counts.plus(appended.counts());
        unindexed += chunk.records();
        if (unindexed >= recordsPerIndexUpdate) {
            index();
        }
        return Done.DONE;
    }

    private void index() {
        long records = unindexed;
        retrier.ask(() -> pipeline.index(owner, records, stageProgress));
        unindexed = 0;
    }
}
