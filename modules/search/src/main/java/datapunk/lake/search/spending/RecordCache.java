package datapunk.lake.search.spending;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.lang.ref.SoftReference;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps what was read from some kinds of an account's records until they or its edits change, or the heap runs short. Thread-safe. */
public final class RecordCache<T> {
    private final Set<ObservationKind> kinds;
    private final Loader<T> loader;
    private SoftReference<T> kept = new SoftReference<>(null);

    /** The fault of records that exceed the memory for results. It spares the next request the attempt to read them. */
    private @Nullable FaultException refusal;

    /** What is kept has all changes up to this. */
    private FeedApi.@Nullable Head seen;

    interface Loader<T> {
        T load(MoneyQueries queries, Owner owner, RequestScope request);
    }

    RecordCache(Set<ObservationKind> kinds, Loader<T> loader) {
        this.kinds = kinds;
        this.loader = loader;
    }

    /** Returns the current records, or fails if they are too many. Blocks. */
    public synchronized T read(MoneyQueries queries, Owner owner, RequestScope request) {
        FeedApi.Head head = queries.readHead(owner, kinds, seen == null ? Long.MAX_VALUE : seen.generation());
        if (seen == null
                || !head.follows(seen)
                || head.backlog() > 0
                || !head.edits().equals(seen.edits())) {
            kept.clear();
            refusal = null;
        }
        seen = head;
        if (refusal != null) {
            throw refusal.fault().exception();
        }
        T records = kept.get();
        if (records == null) {
            try {
                records = loader.load(queries, owner, request);
            } catch (FaultException e) {
                refusal = e.fault().code().equals(MoneyQueries.TOO_MANY.code()) ? e : null;
                throw e;
            }
            kept = new SoftReference<>(records);
        }
        return records;
    }
}
