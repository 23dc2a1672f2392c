package datapunk.lake.edge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import datapunk.lake.bus.store.live.DeviceKeys;
import io.github.bucket4j.TimeMeter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Limits wrong passwords by address and by account name, whether or not an account has that name. Thread-safe. */
public final class PasswordLimits {
    static final String ADDRESS = "password.address";
    static final String NAME = "password.name";

    private final Optional<Buckets> addresses;
    private final Optional<Buckets> names;
    /** Names with the networks from which they have signed in. Each pair has its own bucket, which no stranger can empty. */
    private final Cache<String, Boolean> proven = Caffeine.newBuilder()
            .maximumSize(Buckets.MAX_SENDERS)
            .executor(Runnable::run)
            .build();

    /** What a check has found out about a password. */
    public enum Outcome {
        RIGHT,
        WRONG,
        /** It could not be checked. */
        UNKNOWN
    }

    PasswordLimits(EdgeConfig.Limits limits, TimeMeter time) {
        this.addresses = limits.passwordAddress().map(rate -> new Buckets(ADDRESS, rate, time));
        this.names = limits.passwordName().map(rate -> new Buckets(NAME, rate, time));
    }

    /**
     * Admits an attempt. It counts as wrong until it ends, so that simultaneous attempts cannot exceed a limit.
     *
     * @param name the same for all spellings of a name; only its hash is kept, because it may be a misplaced password
     * @return what must be called once, when the attempt has ended
     * @throws LimitException if there were too many wrong passwords
     */
    public Consumer<Outcome> admit(String address, String name) {
        String network = RateLimits.network(address);
        String pair = DeviceKeys.hash(network + "\n" + name);
        String counter = proven.getIfPresent(pair) == null ? DeviceKeys.hash("\n" + name) : pair;
        Optional<Buckets.Sender> byAddress = addresses.map(all -> all.of(network));
        byAddress.ifPresent(Buckets.Sender::hold);
        Optional<Buckets.Sender> byName = names.map(all -> all.of(counter));
        try {
            byName.ifPresent(Buckets.Sender::hold);
        } catch (LimitException e) {
            byAddress.ifPresent(sender -> sender.release(false));
            throw e;
        }
        return outcome -> {
            Stream.concat(byAddress.stream(), byName.stream())
                    .forEach(sender -> sender.release(outcome == Outcome.WRONG));
            if (outcome == Outcome.RIGHT) {
                proven.put(pair, true);
            }
        };
    }

    List<Buckets> buckets() {
        return Stream.concat(addresses.stream(), names.stream()).toList();
    }
}
