package datapunk.lake.search.index;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedApi.ChangedDay;
import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import datapunk.lake.bus.store.feed.FeedItem;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.Bits;

/**
 * Applies changed days to an index by comparing their items with its documents. Only the differences are written, so
 * repeating an update after a crash has no effect. Each day occurs once, so the reader from before stays valid.
 */
final class IndexUpdate {
    /** An update ends with the first batch after this time, so that its results appear and other accounts get a turn. */
    private static final Duration SLICE = Duration.ofSeconds(30);

    private static final int BATCH_ITEMS = 50_000;

    /** An empty index finds nothing, so its first update is short, and has batches that fit into it. */
    private static final Duration FIRST_SLICE = Duration.ofSeconds(2);

    private static final int FIRST_BATCH_ITEMS = 2_000;

    private final Feed feed;
    private final IndexReader before;
    private final IndexWriter writer;
    private final BooleanSupplier isStopped;
    private final Head head;
    private final DocumentWriter documents;

    IndexUpdate(Feed feed, Head head, IndexReader before, IndexWriter writer, BooleanSupplier isStopped) {
        this.feed = feed;
        this.head = head;
        this.documents = new DocumentWriter(
                writer, new DiskReserve(((FSDirectory) writer.getDirectory()).getDirectory()), !head.importing());
        this.before = before;
        this.writer = writer;
        this.isStopped = isStopped;
    }

    /** Applies changes up to the head, and returns how far it got. */
    Watermark run(Watermark start) throws IOException {
        try (documents) {
            return follow(start);
        }
    }

    private Watermark follow(Watermark start) throws IOException {
        long generation = head.generation();
        boolean isFirst = before.maxDoc() == 0;
        long deadline = System.nanoTime() + (isFirst ? FIRST_SLICE : SLICE).toNanos();
        Watermark done = start;
        while (System.nanoTime() - deadline < 0) {
            List<ChangedDay> batch = batch(feed.changes(done, generation), isFirst ? FIRST_BATCH_ITEMS : BATCH_ITEMS);
            if (batch.isEmpty()) {
                return Watermark.after(generation);
            }
            if (!apply(batch)) {
                break;
            }
            done = batch.getLast().position();
        }
        return done;
    }

    private static List<ChangedDay> batch(List<ChangedDay> days, int limit) {
        int size = 0;
        for (long items = 0; size < days.size() && items < limit; size++) {
            items += days.get(size).items();
        }
        return days.subList(0, size);
    }

    private boolean apply(List<ChangedDay> batch) throws IOException {
        Map<Integer, Map<Integer, Day>> streams = new TreeMap<>();
        for (ChangedDay changed : batch) {
            int stream = (int) changed.position().stream();
            int day = changed.position().day();
            Term term = Documents.day(stream, day);
            if (changed.items() == 0) {
                writer.deleteDocuments(term);
            } else if (day != Change.TIMELESS) {
                streams.computeIfAbsent(stream, _ -> new TreeMap<>()).put(day, new Day(term));
            } else {
                // All contacts or documents of a source share this day, so only the texts of new ones are read.
                var timeless = new Day(term);
                if (!apply(stream, Map.of(day, timeless), timeless.indexed.length == 0)) {
                    return false;
                }
            }
        }
        for (var stream : streams.entrySet()) {
            if (!apply(stream.getKey(), stream.getValue(), true)) {
                return false;
            }
        }
        return true;
    }

    private boolean apply(int stream, Map<Integer, Day> days, boolean withTexts) throws IOException {
        List<Integer> numbers = List.copyOf(days.keySet());
        List<FeedItem> page =
                feed.page(stream, numbers, Optional.empty(), withTexts).await().items();
        while (!page.isEmpty()) {
            if (isStopped.getAsBoolean()) {
                return false;
            }
            Future<FeedApi.Items> next =
                    feed.page(stream, numbers, Optional.of(page.getLast().key()), withTexts);
            List<FeedItem> fresh = notIndexed(page, days);
            if (withTexts) {
                documents.add(fresh);
            } else {
                // An item may have changed back to its indexed version since its key was read.
                List<ItemKey> keys = fresh.stream().map(FeedItem::key).toList();
                feed.items(keys, false, item -> documents.add(notIndexed(List.of(item), days)));
            }
            page = next.await().items();
        }
        for (Day day : days.values()) {
            day.deleteOthers();
        }
        return true;
    }

    private static List<FeedItem> notIndexed(List<FeedItem> items, Map<Integer, Day> days) {
        List<FeedItem> fresh = new ArrayList<>();
        for (FeedItem item : items) {
            Day day = days.get(item.key().day());
            if (day != null && !day.keep(item)) {
                fresh.add(item);
            }
        }
        return fresh;
    }

    /** The indexed versions of one day, and which of them still exist. */
    private final class Day {
        private final Term term;
        private final long[] indexed;
        private final BitSet kept = new BitSet(0);

        Day(Term term) throws IOException {
            this.term = term;
            LongStream.Builder versions = LongStream.builder();
            for (LeafReaderContext leaf : before.leaves()) {
                PostingsEnum docs = leaf.reader().postings(term, PostingsEnum.NONE);
                if (docs != null) {
                    var columns = new Columns(leaf.reader());
                    Bits live = leaf.reader().getLiveDocs();
                    for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
                        if (live == null || live.get(doc)) {
                            versions.add(columns.at(doc).readWholeVersion());
                        }
                    }
                }
            }
            indexed = versions.build().sorted().distinct().toArray();
        }

        /** Whether this version is indexed; if so, it stays. */
        boolean keep(FeedItem item) {
            int at = Arrays.binarySearch(indexed, item.version());
            if (at >= 0) {
                kept.set(at);
            }
            return at >= 0;
        }

        void deleteOthers() throws IOException {
            long[] gone = IntStream.range(0, indexed.length)
                    .filter(at -> !kept.get(at))
                    .mapToLong(at -> indexed[at])
                    .flatMap(version -> LongStream.rangeClosed(0, Editions.ALL).map(omitted -> version ^ omitted))
                    .toArray();
            if (gone.length > 0) {
                writer.deleteDocuments(new BooleanQuery.Builder()
                        .add(new TermQuery(term), Occur.FILTER)
                        .add(NumericDocValuesField.newSlowSetQuery(Columns.VERSION, gone), Occur.FILTER)
                        .build());
            }
        }
    }
}
