package datapunk.lake.search.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.lucene.search.MatchAllDocsQuery;

/** The {@link ItemId} of a result, with its time as the index has it. */
record ResultId(long time, UUID item) {
    /** A document with its record. */
    record Found(int doc, FeedItem record) {}

    static ResultId parse(String text) {
        ItemId id = ItemId.parse(text)
                .orElseThrow(() -> RecordFilter.invalid("Invalid result ID. Use the exact `id` of a search result."));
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
        return found.orElseThrow(
                () -> Fault.missing("record-unknown", "Record not found. It may have been removed; search again.")
                        .exception());
    }

    private Optional<Found> findIndexed(Matcher visible) throws IOException {
        List<Integer> docs = new ArrayList<>();
        visible.forEach(MatchAllDocsQuery.INSTANCE, (doc, columns, _) -> {
            long stored = columns.time(0);
            // The ID may be that of a later occurrence or visit, and a wall-clock time depends on the zone.
            boolean isNear = stored == time
                    || Kinds.code(columns.kind()).equals("event")
                    || (columns.isWallClock() && Math.abs(stored - (double) time) < Fix.DAY)
                    || visible.snapshot().derived(doc).isPresent();
            if (isNear && columns.key().id().equals(item)) {
                docs.add(doc);
            }
        });
        List<Found> found = new ArrayList<>();
        visible.snapshot().load(docs, true, (doc, record) -> found.add(new Found(doc, record)));
        return found.stream().findFirst();
    }
}
