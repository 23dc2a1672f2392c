package datapunk.lake.search.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.apache.lucene.search.MatchAllDocsQuery;

/** The ID of a result: its time and the ID of its item, encoded like the ID of an entry. */
record ResultId(long time, UUID item) {
    private static final long NO_TIME = Long.MAX_VALUE;

    /** A document with its record. */
    record Found(int doc, FeedItem record) {}

    static ResultId parse(String text) {
        if (!text.matches("[A-Za-z0-9_-]{32}")) {
            throw RecordFilter.invalid("Invalid result ID. Use the exact `id` of a search result.");
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
        long time = bytes.getLong();
        return new ResultId(time == NO_TIME ? FeedItem.NO_TIME : time, new UUID(bytes.getLong(), bytes.getLong()));
    }

    String text() {
        ByteBuffer bytes = ByteBuffer.allocate(24)
                .putLong(time == FeedItem.NO_TIME ? NO_TIME : time)
                .putLong(item.getMostSignificantBits())
                .putLong(item.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** Its record; fault {@code record-unknown} if that is gone or not visible. */
    Found find(Matcher visible) throws IOException {
        List<Integer> docs = new ArrayList<>();
        visible.forEach(MatchAllDocsQuery.INSTANCE, (doc, columns, _) -> {
            long stored = columns.time(0);
            // The ID may be that of a later occurrence or visit, and a wall-clock time depends on the zone.
            boolean isNear = stored == time
                    || Kinds.CODES.get(columns.kind()).equals("event")
                    || (columns.isWallClock() && Math.abs(stored - (double) time) < Fix.DAY)
                    || visible.snapshot().derived(doc).isPresent();
            if (isNear && columns.key().id().equals(item)) {
                docs.add(doc);
            }
        });
        List<Found> found = new ArrayList<>();
        visible.snapshot().load(docs, true, (doc, record) -> found.add(new Found(doc, record)));
        return found.stream()
                .findFirst()
                .orElseThrow(() -> Fault.missing(
                                "record-unknown", "Record not found. It may have been removed; search again.")
                        .exception());
    }
}
