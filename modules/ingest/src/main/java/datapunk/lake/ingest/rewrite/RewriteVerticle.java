package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.ingest.job.ImportContext;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.objects.originals.Successors;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Answers {@link IngestApi#REWRITE}, each call on a thread of its own. */
public final class RewriteVerticle extends VerticleBase {
    private static final Duration STOP_TIME = Duration.ofSeconds(5);

    private final ImportContext imports;
    private final Runnable deleteReleased;
    private final Set<Owner> followed = ConcurrentHashMap.newKeySet();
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
        boolean hasFollowed = !followed.contains(store.owner()) && followSuccessors(store);
        followed.add(store.owner());
        RewriteApi.Queue queue = store.ask(RewriteApi.NEXT, new MarkApi.Account(store.owner()));
        if (queue.task().isPresent()) {
            new RewriteTask(imports, store, queue.task().get()).run();
        }
        deleteReleased.run();
        return new IngestApi.FilesRewritten(hasFollowed || queue.task().isPresent(), queue.hasWaiting());
    }

    /** After a restore, the database may name files that were rewritten since. Returns whether that is possible. */
    private boolean followSuccessors(AccountStore store) throws IOException {
        OriginalStore originals = imports.source().stores().originals();
        List<RewriteApi.Result> results = new ArrayList<>();
        for (var gone : new Successors(originals, store.owner()).resolve().entrySet()) {
            long bytes = originals.size(gone.getValue()).orElseThrow(() -> new NoSuchFileException(gone.getValue()));
            var successor = new RewriteApi.Outcome.Intact(originals.location(gone.getValue()), bytes);
            results.add(new RewriteApi.Result(gone.getKey(), 0, successor, List.of()));
        }
        if (!results.isEmpty()) {
            store.ask(RewriteApi.FINISH, new RewriteApi.Results(store.owner(), results));
        }
        return !results.isEmpty();
    }

    @Override
    public Future<?> stop() {
        threads.shutdownNow();
        return vertx.executeBlocking(() -> threads.awaitTermination(STOP_TIME.toSeconds(), TimeUnit.SECONDS), false);
    }
}
