package datapunk.lake.cache;

import datapunk.lake.bus.cache.RedisUrl;
import datapunk.lake.cache.admin.CacheSettings;
import datapunk.lake.cache.log.RequestLogMode;
import datapunk.lake.cache.region.RegionConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of the cache.
 *
 * @param regions settings of {@code tiles} and {@code queries}
 * @param warming whether answers are prefetched ({@code lake.cache.warming})
 * @param redis connection string {@code redis://[:password@]host:port}, if there is a Redis ({@code lake.redis.url})
 * @param notices sentences about settings that were ignored
 * @param snapshotFile file that keeps what warming has learned over a restart, if there is one
 * @param requestLog whether requests are logged; the log lies beside the snapshot file ({@code lake.cache.log})
 */
public record CacheConfig(
        List<RegionConfig> regions,
        boolean warming,
        Optional<String> redis,
        List<String> notices,
        Optional<Path> snapshotFile,
        RequestLogMode requestLog) {
    /** Prefix of all settings of the cache. */
    public static final String PREFIX = "lake.cache.";

    public CacheConfig {
        regions = List.copyOf(regions);
        notices = List.copyOf(notices);
        redis.ifPresent(RedisUrl::new);
    }

    /** The same, with a file for what warming has learned. */
    public CacheConfig withSnapshotFile(Path file) {
        return new CacheConfig(regions, warming, redis, notices, Optional.of(file), requestLog);
    }

    /**
     * Reads the configuration from settings. An invalid setting is ignored: its default is used, and a notice names its
     * key.
     *
     * @param settings values by key, each beginning with {@link #PREFIX}
     * @param redis connection string, if there is a Redis
     * @param memory bytes this process may use; all regions together stay within three quarters of it
     */
    public static CacheConfig of(Map<String, String> settings, Optional<String> redis, long memory) {
        var read = new CacheSettings(settings, memory);
        return new CacheConfig(
                read.regions(), read.warming(), redis, read.notices(), Optional.empty(), read.requestLog());
    }
}
