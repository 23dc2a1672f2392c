package datapunk.lake.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

class KindDaysTest {
    private static final int DAYS = 2_000;
    private final List<FeedItem> items = new ArrayList<>();
    private int visited;

    private void add(ObservationKind kind, int stream, int day, long time) {
        items.add(new FeedItem(
                new FeedApi.ItemKey(stream, day, time, new UUID(0, items.size())),
                items.size(),
                kind,
                "test",
                false,
                Texts.of("", ""),
                List.of(),
                "",
                new FeedItem.Tags(List.of(), false, false, Map.of()),
                FeedItem.NO_CELL,
                FeedItem.NO_CELL,
                false));
    }

    @Test
    void findsTheLatestTimeInAFewDocuments() throws IOException {
        var random = new Random(1);
        for (int day = -3; day < DAYS; day++) {
            add(ObservationKind.CALL, random.nextBoolean() ? 7 : -2, day, (day * Fix.DAY) + random.nextLong(Fix.DAY));
            add(ObservationKind.NOTE, List.of(6, -1, Integer.MAX_VALUE).get(random.nextInt(3)), day, day * Fix.DAY);
        }
        add(ObservationKind.CALL, 7, Integer.MIN_VALUE, (DAYS + 5) * Fix.DAY);
        Collections.shuffle(items, random);
        try (var directory = new ByteBuffersDirectory();
                var writer = new IndexWriter(directory, new IndexWriterConfig().setMaxBufferedDocs(1_500))) {
            var documents = new Documents();
            for (FeedItem item : items) {
                writer.addDocument(documents.of(item, item, Editions.list(item).getFirst()));
            }
            try (var reader = DirectoryReader.open(writer)) {
                for (long day = 0; day < DAYS + 100; day += 50) {
                    long now = (day * Fix.DAY) + random.nextLong(Fix.DAY);
                    visited = 0;
                    compare(reader, now, now);
                    assertTrue(visited < 10, visited + " documents");
                    compare(reader, now, now / 2);
                }
            }
        }
    }

    private void compare(IndexReader reader, long now, long lastVisible) throws IOException {
        long expected = items.stream()
                .filter(item -> item.kind() == ObservationKind.CALL)
                .mapToLong(item -> item.key().start())
                .filter(time -> time <= lastVisible)
                .reduce(0, Math::max);
        assertEquals(expected, new KindDays(reader, "call", now).findLatest(query -> {
                    long latest = 0;
                    for (var hit : new IndexSearcher(reader).search(query, items.size()).scoreDocs) {
                        long time = items.get(hit.doc).key().start();
                        latest = Math.max(latest, time <= lastVisible ? time : 0);
                        visited++;
                    }
                    return latest;
                }));
    }
}
