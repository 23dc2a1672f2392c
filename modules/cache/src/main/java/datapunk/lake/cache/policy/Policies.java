package datapunk.lake.cache.policy;

import java.util.List;
import java.util.function.LongSupplier;

/** All policies by name. A new one is a class of its own, a line here and a test that extends the policies' contract. */
public final class Policies {
    /** Sampling policies draw the same keys in every run, so that a replay can be repeated. */
    private static final long SEED = 1;

    private static final List<NamedPolicy> ALL = List.of(
            new NamedPolicy("lru", (bound, millis) -> new Lru<>(bound)),
            new NamedPolicy("fifo", (bound, millis) -> new Fifo<>(bound)),
            new NamedPolicy("lfu", (bound, millis) -> new Lfu<>(bound)),
            new NamedPolicy("decayed-lfu", (bound, millis) -> new DecayedLfu<>(bound, millis, SEED)),
            new NamedPolicy("random", (bound, millis) -> new RandomReplacement<>(bound, SEED)),
            new NamedPolicy("sieve", (bound, millis) -> new Sieve<>(bound)),
            new NamedPolicy("s3-fifo", (bound, millis) -> new S3Fifo<>(bound)),
            new NamedPolicy("arc", (bound, millis) -> new Arc<>(bound)),
            new NamedPolicy("cost", (bound, millis) -> new CostAwareLfu<>(bound, millis, SEED)),
            new NamedPolicy("w-tiny-lfu", (bound, millis) -> new WTinyLfu<>(bound)));

    private record NamedPolicy(String name, PolicyFactory factory) {}

    private interface PolicyFactory {
        Policy<Object> create(long bound, LongSupplier millis);
    }

    private Policies() {}

    /** The names, in the order in which they are shown. */
    public static List<String> names() {
        return ALL.stream().map(NamedPolicy::name).toList();
    }

    /**
     * A fresh policy.
     *
     * @param bound bytes it may hold, 0 or more
     * @param millis a clock that only grows, milliseconds
     * @throws IllegalArgumentException if there is none of that name; the message names those there are
     */
    @SuppressWarnings("unchecked") // a policy does no more with a key than compare and give back what it was given
    public static <K> Policy<K> of(String name, long bound, LongSupplier millis) {
        for (NamedPolicy namedPolicy : ALL) {
            if (namedPolicy.name.equals(name)) {
                return (Policy<K>) namedPolicy.factory.create(bound, millis);
            }
        }
        throw new IllegalArgumentException(
                "unknown policy \"" + name + "\"; use one of: " + String.join(", ", names()));
    }
}
