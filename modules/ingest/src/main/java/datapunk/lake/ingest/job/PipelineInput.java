package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.ingest.batch.BatchOrigin;
import datapunk.lake.ingest.batch.CloseChunk;
import datapunk.lake.ingest.batch.RawBatch;
import datapunk.lake.ingest.pipeline.InFlightWindow;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.pipeline.Stage;
import datapunk.lake.ingest.pipeline.StageProgress;
import datapunk.lake.ingest.sort.ItemSorter;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one content to the pipeline. The reading thread blocks here while too many batches are in flight
 * and, at the end of a chunk, until the previous chunk is committed.
 */
final class PipelineInput {
    private final Pipeline pipeline;
    private final StageProgress stageProgress;
    private final ChunkCommitter committer;
    private final Optional<ItemSorter> sorter;
    private final InFlightWindow window;
    private final Cancellation cancellation;
    private final Optional<Lull> lull;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private Future<Boolean> rest = Future.succeededFuture(false);
    private boolean isThrottled;

    /** With a lull, nothing is sent or committed while somebody uses the lake. */
    PipelineInput(
            ChunkCommitter committer,
            Optional<ItemSorter> sorter,
            InFlightWindow window,
            Cancellation cancellation,
            Optional<Lull> lull) {
        this.lull = lull;
        this.pipeline = committer.pipeline();
        this.stageProgress = committer.stageProgress();
        this.committer = committer;
        this.sorter = sorter;
        this.window = window;
        this.cancellation = cancellation;
        stageProgress.resumeReading();
    }

    /** Sends a batch. @throws RuntimeException if an earlier batch failed */
    void push(RawBatch batch) {
        cancellation.throwIfRequested();
        long readNanos = stageProgress.readingNanos();
        awaitLull();
        // The response queues behind the stages, so waiting for it without need would leave a core idle.
        boolean hasRested = isThrottled || rest.isComplete();
        if (hasRested) {
            isThrottled = Retrier.await(rest);
        }
        window.acquire();
        if (failure.get() != null) {
            window.release();
            rethrow();
        }
        pipeline.submit(batch, readNanos, stageProgress).onComplete(_ -> window.release(), error -> {
            failure.compareAndSet(null, error);
            window.release();
        });
        if (hasRested) {
            rest = pipeline.rest();
        }
        stageProgress.resumeReading();
    }

    private void awaitLull() {
        lull.ifPresent(quiet -> quiet.await(cancellation));
    }

    /**
     * Ends a chunk and starts to commit it. At the end of the content it waits until all is committed, unless
     * the content joins a group of small files.
     *
     * @param weight its size in records, of which a long one counts as several
     */
    void closeChunk(BatchOrigin origin, long to, Optional<FileEnd> end, long weight) {
        window.awaitEmpty();
        rethrow();
        cancellation.throwIfRequested();
        awaitLull();
        commit(Retrier.await(pipeline.closeChunk(new CloseChunk(origin, to, end))), weight);
    }

    /** The same for a content that has only this batch. */
    void pushWhole(RawBatch batch, FileEnd end, long weight) {
        cancellation.throwIfRequested();
        awaitLull();
        commit(pipeline.process(batch, end, stageProgress.readingNanos(), stageProgress), weight);
    }

    private void commit(Append chunk, long weight) {
        Optional<FileEnd> end = chunk.end();
        Consumer<Append> commit = part -> {
            cancellation.throwIfRequested();
            committer.commit(part, weight);
        };
        if (sorter.isEmpty()) {
            commit.accept(chunk);
        } else if (end.isEmpty()) {
            sorter.get().add(chunk, commit);
        } else {
            sorter.get().finish(chunk, commit);
        }
        if (end.isPresent()) {
            sorter.ifPresent(ItemSorter::close);
        }
        stageProgress.resumeReading();
    }

    /** Counts skipped records, which are committed already. */
    void countSkipped(long records) {
        cancellation.throwIfRequested();
        stageProgress.add(Stage.READ, records);
    }

    /** Drops what is not committed, and waits until the last commit has ended. */
    void drop(BatchOrigin origin) {
        window.awaitEmpty();
        failure.set(null);
        Retrier.await(pipeline.drop(origin));
        committer.awaitEnded();
        sorter.ifPresent(ItemSorter::close);
    }

    /** Drops what is not committed and ends the content at its last checkpoint. */
    void abandon(BatchOrigin origin, LongFunction<FileEnd> end) {
        drop(origin);
        long begin = sorter.map(ItemSorter::committed).orElse(origin.firstOrdinal());
        long to = committer.checkpoint(origin.contentId(), begin);
        var rest = new BatchOrigin(origin.owner(), origin.importId(), origin.contentId(), to);
        committer.commit(Retrier.await(pipeline.closeChunk(new CloseChunk(rest, to, Optional.of(end.apply(to))))), 0);
    }

    private void rethrow() {
        Throwable error = failure.get();
        if (error != null) {
            throw error instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(error);
        }
    }
}
