package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.lucene.index.IndexWriter;

/** Adds items to an index, with the help of a second thread if a core is free. Used by one thread. */
final class DocumentWriter implements AutoCloseable {
    private static final int CHUNK = 250;

    /** The helper's work while the first thread flushes a segment or waits for a page. */
    private static final int QUEUED_CHUNKS = 24;

    private static final int QUEUED_CHARS = 4 << 20;

    private final IndexWriter writer;
    private final DiskReserve disk;
    private final boolean mayUseHelper;
    private final Documents own = new Documents();
    private final Documents helpers = new Documents();
    private final ExecutorService helper = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("search-index-2").daemon().factory());
    private final Deque<Chunk> queued = new ArrayDeque<>();

    private record Chunk(CompletableFuture<Void> done, long chars) {}

    DocumentWriter(IndexWriter writer, DiskReserve disk, boolean mayUseHelper) {
        this.writer = writer;
        this.disk = disk;
        this.mayUseHelper = mayUseHelper && Runtime.getRuntime().availableProcessors() > 1;
    }

    /** Adds items now, or at the latest when it is closed. */
    void add(List<FeedItem> items) throws IOException {
        if (!items.isEmpty() && !disk.hasRoom()) {
            throw new IOException("No space left above the reserve in " + disk.folder());
        }
        for (int from = 0; from < items.size(); from += CHUNK) {
            List<FeedItem> chunk = List.copyOf(items.subList(from, Math.min(items.size(), from + CHUNK)));
            while (!queued.isEmpty() && queued.getFirst().done().isDone()) {
                queued.removeFirst().done().join();
            }
            if (mayUseHelper
                    && queued.size() < QUEUED_CHUNKS
                    && queued.stream().mapToLong(Chunk::chars).sum() < QUEUED_CHARS) {
                queued.add(new Chunk(
                        CompletableFuture.runAsync(() -> add(chunk, helpers), helper),
                        chunk.stream().mapToLong(FeedItem::countChars).sum()));
            } else {
                add(chunk, own);
            }
        }
    }

    private void add(List<FeedItem> items, Documents documents) {
        try {
            for (FeedItem item : items) {
                if (Documents.isSearchable(item)) {
                    for (Editions.Edition edition : Editions.list(item)) {
                        writer.addDocument(documents.of(item, item, edition));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the helper, and throws if it has failed. */
    @Override
    public void close() {
        helper.close();
        queued.forEach(chunk -> chunk.done().join());
    }
}
