package datapunk.lake.cache.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.cache.CacheApi.ConfigureRegion;
import datapunk.lake.bus.cache.CacheStatus;
import datapunk.lake.bus.cache.Explanation;
import datapunk.lake.bus.cache.Explanation.AnswerEventKind;
import datapunk.lake.bus.cache.RegionStatus;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.policy.Policies;
import datapunk.lake.cache.region.PutResult;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CacheAdminTest {
    private static final Owner OWNER = new Owner(1);
    private static final Question TILE = tile(16);

    private final FakeNode node = new FakeNode();
    private long now = Instant.parse("2026-01-02T03:00:00Z").toEpochMilli();
    private final MemoryTier memory = new MemoryTier(
            List.of(RegionConfig.of("tiles", 1_000_000).withPolicy("lru"), RegionConfig.of("queries", 1_000_000)),
            () -> Instant.ofEpochMilli(now));
    private final CacheAdmin admin =
            new CacheAdmin(memory, List.of("lake.cache.x is odd."), node, () -> Instant.ofEpochMilli(now));

    private static Question tile(int x) {
        return new Question.Tile(OWNER, 5, x, 10, Period.ALWAYS);
    }

    private static Answer answer(int bytes) {
        return new Answer(Body.wrap(new byte[bytes]), "application/json", false, 7);
    }

    private void load(Question question, int bytes, double millis) {
        assertTrue(memory.get(question).isEmpty());
        memory.putLoaded(question, answer(bytes), millis, true);
    }

    private RegionStatus tiles() {
        return admin.status().regions().getFirst();
    }

    @Test
    void everyRequestIsCountedByWhatAnsweredIt() {
        load(TILE, 10_000, 20);
        memory.get(TILE);
        memory.get(TILE);
        assertTrue(memory.get(tile(17)).isEmpty());
        memory.putFromRedis(tile(17), answer(5_000), OptionalDouble.empty());
        assertEquals(
                PutResult.KEPT, memory.putPrefetched(tile(18), answer(5_000), 30, "p = 0.41 over threshold 0.15."));
        memory.get(tile(18));
        assertTrue(memory.get(tile(19)).isEmpty());
        memory.failed(tile(19));
        RegionStatus tiles = tiles();
        assertEquals(2, tiles.reads().heap());
        assertEquals(1, tiles.reads().redis());
        assertEquals(1, tiles.reads().prefetched());
        assertEquals(2, tiles.reads().misses());
        assertEquals(6, tiles.reads().requests());
        assertEquals(4 / 6.0, tiles.reads().hitRatio().orElseThrow(), 1e-9);
        assertEquals(1, tiles.loads().count());
        assertEquals(1, tiles.loads().failed());
        assertEquals(0.02, tiles.loads().databaseSecondsSpent(), 1e-9);
        assertEquals(0.06, tiles.loads().databaseSecondsSaved(), 1e-9, "twice memory, once Redis at the mean cost");
        assertEquals(3, tiles.size().answers());
        assertEquals(6, tiles.history().getLast().requests());
        assertEquals(4 / 6.0, tiles.history().getLast().hitRatio().orElseThrow(), 1e-9);
        assertEquals(Policies.names().size(), tiles.comparison().shadows().size());
        assertEquals(0, admin.status().regions().get(1).reads().requests());
    }

    @Test
    void theVerdictContainsTheFiguresThatMatter() {
        assertTrue(admin.status().verdict().startsWith("Not enough requests yet to evaluate the cache. "));
        load(TILE, 1_000, 500);
        for (int i = 0; i < 99; i++) {
            memory.get(TILE);
        }
        node.gainPp = OptionalDouble.of(6.04);
        assertEquals(
                "The cache served 99% of 100 requests in the last hour and saved 50 s of database time."
                        + " Cache warming improves the hit ratio: +6.0 percentage points.",
                admin.status().verdict());
        now += Duration.ofHours(2).toMillis();
        node.on = false;
        assertEquals(
                "Few requests in the last hour. Since startup, the cache has served 99% of 100 requests and"
                        + " saved 50 s of database time. Cache warming is off.",
                admin.status().verdict());
        assertEquals(List.of("lake.cache.x is odd."), admin.status().notices());
    }

    @Test
    void anExplanationSaysWhatHappenedWithTheFiguresThatDecided() {
        assertEquals(
                "Not in memory: it was not requested recently, or its history is no longer available.",
                admin.explain(TILE).sentence());
        load(TILE, 48_000, 12);
        Explanation resident = admin.explain(TILE);
        assertEquals("tile 5/16/10, all time", resident.question());
        assertEquals("tiles", resident.region());
        assertTrue(resident.resident());
        assertEquals(OptionalLong.of(48_400), resident.bytes());
        now += Duration.ofHours(10).toMillis();
        memory.get(TILE);
        memory.get(TILE);
        memory.get(TILE);
        assertEquals(
                "In memory: 48 KB, 12 ms to load, read 3 times since it was cached 10 h ago.",
                admin.explain(TILE).sentence());
        for (int x = 0; x < 9; x++) {
            load(new Question.Tile(OWNER, 6, x, 0, Period.ALWAYS), 99_500, 12);
        }
        Explanation evicted = admin.explain(TILE);
        assertFalse(evicted.resident());
        assertEquals(
                "Not in memory. Evicted by lru: read 0.3 times an hour for 10 h, 12 ms to load, 48 KB.",
                evicted.sentence());
        assertEquals(
                List.of(AnswerEventKind.EVICTED, AnswerEventKind.LOADED),
                evicted.events().stream().map(Explanation.Event::kind).toList());
        assertEquals(
                "Loaded from the database on request in 12 ms, 48 KB.",
                evicted.events().getLast().sentence());
    }

    @Test
    void anExplanationCoversCommitsPrefetchesExpiryAndSize() {
        Question day = new Question.Day(OWNER, 19_844);
        load(day, 500, 1.5);
        memory.invalidate(question -> question.equals(day), 4_711);
        assertTrue(first(day, AnswerEventKind.INVALIDATED).startsWith("Invalidated by the commit of generation 4711."));
        assertTrue(admin.explain(day).sentence().endsWith(" 15 % are needed."), "what the warmer says comes last");
        assertEquals("day 2024-05-01", admin.explain(day).question());

        memory.putPrefetched(day, answer(2_000), 30, "p = 0.41 over threshold 0.15.");
        assertEquals("Prefetched in 30 ms, 2 KB: p = 0.41 over threshold 0.15.", first(day, AnswerEventKind.WARMED));
        for (int i = 0; i < 60; i++) {
            memory.putPrefetched(new Question.Day(OWNER, i), answer(2_000), 30, "likely.");
        }
        assertTrue(first(day, AnswerEventKind.EVICTED).contains("never read"));

        Question large = new Question.Summary(OWNER);
        load(large, 200_000, 9);
        assertEquals(
                "Served but not cached: 200 KB is larger than an eighth of the region (125 KB).",
                first(large, AnswerEventKind.NOT_KEPT));
        memory.putLoaded(large, answer(100), 9, false);
        assertEquals(
                "Served but not cached: a commit changed it while it was loading.",
                first(large, AnswerEventKind.NOT_KEPT));

        admin.configure(change("queries", Optional.empty(), OptionalLong.empty(), Optional.of(Duration.ofMinutes(10))));
        load(large, 100, 9);
        now += Duration.ofMinutes(11).toMillis();
        assertEquals("Expired at the age of 11 min (TTL: 10 min).", first(large, AnswerEventKind.EXPIRED));
    }

    private String first(Question question, AnswerEventKind kind) {
        Explanation.Event newest = admin.explain(question).events().getFirst();
        assertEquals(kind, newest.kind());
        return newest.sentence();
    }

    private static ConfigureRegion change(
            String region, Optional<String> policy, OptionalLong bytes, Optional<Duration> ttl) {
        return new ConfigureRegion(
                region, policy, bytes, ttl, Optional.empty(), Optional.empty(), Optional.empty(), Seen.NOTHING);
    }

    @Test
    void changingARegionKeepsItsAnswers() {
        load(TILE, 10_000, 20);
        RegionStatus tiles = admin.configure(
                change("tiles", Optional.of("sieve"), OptionalLong.of(2_000_000), Optional.of(Duration.ofHours(1))));
        assertEquals("sieve", tiles.settings().policy());
        assertEquals(2_000_000, tiles.settings().bytes());
        assertEquals(Optional.of(Duration.ofHours(1)), tiles.settings().ttl());
        assertEquals("bounded", tiles.settings().level());
        assertTrue(memory.contains(TILE));
        admin.configure(change("tiles", Optional.empty(), OptionalLong.empty(), Optional.of(Duration.ZERO)));
        assertEquals(Optional.empty(), tiles().settings().ttl());
        assertEquals("sieve", tiles().settings().policy());
    }

    @Test
    void invalidSettingsAreRefusedAndChangeNothing() {
        Fault unknown = fault(change("timeline", Optional.of("lru"), OptionalLong.empty(), Optional.empty()));
        assertEquals("region-unknown", unknown.code());
        assertTrue(unknown.detail().contains("tiles, queries"), unknown::detail);
        Fault negative = fault(change("tiles", Optional.of("sieve"), OptionalLong.of(-1), Optional.empty()));
        assertEquals("region-setting-wrong", negative.code());
        assertTrue(negative.detail().startsWith("lake.cache.tiles.bytes must"), negative::detail);
        assertEquals("lru", tiles().settings().policy());
        Fault huge = fault(change("tiles", Optional.empty(), OptionalLong.of(1L << 36), Optional.empty()));
        assertTrue(huge.detail().contains("the process's memory"), huge::detail);
    }

    private Fault fault(ConfigureRegion change) {
        return assertThrows(FaultException.class, () -> admin.configure(change)).fault();
    }

    @Test
    void everyRegionHasItsOwnMetrics() {
        load(TILE, 10_000, 20);
        memory.get(TILE);
        CacheStatus status = admin.status();
        List<Metric> metrics = CacheMetrics.of(status);
        assertEquals(
                metrics.size(),
                metrics.stream()
                        .map(m -> m.name() + m.labels())
                        .collect(Collectors.toSet())
                        .size());
        assertEquals(1, value(metrics, "lake_cache_hits_total", "region", "tiles", "tier", "heap"));
        assertEquals(1, value(metrics, "lake_cache_misses_total", "region", "tiles"));
        assertEquals(0.02, value(metrics, "lake_cache_saved_seconds_total", "region", "tiles"), 1e-9);
        assertEquals(10_400, value(metrics, "lake_cache_bytes", "region", "tiles"));
        assertEquals(10, value(metrics, "lake_cache_warmer_loads_total", "source", "habit"));
        assertEquals(0.8, value(metrics, "lake_cache_control_hit_ratio", "group", "warmed"));
        assertEquals(0.8, value(metrics, "lake_cache_caught_up_seconds"));
        Stream.of(status.regions(), status.policies()).forEach(list -> assertFalse(list.isEmpty()));
    }

    private static double value(List<Metric> metrics, String name, String... labels) {
        return metrics.stream()
                .filter(m -> m.name().equals(name) && m.labels().equals(List.of(labels)))
                .findAny()
                .orElseThrow(() -> new AssertionError(name + " in " + metrics))
                .value();
    }
}
