package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.lucene.index.IndexWriter;

/** Adds items to an index, on two threads if a second core is free. Used by one thread. */
final class DocumentWriter {
    private static final int MIN_FOR_TWO_THREADS = 100;

    private final IndexWriter writer;
    private final boolean mayUseTwoThreads;
    private final Documents first = new Documents();
    private final Documents second = new Documents();

    DocumentWriter(IndexWriter writer, boolean mayUseTwoThreads) {
        this.writer = writer;
        this.mayUseTwoThreads = mayUseTwoThreads && Runtime.getRuntime().availableProcessors() > 1;
    }

    void add(List<FeedItem> items) {
        var next = new AtomicInteger();
        CompletableFuture<Void> helper = mayUseTwoThreads && items.size() >= MIN_FOR_TWO_THREADS
                ? CompletableFuture.runAsync(
                        () -> add(items, next, second),
                        Thread.ofPlatform().name("search-index-2").daemon()::start)
                : CompletableFuture.completedFuture(null);
        try {
            add(items, next, first);
        } finally {
            helper.join();
        }
    }

    private void add(List<FeedItem> items, AtomicInteger next, Documents documents) {
        try {
            for (int at = next.getAndIncrement(); at < items.size(); at = next.getAndIncrement()) {
                if (Documents.isSearchable(items.get(at))) {
                    writer.addDocument(documents.of(items.get(at)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
