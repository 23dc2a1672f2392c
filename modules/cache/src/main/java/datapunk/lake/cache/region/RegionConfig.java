package datapunk.lake.cache.region;

import datapunk.lake.cache.policy.Policies;
import java.time.Duration;

/**
 * Settings of a region. Values out of range are refused with a sentence that names the setting {@code
 * lake.cache.NAME.field}.
 *
 * @param name lower-case letters
 * @param policy name of the eviction policy
 * @param bytes limit of all values, staged ones included
 * @param ttl longest time a value is kept; zero for no limit
 * @param level how old a value may be when another process commits
 * @param staging share of the bytes for the staging area, 0 to 0.5
 * @param redis whether values are kept in Redis as well
 * @param warming whether values are prefetched
 */
public record RegionConfig(
        String name,
        String policy,
        long bytes,
        Duration ttl,
        ConsistencyLevel level,
        double staging,
        boolean redis,
        boolean warming) {
    /** Smallest limit. */
    public static final long MIN_BYTES = 1L << 16;
    /** Largest limit. */
    public static final long MAX_BYTES = 1L << 36;
    /** Longest time to live. */
    public static final Duration MAX_TTL = Duration.ofDays(365);

    public RegionConfig {
        String key = "lake.cache." + name + ".";
        if (!Policies.names().contains(policy)) {
            throw new IllegalArgumentException(
                    key + "policy must be one of " + String.join(", ", Policies.names()) + ", not \"" + policy + "\".");
        }
        if (bytes < MIN_BYTES || bytes > MAX_BYTES) {
            throw new IllegalArgumentException(key + "bytes must be between " + MIN_BYTES + " (64k) and " + MAX_BYTES
                    + " (64g), not " + bytes + ".");
        }
        if (ttl.isNegative() || ttl.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException(key + "ttl must be between 0 (no limit) and " + MAX_TTL.toDays()
                    + " days, not " + ttl.toSeconds() + " seconds.");
        }
        if (!(staging >= 0 && staging <= 0.5)) {
            throw new IllegalArgumentException(key + "staging must be between 0 and 0.5, not " + staging + ".");
        }
    }

    /** The default settings. */
    public static RegionConfig of(String name, long bytes) {
        return new RegionConfig(name, "cost", bytes, Duration.ZERO, ConsistencyLevel.BOUNDED, 0.10, true, true);
    }

    /** The same with another policy. */
    public RegionConfig withPolicy(String other) {
        return new RegionConfig(name, other, bytes, ttl, level, staging, redis, warming);
    }

    /** The same with another limit. */
    public RegionConfig withBytes(long other) {
        return new RegionConfig(name, policy, other, ttl, level, staging, redis, warming);
    }

    /** The same with another time to live. */
    public RegionConfig withTtl(Duration other) {
        return new RegionConfig(name, policy, bytes, other, level, staging, redis, warming);
    }

    /** The same with another level. */
    public RegionConfig withLevel(ConsistencyLevel other) {
        return new RegionConfig(name, policy, bytes, ttl, other, staging, redis, warming);
    }

    /** The same with another share for staging. */
    public RegionConfig withStaging(double other) {
        return new RegionConfig(name, policy, bytes, ttl, level, other, redis, warming);
    }

    /** The same with or without Redis. */
    public RegionConfig withRedis(boolean other) {
        return new RegionConfig(name, policy, bytes, ttl, level, staging, other, warming);
    }

    /** The same with or without prefetching. */
    public RegionConfig withWarming(boolean other) {
        return new RegionConfig(name, policy, bytes, ttl, level, staging, redis, other);
    }

    /** Size of the staging area. */
    public long stagingBytes() {
        return warming ? (long) (bytes * staging) : 0;
    }

    /** The largest value that is kept. */
    public long maxEntryBytes() {
        return bytes / 8;
    }
}
