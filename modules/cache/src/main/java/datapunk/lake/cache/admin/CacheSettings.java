package datapunk.lake.cache.admin;

import datapunk.lake.bus.store.QuestionRegion;
import datapunk.lake.cache.log.RequestLogMode;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.cache.region.RegionConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code lake.cache.*}. An invalid setting is ignored: its default is used, and a notice names its key. */
public final class CacheSettings {
    private static final String PREFIX = "lake.cache.";
    private static final String WARMING = PREFIX + "warming";
    private static final String LOG = PREFIX + "log";

    private static final List<String> FIELDS =
            List.of("policy", "bytes", "ttl", "level", "redis", "warming", "staging");
    private static final Pattern SIZE = Pattern.compile("(-?[0-9]{1,12})([kmgKMG]?)");
    private static final Pattern TIME = Pattern.compile("(-?[0-9]{1,9})([smhd]?)");

    private final Map<String, RegionConfig> regions = new LinkedHashMap<>();
    private final List<String> notices = new ArrayList<>();
    private boolean warming = true;
    private RequestLogMode requestLog = RequestLogMode.OFF;

    /** Reads the settings. @param memory bytes this process may use */
    public CacheSettings(Map<String, String> settings, long memory) {
        defaults().forEach(region -> regions.put(region.name(), region));
        new TreeMap<>(settings).forEach((key, value) -> apply(key, value.strip()));
        long wanted = regions.values().stream().mapToLong(RegionConfig::bytes).sum();
        if (wanted > maxBytes(memory)) {
            notices.add("lake.cache.tiles.bytes and lake.cache.queries.bytes must total less than three quarters of"
                    + " the process's memory (" + maxBytes(memory) + " bytes), not " + wanted
                    + ". The defaults are used.");
            defaults()
                    .forEach(region -> regions.computeIfPresent(
                            region.name(),
                            (name, set) ->
                                    set.withBytes(Math.clamp(memory / 8, RegionConfig.MIN_BYTES, region.bytes()))));
        }
    }

    /** Bytes that all regions together may take. @param memory bytes this process may use */
    static long maxBytes(long memory) {
        return memory / 4 * 3;
    }

    /** The default regions. */
    public static List<RegionConfig> defaults() {
        return List.of(
                RegionConfig.of(QuestionRegion.TILES.code(), 32 << 20),
                RegionConfig.of(QuestionRegion.QUERIES.code(), 16 << 20));
    }

    /** Settings of all regions. */
    public List<RegionConfig> regions() {
        return List.copyOf(regions.values());
    }

    /** Whether answers are prefetched. */
    public boolean warming() {
        return warming;
    }

    /** Whether and how requests are logged. */
    public RequestLogMode requestLog() {
        return requestLog;
    }

    /** Sentences about settings that were ignored. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    private void apply(String key, String value) {
        if (value.isEmpty()) {
            return;
        }
        try {
            if (key.equals(WARMING)) {
                warming = flag(key, value);
            } else if (key.equals(LOG)) {
                requestLog = RequestLogMode.of(value)
                        .orElseThrow(() -> invalid(key, "must be one of " + RequestLogMode.names(), value));
            } else {
                region(key, value);
            }
        } catch (IllegalArgumentException e) {
            notices.add(e.getMessage() + " The default is used.");
        }
    }

    private void region(String key, String value) {
        String[] parts = key.substring(PREFIX.length()).split("\\.", -1);
        if (!regions.containsKey(parts[0])) {
            notices.add(key + " is ignored: unknown region. Use one of: " + String.join(", ", regions.keySet()) + ".");
            return;
        }
        if (parts.length != 2 || !FIELDS.contains(parts[1])) {
            notices.add(key + " is ignored: unknown region setting. Use one of: " + String.join(", ", FIELDS) + ".");
            return;
        }
        UnaryOperator<RegionConfig> change = change(key, parts[1], value);
        regions.computeIfPresent(parts[0], (name, region) -> change.apply(region));
    }

    private static UnaryOperator<RegionConfig> change(String key, String field, String value) {
        return switch (field) {
            case "policy" -> region -> region.withPolicy(value);
            case "bytes" -> {
                long bytes = size(key, value);
                yield region -> region.withBytes(bytes);
            }
            case "ttl" -> {
                Duration ttl = time(key, value);
                yield region -> region.withTtl(ttl);
            }
            case "level" -> {
                ConsistencyLevel level = ConsistencyLevel.of(value)
                        .orElseThrow(() -> invalid(key, "must be one of " + ConsistencyLevel.names(), value));
                yield region -> region.withLevel(level);
            }
            case "staging" -> {
                double share = share(key, value);
                yield region -> region.withStaging(share);
            }
            case "redis" -> {
                boolean on = flag(key, value);
                yield region -> region.withRedis(on);
            }
            default -> {
                boolean on = flag(key, value);
                yield region -> region.withWarming(on);
            }
        };
    }

    private static IllegalArgumentException invalid(String key, String must, String value) {
        return new IllegalArgumentException(key + " " + must + ", not \"" + value + "\".");
    }

    private static boolean flag(String key, String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(key, "must be true or false", value);
        };
    }

    private static long size(String key, String value) {
        Matcher size = SIZE.matcher(value);
        if (!size.matches()) {
            throw invalid(key, "must be a number of bytes such as 32m", value);
        }
        int shift = switch (size.group(2)) {
            case "k", "K" -> 10;
            case "m", "M" -> 20;
            case "g", "G" -> 30;
            default -> 0;
        };
        try {
            return Math.multiplyExact(Long.parseLong(size.group(1)), 1L << shift);
        } catch (ArithmeticException e) {
            throw invalid(key, "must be at most 64g", value);
        }
    }

    private static Duration time(String key, String value) {
        Matcher time = TIME.matcher(value);
        if (!time.matches()) {
            throw invalid(key, "must be a duration such as 90s, 10m, 6h or 1d, or 0 for no limit", value);
        }
        long n = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "m" -> Duration.ofMinutes(n);
            case "h" -> Duration.ofHours(n);
            case "d" -> Duration.ofDays(n);
            default -> Duration.ofSeconds(n);
        };
    }

    private static double share(String key, String value) {
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw invalid(key, "must be a fraction such as 0.1", value);
        }
    }
}
