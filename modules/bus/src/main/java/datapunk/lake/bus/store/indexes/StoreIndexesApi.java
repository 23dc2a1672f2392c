package datapunk.lake.bus.store.indexes;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import java.time.Duration;

/** The calls of {@code store} that check and rebuild its map index and provenance bitmaps. */
public final class StoreIndexesApi {
    /** These calls read all of an account's data, and no user waits for their response. */
    public static final Duration UNHURRIED = Duration.ofDays(7);

    /** Compares the map index with the stored points. */
    public static final Call<ForAccount, Verdict> CHECK_MAP = new Call<>("store.map.check", UNHURRIED);

    /** Recomputes the map index from the stored points. Queries stay complete meanwhile. */
    public static final Call<ForAccount, Done> REBUILD_MAP = new Call<>("store.map.rebuild", UNHURRIED);

    /** Compares the provenance bitmaps with the stored days. */
    public static final Call<ForAccount, Verdict> CHECK_PROVENANCE = new Call<>("store.provenance.check", UNHURRIED);

    private StoreIndexesApi() {}

    /** The account whose index is meant. */
    public record ForAccount(Owner owner) implements BusMessage {}

    /**
     * The result of a check.
     *
     * @param damage sentences without user data; empty if the index is intact
     */
    public record Verdict(String damage) implements BusMessage {
        /** Nothing is wrong. */
        public static final Verdict INTACT = new Verdict("");
    }
}
