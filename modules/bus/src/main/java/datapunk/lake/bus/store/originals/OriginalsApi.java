package datapunk.lake.bus.store.originals;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Calls of {@code store} about uploaded originals, which have the keys {@code ACCOUNT/SHA-256}. The database decides
 * between a process that stores an original and one that deletes it.
 */
public final class OriginalsApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long a process may take to delete what {@link #LIST_RELEASED} gave it. Its lock lasts twice as long. */
    public static final Duration DELETION_TIME = Duration.ofSeconds(30);

    /**
     * Protects originals from deletion until their import starts, for at most an hour. Those that no import has a week
     * later are released. Fault {@code upload-busy} while one of them is being deleted.
     */
    public static final Call<Originals, Done> HOLD = new Call<>("store.originals.hold", TIMEOUT);

    /** Ends that protection without an import. */
    public static final Call<Originals, Done> END_HOLD = new Call<>("store.originals.unhold", TIMEOUT);

    /** Originals within reach of this process that an import has released. They are locked for deletion. */
    public static final Call<ListReleased, ReleasedOriginals> LIST_RELEASED =
            new Call<>("store.originals.released", TIMEOUT);

    /** Removes released originals from their import and unlocks them. */
    public static final Call<ForgetOriginals, Done> FORGET = new Call<>("store.originals.forget", TIMEOUT);

    /** Originals of earlier versions, and those recorded as being in another kind of store than this process uses. */
    public static final Call<ListUnsettled, Originals> LIST_UNSETTLED =
            new Call<>("store.originals.unsettled", TIMEOUT);

    /** Records that these originals are in the store of this process. */
    public static final Call<SettleOriginals, Done> SETTLE =
            new Call<>("store.originals.settle", Duration.ofMinutes(5));

    private OriginalsApi() {}

    /** The key in the path or URL of an original. It stays the same when the original moves. */
    public static String key(String location) {
        return location.substring(location.lastIndexOf('/', location.lastIndexOf('/') - 1) + 1);
    }

    /** Originals by key. */
    public record Originals(Set<String> keys) implements BusMessage {
        public Originals {
            keys = Set.copyOf(keys);
        }
    }

    /** Asks for released originals. */
    public record ListReleased() implements BusMessage {}

    /** Released originals. */
    public record ReleasedOriginals(List<ReleasedOriginal> originals) implements BusMessage {
        public ReleasedOriginals {
            originals = List.copyOf(originals);
        }
    }

    /**
     * An original that an import no longer needs.
     *
     * @param importId empty if it was stored and its import never started
     * @param needed whether another import needs it, so that it must not be deleted
     */
    public record ReleasedOriginal(Owner owner, Optional<UUID> importId, String key, boolean needed) {}

    /** Asks to forget these originals of an import. */
    public record ForgetOriginals(Owner owner, Optional<UUID> importId, List<String> keys) implements BusMessage {
        public ForgetOriginals {
            keys = List.copyOf(keys);
        }
    }

    /** Asks for originals whose records are out of date. */
    public record ListUnsettled() implements BusMessage {}

    /**
     * The originals that were found.
     *
     * @param sizes bytes by key
     */
    public record SettleOriginals(Map<String, Long> sizes) implements BusMessage {
        public SettleOriginals {
            sizes = Map.copyOf(sizes);
        }
    }
}
