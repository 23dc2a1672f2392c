package datapunk.lake.ingest.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.group.FileGroupApi;
import datapunk.lake.bus.store.group.FileGroupApi.FileGroup;
import datapunk.lake.ingest.batch.BatchOrigin;
import datapunk.lake.ingest.batch.CloseChunk;
import datapunk.lake.ingest.batch.EnrichedBatch;
import datapunk.lake.ingest.batch.RawBatch;
import datapunk.lake.ingest.gather.BatchGatherer;
import datapunk.lake.ingest.gather.GatherVerticle;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** The stages of an import: {@link RecordStages} over the bus, then gathering, committing and indexing. Thread-safe. */
public final class Pipeline {
    private final Bus bus;
    private final StageMetrics metrics;
    private final StageMetrics liveMetrics;

    /** For small files. An import reads on a thread of its own, with which they are released. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<RecordStages.Workers> workers;

    /** A pipeline over this bus. */
    public Pipeline(Bus bus, StageMetrics metrics, StageMetrics liveMetrics, Supplier<RecordStages.Workers> workers) {
        this.workers = ThreadLocal.withInitial(workers);
        this.bus = bus;
        this.metrics = metrics;
        this.liveMetrics = liveMetrics;
    }

    /**
     * Sends a batch through the record stages to the gatherer.
     *
     * @param readNanos how long its reader took
     */
    public Future<Done> submit(RawBatch batch, long readNanos, StageProgress stageProgress) {
        long n = batch.to() - batch.from();
        metrics.completed(Stage.READ, readNanos);
        return RecordStages.overBus(bus, metrics, batch, stage -> stageProgress.add(stage, n))
                .compose(enriched -> askStage(Stage.CACHE, GatherVerticle.GATHER, enriched))
                .onSuccess(_ -> count(stageProgress, Stage.CACHE, n));
    }

    /** Turns the only batch of a content into its chunk on the calling thread, which costs less than five calls. */
    public Append process(RawBatch batch, FileEnd end, long readNanos, StageProgress stageProgress) {
        long n = batch.to() - batch.from();
        metrics.completed(Stage.READ, readNanos);
        EnrichedBatch enriched =
                RecordStages.directly(workers.get(), metrics, batch, stage -> stageProgress.add(stage, n));
        Append chunk = metrics.runNow(Stage.CACHE, () -> {
            var gatherer = new BatchGatherer();
            gatherer.add(enriched);
            return gatherer.closeChunk(new CloseChunk(batch.origin(), batch.to(), Optional.of(end)));
        });
        count(stageProgress, Stage.CACHE, n);
        return chunk;
    }

    /** Completes when the next batch may be sent: at once with false, unless people wait for responses. Never fails. */
    public Future<Boolean> rest() {
        return bus.ask(StoreWriteApi.REST, new StoreWriteApi.Rest())
                .map(StoreWriteApi.Rested::isThrottled)
                .otherwise(false);
    }

    /** Returns what was gathered for an origin, as one chunk. */
    public Future<Append> closeChunk(CloseChunk request) {
        return bus.ask(GatherVerticle.CLOSE_CHUNK, request);
    }

    /** Drops what was gathered for an origin. */
    public Future<Done> drop(BatchOrigin origin) {
        return bus.ask(GatherVerticle.DROP, new GatherVerticle.DropBatches(origin));
    }

    /** Tries once to commit a chunk. Committing it twice is harmless. */
    public Future<Appended> commit(Append chunk, StageProgress stageProgress) {
        return askStage(Stage.PERSIST, StoreWriteApi.APPEND, chunk)
                .onSuccess(_ -> count(stageProgress, Stage.PERSIST, chunk.records()));
    }

    /** Tries once to commit small files together. Committing them twice is harmless. */
    public Future<Appended> commit(FileGroup group, StageProgress stageProgress) {
        return metrics.run(
                Stage.PERSIST,
                () -> bus.ask(FileGroupApi.COMMIT, group)
                        .onSuccess(_ -> count(stageProgress, Stage.PERSIST, group.records())));
    }

    /** Tries once to work out what the person did. */
    public Future<Done> days(Owner owner) {
        return askStage(Stage.DAYS, StoreWriteApi.UPDATE_INDEX, new UpdateIndex(owner, true));
    }

    /** Tries once to update the index. @param records records committed since the last update */
    public Future<Done> index(Owner owner, long records, StageProgress stageProgress) {
        return askStage(Stage.INDEX, StoreWriteApi.UPDATE_INDEX, new UpdateIndex(owner, false))
                .onSuccess(_ -> {
                    metrics.count(Stage.INDEX, records, 0);
                    stageProgress.markIndexed();
                });
    }

    /** Derives what was committed outside a running import, which is mostly live data. */
    public Future<Done> catchUp(Owner owner) {
        var update = new UpdateIndex(owner, true);
        return liveMetrics.run(Stage.INDEX, () -> bus.ask(StoreWriteApi.UPDATE_INDEX, update));
    }

    private void count(StageProgress stageProgress, Stage stage, long records) {
        metrics.count(stage, records, 0);
        stageProgress.add(stage, records);
    }

    private <Q extends BusMessage, A extends BusMessage> Future<A> askStage(Stage stage, Call<Q, A> call, Q question) {
        return metrics.run(stage, () -> bus.ask(call, question));
    }
}
