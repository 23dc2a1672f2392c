package datapunk.lake.bus.search;

import static datapunk.lake.bus.store.indexes.StoreIndexesApi.UNHURRIED;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.ForAccount;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import java.time.Duration;

/** The calls of {@code search} that describe, check and rebuild its indexes. The text index is this data folder's. */
public final class SearchIndexesApi {
    /** Returns the size, use and backlog of both indexes. */
    public static final Call<ForAccount, Description> DESCRIBE =
            new Call<>("search.indexes.describe", Duration.ofSeconds(10));

    /** Verifies the checksums of the text index's files. */
    public static final Call<ForAccount, Verdict> CHECK_TEXT = new Call<>("search.text.check", UNHURRIED);

    /** Builds a new text index next to the current one, and then replaces it. */
    public static final Call<ForAccount, Done> REBUILD_TEXT = new Call<>("search.text.rebuild", UNHURRIED);

    /** Looks for embeddings that cannot be used. */
    public static final Call<ForAccount, Verdict> CHECK_VECTORS = new Call<>("search.vectors.check", UNHURRIED);

    /** Deletes unusable embeddings, which are then computed again, and makes all processes reload the others. */
    public static final Call<ForAccount, Done> REBUILD_VECTORS = new Call<>("search.vectors.rebuild", UNHURRIED);

    /** Closes the index of a deleted account, and removes it from this process's data folder. */
    public static final Call<PurgeApi.ForAccount, PurgeApi.Remains> PURGE =
            new Call<>("search.account.purge", UNHURRIED);

    private SearchIndexesApi() {}

    /**
     * An account's search indexes.
     *
     * @param textBytes the size of the text index's files
     * @param searches since this process started
     * @param deleted documents that are deleted but still in the files
     */
    public record Description(SearchStatus status, long textBytes, long searches, long deleted) implements BusMessage {}
}
