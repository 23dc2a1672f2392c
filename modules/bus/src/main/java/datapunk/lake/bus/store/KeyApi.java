package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code store} about read-only API keys. Only the SHA-256 of a key travels on the bus, in hex. */
public final class KeyApi {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Stores a new key; fault {@code name-taken}. */
    public static final Call<CreateKey, ApiKey> CREATE = new Call<>("store.key.create", DEADLINE);

    /** Lists an account's keys, oldest first. */
    public static final Call<ListKeys, ApiKeys> LIST = new Call<>("store.keys.list", DEADLINE);

    /** Finds a key and records its use; faults {@code api-key-unknown} and {@code api-key-expired}. */
    public static final Call<UseKey, ApiKey> USE = new Call<>("store.key.use", DEADLINE);

    /** Deletes a key and returns it; fault {@code api-key-not-found}. */
    public static final Call<RevokeKey, ApiKey> REVOKE = new Call<>("store.key.revoke", DEADLINE);

    private KeyApi() {}

    /**
     * A key, without its secret.
     *
     * @param kinds the data that it may read
     * @param lastUsed accurate to a minute
     * @param expires empty if it never does
     */
    public record ApiKey(
            StoreApi.Account account,
            UUID id,
            String name,
            List<KindGroup> kinds,
            Instant created,
            Optional<Instant> lastUsed,
            Optional<Instant> expires)
            implements BusMessage {
        public ApiKey {
            kinds = List.copyOf(kinds);
        }
    }

    /** An account's keys. */
    public record ApiKeys(List<ApiKey> keys) implements BusMessage {
        public ApiKeys {
            keys = List.copyOf(keys);
        }
    }

    /** Requests a new key. */
    public record CreateKey(Owner owner, String name, List<KindGroup> kinds, String hash, Optional<Instant> expires)
            implements BusMessage {
        public CreateKey {
            kinds = List.copyOf(kinds);
        }
    }

    /** Requests an account's keys. */
    public record ListKeys(Owner owner) implements BusMessage {}

    /** Requests the key with this hash. */
    public record UseKey(String hash) implements BusMessage {}

    /** Requests that a key be deleted. */
    public record RevokeKey(Owner owner, UUID id) implements BusMessage {}
}
