package datapunk.lake.search.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.util.FixedBitSet;

/** The {@link ItemId} of a result, with its time as the index has it. */
record ResultId(long time, UUID item) {
    /** A document with its record. */
    record Found(int doc, FeedItem record) {}

    /** A document, and how many milliseconds its time is from that of an ID. */
    private record Near(int doc, double distance) {}

    static ResultId parse(String text) {
        return of(ItemId.parse(text)
                .orElseThrow(() -> RecordFilter.invalid("Invalid result ID. Use the exact `id` of a search result.")));
    }

    private static ResultId of(ItemId id) {
        return new ResultId(id.time() == ItemId.NO_TIME ? FeedItem.NO_TIME : id.time(), id.item());
    }

    String text() {
        return toItemId().text();
    }

    ItemId toItemId() {
        return new ItemId(time == FeedItem.NO_TIME ? ItemId.NO_TIME : time, item);
    }

    /** Its record; fault {@code record-unknown} if that is gone or not visible. */
    Found find(Matcher visible) throws IOException {
        Optional<Found> found = findIndexed(visible);
        if (found.isEmpty()) {
            Optional<ItemKey> photo = visible.snapshot().findPhoto(time, item);
            if (photo.isPresent()) {
                found = new ResultId(photo.get().start(), photo.get().id()).findIndexed(visible);
            }
        }
        String advice = visible.snapshot().isCurrent()
                ? "It may have been removed; search again."
                : "It may have been removed, or not be indexed yet; search again when indexing has finished.";
        return found.orElseThrow(() ->
                Fault.missing("record-unknown", "Record not found. " + advice).exception());
    }

    /** Finds the documents of many results with one pass over the index; faults as for {@link #find}. */
    static FixedBitSet findAll(Matcher visible, List<ItemId> ids) throws IOException {
        var docs = new FixedBitSet(visible.snapshot().reader().maxDoc() + 1);
        List<ResultId> asked = ids.stream().map(ResultId::of).toList();
        Map<ResultId, Near> found = asked.isEmpty() ? Map.of() : findNearest(visible, asked);
        for (ResultId id : asked) {
            Near near = found.get(id);
            docs.set(near == null ? id.find(visible).doc() : near.doc());
        }
        return docs;
    }

    private static Map<ResultId, Near> findNearest(Matcher visible, List<ResultId> ids) throws IOException {
        Map<UUID, List<ResultId>> byItem = ids.stream().collect(Collectors.groupingBy(ResultId::item));
        Map<ResultId, Near> found = new HashMap<>();
        visible.forEach(MatchAllDocsQuery.INSTANCE, (doc, columns, _) -> {
            for (ResultId id : byItem.getOrDefault(columns.key().id(), List.of())) {
                if (id.isNear(visible, doc, columns)) {
                    var near = new Near(doc, Math.abs(columns.time(0) - (double) id.time));
                    found.merge(id, near, (one, other) -> one.distance() <= other.distance() ? one : other);
                }
            }
        });
        return found;
    }

    /** The ID may be that of a later occurrence or visit, and a wall-clock time depends on the zone. */
    private boolean isNear(Matcher visible, int doc, Columns columns) throws IOException {
        long stored = columns.time(0);
        return stored == time
                || Kinds.code(columns.kind()).equals("event")
                || (columns.isWallClock() && Math.abs(stored - (double) time) < Fix.DAY)
                || visible.snapshot().derived(doc).isPresent();
    }

    private Optional<Found> findIndexed(Matcher visible) throws IOException {
        List<Integer> docs = new ArrayList<>();
        visible.forEach(MatchAllDocsQuery.INSTANCE, (doc, columns, _) -> {
            if (isNear(visible, doc, columns) && columns.key().id().equals(item)) {
                docs.add(doc);
            }
        });
        List<Found> found = new ArrayList<>();
        visible.snapshot().load(docs, true, (doc, record) -> found.add(new Found(doc, record)));
        return found.stream().findFirst();
    }
}
