package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.ingest.job.ImportContext;
import datapunk.lake.ingest.source.InputSource;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Answers {@link IngestApi#REWRITE}, each call on a thread of its own. */
public final class RewriteVerticle extends VerticleBase {
    private static final Duration STOP_TIME = Duration.ofSeconds(5);

    private final ImportContext imports;
    private final Runnable deleteReleased;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("rewrite").daemon().factory());

    /** Reads files as imports do. {@code deleteReleased} deletes the originals that nothing needs, and blocks. */
    public RewriteVerticle(ImportContext imports, Runnable deleteReleased) {
        this.imports = imports;
        this.deleteReleased = deleteReleased;
    }

    @Override
    public Future<?> start() {
        imports.bus()
                .answer(
                        IngestApi.REWRITE,
                        asked -> Future.fromCompletionStage(CompletableFuture.supplyAsync(
                                        () -> answer(new AccountStore(imports.bus(), asked.owner())), threads))
                                .recover(error ->
                                        Future.failedFuture(Objects.requireNonNullElse(error.getCause(), error))));
        return Future.succeededFuture();
    }

    private IngestApi.FilesRewritten answer(AccountStore store) {
        try {
            return rewrite(store);
        } catch (IOException e) {
            throw Fault.outside(InputSource.STORAGE_AWAY, String.valueOf(e.getMessage()))
                    .exception();
        } catch (CancellationException _) {
            return new IngestApi.FilesRewritten(false, true);
        }
    }

    private IngestApi.FilesRewritten rewrite(AccountStore store) throws IOException {
        RewriteApi.Queue queue = store.ask(RewriteApi.NEXT, new MarkApi.Account(store.owner()));
        if (queue.task().isPresent()) {
            new RewriteTask(imports, store, queue.task().get()).run();
        }
        deleteReleased.run();
        return new IngestApi.FilesRewritten(queue.task().isPresent(), queue.hasWaiting());
    }

    @Override
    public Future<?> stop() {
        threads.shutdownNow();
        return vertx.executeBlocking(() -> threads.awaitTermination(STOP_TIME.toSeconds(), TimeUnit.SECONDS), false);
    }
}
