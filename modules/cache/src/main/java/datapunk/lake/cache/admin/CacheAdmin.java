package datapunk.lake.cache.admin;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.CacheApi.ConfigureRegion;
import datapunk.lake.bus.cache.CacheStatus;
import datapunk.lake.bus.cache.Explanation;
import datapunk.lake.bus.cache.RegionStatus;
import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.memory.DisplayText;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.policy.Policies;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.cache.region.RemovalListener;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Shows the state of the cache, explains its decisions and changes its settings. For the thread that owns the {@link
 * MemoryTier}.
 */
public final class CacheAdmin {
    private final MemoryTier memory;
    private final List<String> notices;
    private final CacheNode node;
    private final Instant since;

    /** Administration of this cache. @param notices sentences about settings that were ignored */
    public CacheAdmin(MemoryTier memory, List<String> notices, CacheNode node, InstantSource clock) {
        this.memory = memory;
        this.notices = List.copyOf(notices);
        this.node = node;
        this.since = clock.instant();
    }

    /** Registers its calls on the caller's context, which must be that of the {@link MemoryTier}. */
    public void serveOn(Bus bus) {
        bus.answer(CacheApi.STATUS, asked -> Future.succeededFuture(status()));
        bus.answer(CacheApi.CONFIGURE, asked -> Future.succeededFuture(configure(asked)));
        bus.answer(CacheApi.SWITCH_WARMER, asked -> Future.succeededFuture(switchWarmer(asked.on())));
        bus.answer(CacheApi.EXPLAIN, asked -> Future.succeededFuture(explain(asked.question())));
    }

    /** State of the cache. */
    public CacheStatus status() {
        List<RegionStatus> regions = memory.status();
        WarmerStatus warmer = node.warmerStatus();
        return new CacheStatus(
                CacheVerdict.of(memory.lastHour(), regions, warmer),
                since,
                notices,
                node.status(),
                Policies.names(),
                regions,
                warmer);
    }

    /** The same as metrics for monitoring. */
    public static List<Metric> metrics(CacheStatus status) {
        return CacheMetrics.of(status);
    }

    private WarmerStatus switchWarmer(boolean on) {
        node.switchWarmer(on);
        return node.warmerStatus();
    }

    RegionStatus configure(ConfigureRegion asked) {
        RegionConfig now = memory.config(asked.region())
                .orElseThrow(() -> Fault.missing(
                                "region-unknown",
                                "Unknown cache region \"" + asked.region() + "\". Use one of: "
                                        + String.join(
                                                ", ",
                                                memory.configs().stream()
                                                        .map(RegionConfig::name)
                                                        .toList()) + ".")
                        .exception());
        RegionConfig wanted = orFault(() -> requireMemory(merge(now, asked)));
        asked.seen().check(JsonObject.of("bytes", now.bytes()), JsonObject.of("bytes", wanted.bytes()));
        memory.configure(wanted);
        return memory.status(asked.region());
    }

    private static RegionConfig merge(RegionConfig now, ConfigureRegion asked) {
        ConsistencyLevel level = asked.level()
                .map(code -> ConsistencyLevel.of(code)
                        .orElseThrow(() -> new IllegalArgumentException("lake.cache." + now.name()
                                + ".level must be one of " + ConsistencyLevel.names() + ", not \"" + code + "\".")))
                .orElse(now.level());
        Duration ttl = asked.ttl().orElse(now.ttl());
        return new RegionConfig(
                now.name(),
                asked.policy().orElse(now.policy()),
                asked.bytes().orElse(now.bytes()),
                ttl,
                level,
                now.staging(),
                asked.redis().orElse(now.redis()),
                asked.warming().orElse(now.warming()));
    }

    private RegionConfig requireMemory(RegionConfig config) {
        long others = memory.configs().stream()
                .filter(other -> !other.name().equals(config.name()))
                .mapToLong(RegionConfig::bytes)
                .sum();
        long maxBytes = CacheSettings.maxBytes(Runtime.getRuntime().maxMemory()) - others;
        if (config.bytes() > maxBytes) {
            throw new IllegalArgumentException(
                    "lake.cache." + config.name() + ".bytes must be at most " + maxBytes + ", not " + config.bytes()
                            + ". All regions together can use at most three quarters of the process's memory.");
        }
        return config;
    }

    private static RegionConfig orFault(Supplier<RegionConfig> config) {
        try {
            return config.get();
        } catch (IllegalArgumentException e) {
            throw Fault.user("region-setting-wrong", String.valueOf(e.getMessage()))
                    .exception();
        }
    }

    Explanation explain(Question question) {
        Optional<RemovalListener.EntryStats> stats = memory.entryStats(question);
        List<Explanation.Event> events = memory.events(question);
        String reason = stats.isPresent() ? explainResident(stats.get()) : explainMissing(events);
        String prefetch = node.explainPrefetch(question).map(said -> " " + said).orElse("");
        return new Explanation(
                question.words(),
                question.region().code(),
                stats.isPresent(),
                stats.map(figures -> OptionalLong.of(figures.bytes())).orElse(OptionalLong.empty()),
                reason + prefetch,
                events);
    }

    private static String explainResident(RemovalListener.EntryStats stats) {
        String since = DisplayText.time(Duration.ofMillis(stats.ageMillis()));
        return stats.unread()
                ? "Prefetched " + since + " ago and not read yet, " + DisplayText.bytes(stats.bytes()) + "."
                : "In memory: " + DisplayText.bytes(stats.bytes()) + ", " + DisplayText.millis(stats.costMillis())
                        + " to load, read " + DisplayText.times(stats.reads()) + " since it was cached " + since
                        + " ago.";
    }

    private static String explainMissing(List<Explanation.Event> events) {
        return events.isEmpty()
                ? "Not in memory: it was not requested recently, or its history is no longer available."
                : "Not in memory. " + events.getFirst().sentence();
    }
}
