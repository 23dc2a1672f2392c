package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.SearchIndexesApi;
import datapunk.lake.bus.search.SearchIndexesApi.Description;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.ForAccount;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.model.Owner;
import datapunk.lake.search.index.IndexFiles;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Answers the calls of {@link SearchIndexesApi}. Its threads are never interrupted, which would close Lucene's files. */
final class MaintenanceVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(MaintenanceVerticle.class.getName());
    private static final long WHILE_LOCKED_MILLIS = 100;

    private final Bus bus;
    private final Accounts accounts;
    private final IndexVerticle updates;
    private final EmbeddingVerticle embeddings;
    private final ExecutorService executor = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("search-maintenance").daemon().factory());

    private interface Work<T> {
        T run(Owner owner) throws IOException;
    }

    MaintenanceVerticle(Bus bus, Accounts accounts, IndexVerticle updates, EmbeddingVerticle embeddings) {
        this.bus = bus;
        this.accounts = accounts;
        this.updates = updates;
        this.embeddings = embeddings;
    }

    @Override
    public Future<?> start() {
        bus.answer(SearchIndexesApi.DESCRIBE, account -> submit(account, this::describe));
        bus.answer(
                SearchIndexesApi.CHECK_TEXT,
                account -> submit(account, owner -> new Verdict(files(owner).verify())));
        bus.answer(SearchIndexesApi.REBUILD_TEXT, account -> submit(account, this::rebuildText));
        bus.answer(SearchIndexesApi.CHECK_VECTORS, account -> submit(account, this::checkVectors));
        bus.answer(SearchIndexesApi.REBUILD_VECTORS, account -> submit(account, this::rebuildVectors));
        bus.answer(
                SearchIndexesApi.PURGE,
                account -> embeddings
                        .cancel(account.owner())
                        .compose(_ -> updates.delete(account.owner()))
                        .map(PurgeApi.Remains::new));
        return Future.succeededFuture();
    }

    private <T> Future<T> submit(ForAccount account, Work<T> work) {
        return JobQueue.submit(executor, () -> work.run(account.owner()));
    }

    private IndexFiles files(Owner owner) {
        return new IndexFiles(accounts.of(owner).index());
    }

    private Description describe(Owner owner) throws IOException {
        IndexFiles files = files(owner);
        return new Description(
                StatusReader.read(accounts, owner, ""),
                files.bytes(),
                files.index().searches(),
                files.deleted());
    }

    private Done rebuildText(Owner owner) throws IOException {
        IndexFiles files = files(owner);
        try {
            files.buildReplacement(executor::isShutdown);
            while (!updates.betweenUpdates(files::replace).await()) {
                vertx.timer(WHILE_LOCKED_MILLIS).await();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "event=search-rebuild-failed", e);
            throw Fault.outside("search-rebuild-failed", IndexVerticle.describe(e))
                    .exception();
        } finally {
            files.deleteReplacement();
        }
        updates.request(owner);
        return Done.DONE;
    }

    private Verdict checkVectors(Owner owner) throws IOException {
        long unusable = accounts.getModel()
                .use(owner, (vectors, embedder) -> vectors.rows().unusable(embedder.dimensions()));
        return unusable == 0
                ? Verdict.INTACT
                : new Verdict(String.format(Locale.ROOT, "Embeddings that cannot be used: %,d.", unusable));
    }

    private Done rebuildVectors(Owner owner) throws IOException {
        return accounts.getModel().use(owner, (vectors, embedder) -> {
            vectors.rows().repair(embedder.dimensions());
            embeddings.request(owner);
            return Done.DONE;
        });
    }

    @Override
    public Future<?> stop() {
        executor.shutdown();
        return vertx.executeBlocking(() -> executor.awaitTermination(5, TimeUnit.SECONDS), false);
    }
}
