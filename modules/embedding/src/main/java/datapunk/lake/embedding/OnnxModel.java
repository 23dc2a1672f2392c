package datapunk.lake.embedding;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Loads a model on first use, and runs it on one thread for queries and one for documents, so that a query never waits
 * for a document. Callers' threads are not used, because glibc keeps about 25 MB for each thread that has run the model.
 */
final class OnnxModel implements EmbeddingModel {
    private final String name;
    private final String id;
    private final Manifest manifest;
    private final ModelFiles files;
    private final Path dataFolder;

    private final ExecutorService queries = worker("lake-embed-queries");
    private final ExecutorService documents = worker("lake-embed-documents");
    /** Calls share it; closing holds it exclusively. */
    private final ReadWriteLock inUse = new ReentrantReadWriteLock();

    private @Nullable LoadedModel loaded;

    OnnxModel(String name, Manifest manifest, ModelFiles files, Path dataFolder) {
        this.name = name;
        this.id = manifest.id();
        this.manifest = manifest;
        this.files = files;
        this.dataFolder = dataFolder;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public int dimensions() {
        return manifest.dimensions();
    }

    @Override
    public List<String> languages() {
        return manifest.languages();
    }

    @Override
    public boolean isPublished() {
        return manifest.isPublished();
    }

    @Override
    public float[] embedDocument(String text) {
        // What condensing does to the ranking is measured only for the bundled model.
        return embed(List.of(manifest.documentPrefix() + text), files instanceof ModelFiles.Bundled, documents);
    }

    @Override
    public float[] embedUncondensed(String text) {
        return embed(List.of(manifest.documentPrefix() + text), false, documents);
    }

    @Override
    public float[] embedQuery(String text) {
        return embed(
                isPublished() ? PublishedModel.expandQuery(text) : List.of(manifest.queryPrefix() + text),
                false,
                queries);
    }

    private static ExecutorService worker(String threadName) {
        return Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(threadName).daemon().factory());
    }

    private float[] embed(List<String> texts, boolean condense, ExecutorService worker) {
        inUse.readLock().lock();
        try {
            if (worker.isShutdown()) {
                throw new ModelException("The model " + Messages.quote(name) + " is closed.", null);
            }
            return CompletableFuture.supplyAsync(() -> load().embed(texts, condense), worker)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ModelException failure ? failure : e;
        } finally {
            inUse.readLock().unlock();
        }
    }

    /** A failure is not remembered, so the next call tries again. */
    private synchronized LoadedModel load() {
        if (loaded == null) {
            loaded = LoadedModel.load(manifest, files, dataFolder);
        }
        return loaded;
    }

    @Override
    public void close() {
        inUse.writeLock().lock();
        try {
            queries.shutdown();
            documents.shutdown();
            unload();
        } finally {
            inUse.writeLock().unlock();
        }
    }

    private synchronized void unload() {
        LoadedModel model = loaded;
        loaded = null;
        if (model != null) {
            model.close();
            NativeRuntime.trimMemory();
        }
    }
}
