package datapunk.lake.cache.coherence;

import java.util.function.LongSupplier;

/**
 * The clock of a cache, and its timeouts in milliseconds.
 *
 * @param clock milliseconds, see {@link SuspendAwareClock}
 * @param redis timeout for Redis
 * @param lease time that other processes wait for the holder of a lease, until enough loads have been measured
 * @param load timeout for the store, for tiles
 */
public record Timing(LongSupplier clock, long redis, long lease, long load) {
    private static final long REDIS = 300;
    private static final long LEASE = 2_000;
    private static final long LOAD = 10_000;

    /** The default timeouts with this clock. */
    public static Timing by(LongSupplier clock) {
        return new Timing(clock, REDIS, LEASE, LOAD);
    }
}
