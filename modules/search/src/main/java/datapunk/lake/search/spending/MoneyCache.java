package datapunk.lake.search.spending;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.Owner;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/** Keeps an account's {@link MoneyRecords} until they or its edits change, or the heap runs short. Thread-safe. */
public final class MoneyCache {
    private SoftReference<MoneyRecords> kept = new SoftReference<>(null);

    /** The kept records have all changes up to this. */
    private FeedApi.@Nullable Head seen;

    /** Returns the current records. Blocks. */
    public synchronized MoneyRecords read(MoneyQueries queries, Owner owner, RequestScope request) {
        FeedApi.Head head = queries.readHead(owner, seen == null ? Long.MAX_VALUE : seen.generation());
        boolean isUnchanged = seen != null
                && head.follows(seen)
                && head.backlog() == 0
                && head.edits().equals(seen.edits());
        MoneyRecords records = isUnchanged ? kept.get() : null;
        if (records == null) {
            kept.clear();
            records = queries.read(owner, request);
            kept = new SoftReference<>(records);
        }
        seen = head;
        return records;
    }
}
