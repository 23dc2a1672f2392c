package datapunk.lake.simulator;

import datapunk.lake.warming.WarmerConfig;
import java.util.List;
import java.util.Optional;

/**
 * One way to run the cache, to compare with others.
 *
 * @param name for tables
 * @param policy name of the eviction policy, as in the configuration
 * @param unbounded whether the cache is large enough for everything
 * @param prefetch strategy for prefetching, if there is one
 */
public record Contender(String name, String policy, boolean unbounded, Optional<PrefetchStrategy.Factory> prefetch) {
    /** The baseline of all comparisons. */
    public static final Contender BASELINE =
            new Contender("W-TinyLFU, no warming", "w-tiny-lfu", false, Optional.empty());
    /** The lake's eviction policy without warming. */
    public static final Contender COST = new Contender("COST, no warming", "cost", false, Optional.empty());
    /** The best result that eviction can reach. */
    public static final Contender INFINITE = new Contender("infinite cache", "lru", true, Optional.empty());
    /** The best result that prediction can reach. */
    public static final Contender PERFECT =
            new Contender("perfect prefetch", "cost", false, Optional.of(PerfectPrefetch::new));
    /** The warmer, but without prefetching for map moves. */
    public static final Contender BACKGROUND_WARMING =
            withWarmer("COST + background warming", WarmerConfig.DEFAULT.with(false, true));
    /** The whole warmer. */
    public static final Contender FULL_WARMING =
            withWarmer("COST + background and moves", WarmerConfig.DEFAULT.with(true, true));

    /** All contenders in order of display, the baseline first. */
    public static List<Contender> all() {
        return List.of(BASELINE, COST, INFINITE, BACKGROUND_WARMING, FULL_WARMING, PERFECT);
    }

    /** The lake's policy and warmer, with these settings. */
    public static Contender withWarmer(String name, WarmerConfig config) {
        return new Contender(
                name, "cost", false, Optional.of((cache, millis, trace) -> new WarmerPrefetch(config, cache, millis)));
    }
}
