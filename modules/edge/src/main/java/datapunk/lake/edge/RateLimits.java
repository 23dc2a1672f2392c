package datapunk.lake.edge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import io.github.bucket4j.TimeMeter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.Inet6Address;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Limits what senders may ask. It decides in memory and never blocks. Thread-safe. */
public final class RateLimits {
    static final String WRONG = "wrong";
    static final String SHARE = "share";

    private static final Set<String> WRONG_KEYS = Set.of(DeviceApi.KEY_UNKNOWN, DeviceApi.KEY_EXPIRED, "token-unknown");
    /** How fast new keys are looked up for an address that has sent too many wrong ones. */
    private static final Rate SLOWLY = new Rate(20, Duration.ofSeconds(1));

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    /** Whoever has one IPv6 address has all that begin with the same eight bytes. */
    private static final int NETWORK_BYTES = 8;

    private final Vertx vertx;
    private final Optional<Buckets> keys;
    private final Optional<Buckets> addresses;
    private final Optional<Buckets> wrong;
    private final Optional<Buckets> visitors;
    private final Buckets line;
    private final Buckets lookups;
    private final PasswordLimits passwords;
    private final Cache<String, Boolean> proven = Caffeine.newBuilder()
            .maximumSize(Buckets.MAX_SENDERS)
            .executor(Runnable::run)
            .build();

    RateLimits(Vertx vertx, EdgeConfig.Limits limits, TimeMeter time) {
        this.vertx = vertx;
        this.keys = limits.key().map(rate -> new Buckets("key", rate, time));
        this.addresses = limits.address().map(rate -> new Buckets("address", rate, time));
        this.wrong = limits.wrong().map(rate -> new Buckets(WRONG, rate, time));
        this.visitors = limits.share().map(rate -> new Buckets(SHARE, rate, time));
        this.line = new Buckets("line", SLOWLY, time);
        this.lookups = new Buckets("lookups", SLOWLY, time);
        this.passwords = new PasswordLimits(limits, time);
    }

    /** The limits on wrong passwords. */
    public PasswordLimits passwords() {
        return passwords;
    }

    /**
     * Starts a search on other servers when it is the address's turn, so that wrong keys cannot flood them.
     *
     * @return what the search gives, or the fault {@code lookups-busy}, after which apps try again
     */
    public <T> Future<T> pace(String address, Supplier<Future<T>> search) {
        long wait = wrong.isEmpty() ? 0 : lookups.of(network(address)).reserve(PATIENCE);
        if (wait < 0) {
            return Future.failedFuture(new Fault(
                            Fault.Category.CAPACITY,
                            "lookups-busy",
                            "Too many unknown tokens or keys from this address. Try again.")
                    .exception());
        }
        return wait == 0
                ? search.get()
                : vertx.timer(wait, TimeUnit.NANOSECONDS).compose(_ -> search.get());
    }

    /**
     * Looks a key up, and counts it if it is wrong. After too many wrong ones from an address, only keys that have
     * worked are looked up at once; others wait in line. So guessing is slow, and a new phone still gets in.
     *
     * @param address IP address of the sender
     * @return what the search gives, or a {@link LimitException}
     */
    public <T> Future<T> identify(String address, String key, Supplier<Future<T>> search) {
        if (wrong.isEmpty()) {
            return search.get();
        }
        Buckets guesses = wrong.get();
        String network = network(address);
        // A key that a person chose might be guessed, so it skips the line only where it has worked.
        String proof = DeviceKeys.hash(key.startsWith("lk_") ? key : network + " " + key);
        boolean known = proven.getIfPresent(proof) != null;
        long wait = known || !guesses.isSpent(network) ? 0 : line.of(network).reserve(PATIENCE);
        if (wait < 0) {
            Allowance allowance = guesses.of(network).take();
            if (!allowance.granted()) {
                return Future.failedFuture(new LimitException(allowance));
            }
        }
        Future<T> found = wait <= 0
                ? search.get()
                : vertx.timer(wait, TimeUnit.NANOSECONDS).compose(_ -> search.get());
        return found.transform(result -> {
            if (result.succeeded() && !known) {
                proven.put(proof, true);
            }
            if (result.cause() instanceof FaultException e
                    && WRONG_KEYS.contains(e.fault().code())) {
                proven.invalidate(proof);
                Allowance allowance = guesses.of(network).take();
                return Future.failedFuture(allowance.granted() ? e : new LimitException(allowance));
            }
            return found;
        });
    }

    /**
     * Counts a request with a valid key. What is refused for its key costs the other devices at its address nothing.
     *
     * @return what the limit says that refuses it, or else the one with less left; empty if both are off
     */
    public Optional<Allowance> take(String address, Device device) {
        Optional<Allowance> ofKey = keys.map(
                all -> all.of(device.owner().shard() + "/" + device.id()).take());
        if (addresses.isEmpty() || (ofKey.isPresent() && !ofKey.get().granted())) {
            return ofKey;
        }
        Allowance ofAddress = addresses.get().of(network(address)).take();
        return Optional.of(
                ofKey.filter(own -> own.remaining() < ofAddress.remaining()).orElse(ofAddress));
    }

    /** Counts the request of a visitor, whether or not its share link exists. Empty if the limit is off. */
    public Optional<Allowance> takeVisit(String address) {
        return visitors.map(all -> all.of(network(address)).take());
    }

    List<Buckets> buckets() {
        return Stream.concat(
                        Stream.of(keys, addresses, wrong, visitors).flatMap(Optional::stream),
                        passwords.buckets().stream())
                .toList();
    }

    static String network(String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        return Proxies.literal(address)
                .map(found -> found instanceof Inet6Address
                        ? HexFormat.of().formatHex(found.getAddress(), 0, NETWORK_BYTES)
                        : found.getHostAddress())
                .orElse(address);
    }
}
