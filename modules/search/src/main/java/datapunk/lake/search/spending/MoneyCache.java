package datapunk.lake.search.spending;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.Owner;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/** Keeps an account's {@link MoneyRecords} until they or its edits change, or the heap runs short. Thread-safe. */
public final class MoneyCache {
    private SoftReference<MoneyRecords> kept = new SoftReference<>(null);

    /** It spares the next request the attempt to read them. */
    private boolean isTooLarge;

    /** What is kept has all changes up to this. */
    private FeedApi.@Nullable Head seen;

    /** Returns the current records; fault {@link MoneyQueries#TOO_MANY}. Blocks. */
    public synchronized MoneyRecords read(MoneyQueries queries, Owner owner, RequestScope request) {
        FeedApi.Head head = queries.readHead(owner, seen == null ? Long.MAX_VALUE : seen.generation());
        if (seen == null
                || !head.follows(seen)
                || head.backlog() > 0
                || !head.edits().equals(seen.edits())) {
            kept.clear();
            isTooLarge = false;
        }
        seen = head;
        if (isTooLarge) {
            throw MoneyQueries.TOO_MANY.exception();
        }
        MoneyRecords records = kept.get();
        if (records == null) {
            try {
                records = queries.read(owner, request);
            } catch (FaultException e) {
                isTooLarge = e.fault().equals(MoneyQueries.TOO_MANY);
                throw e;
            }
            kept = new SoftReference<>(records);
        }
        return records;
    }
}
