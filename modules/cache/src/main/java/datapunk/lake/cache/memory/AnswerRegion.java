package datapunk.lake.cache.memory;

import datapunk.lake.bus.cache.RegionStatus;
import datapunk.lake.bus.cache.RegionStatus.Comparison;
import datapunk.lake.bus.cache.RegionStatus.Loads;
import datapunk.lake.bus.cache.RegionStatus.Losses;
import datapunk.lake.bus.cache.RegionStatus.Reads;
import datapunk.lake.bus.cache.RegionStatus.Settings;
import datapunk.lake.bus.cache.RegionStatus.Shadow;
import datapunk.lake.bus.cache.RegionStatus.Size;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.policy.ValueCost;
import datapunk.lake.cache.region.PutResult;
import datapunk.lake.cache.region.Region;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.cache.region.RegionStats;
import datapunk.lake.cache.region.RemovalListener;
import datapunk.lake.cache.shadow.PolicyAdvice;
import datapunk.lake.cache.shadow.ShadowCache;
import datapunk.lake.cache.shadow.ShadowStats;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/** One region of answers, with its counters, its history and the comparison of policies. For one thread. */
final class AnswerRegion {
    /** Assumed time of a load until one was measured, milliseconds. */
    private static final double DEFAULT_LOAD_MILLIS = 1;

    private final EventRecorder.MillisClock clock;
    private final EventRecorder recorder;
    private final Region<Question, Answer> region;
    private final ShadowCache<Question> shadow;
    private final RequestHistory requestHistory = new RequestHistory();
    private final long since;
    private long redis;
    private long redisBytes;
    private double redisSaved;
    private long loads;
    private double loadMillis;
    private long failed;

    AnswerRegion(RegionConfig config, RecentEvents events, EventRecorder.MillisClock clock) {
        this.clock = clock;
        this.since = clock.now();
        this.recorder = new EventRecorder(events, clock, config);
        this.region = new Region<>(config, clock::now, recorder);
        this.shadow = new ShadowCache<>(policyBytes(config), config.ttl(), clock::now);
    }

    private static long policyBytes(RegionConfig config) {
        return config.bytes() - config.stagingBytes();
    }

    RegionConfig config() {
        return region.config();
    }

    void configure(RegionConfig config) {
        recorder.setConfig(config);
        region.configure(config);
        shadow.configure(policyBytes(config), config.ttl());
    }

    void warming(boolean on) {
        region.warming(on);
    }

    Optional<Answer> get(Question question) {
        long now = clock.now();
        requestHistory.addRequest(now);
        Optional<RemovalListener.EntryStats> stats = region.entryStats(question);
        stats.ifPresent(figures -> {
            requestHistory.addHit(now, figures.unread() ? 0 : figures.costMillis());
            shadow.read(question, new ValueCost(figures.bytes(), figures.costMillis()));
        });
        return region.get(question);
    }

    Optional<Answer> peek(Question question) {
        return region.peek(question);
    }

    Optional<RemovalListener.EntryStats> entryStats(Question question) {
        return region.entryStats(question);
    }

    void putLoaded(Question question, Answer answer, double millis, boolean valid) {
        loads++;
        loadMillis += millis;
        var valueCost = new ValueCost(AnswerWeigher.weigh(question, answer), millis);
        shadow.read(question, valueCost);
        recorder.loaded(question, valueCost.bytes(), millis);
        if (valid) {
            put(question, answer, valueCost);
        } else {
            recorder.outdated(question);
        }
    }

    void putFromRedis(Question question, Answer answer, OptionalDouble millis) {
        double cost = millis.orElse(meanLoadMillis().orElse(DEFAULT_LOAD_MILLIS));
        var valueCost = new ValueCost(AnswerWeigher.weigh(question, answer), cost);
        redis++;
        redisBytes += valueCost.bytes();
        redisSaved += cost;
        requestHistory.addHit(clock.now(), cost);
        shadow.read(question, valueCost);
        recorder.fetched(question, valueCost.bytes());
        put(question, answer, valueCost);
    }

    private void put(Question question, Answer answer, ValueCost valueCost) {
        if (region.put(question, answer, valueCost) == PutResult.TOO_LARGE) {
            recorder.tooLarge(question, valueCost.bytes(), false);
        }
    }

    PutResult putPrefetched(Question question, Answer answer, double millis, String why) {
        var valueCost = new ValueCost(AnswerWeigher.weigh(question, answer), millis);
        PutResult result = region.stage(question, answer, valueCost);
        switch (result) {
            case KEPT -> recorder.prefetched(question, valueCost.bytes(), millis, why);
            case TOO_LARGE -> recorder.tooLarge(question, valueCost.bytes(), true);
            case NOT_ADMITTED -> {}
        }
        return result;
    }

    void failed() {
        failed++;
    }

    int invalidate(Predicate<? super Question> affected, long generation) {
        recorder.setGeneration(generation);
        shadow.removeIf(affected);
        return region.removeIf(affected);
    }

    RequestHistory.HourTotals lastHour() {
        return requestHistory.lastHour(clock.now());
    }

    private OptionalDouble meanLoadMillis() {
        return loads == 0 ? OptionalDouble.empty() : OptionalDouble.of(loadMillis / loads);
    }

    RegionStatus status() {
        RegionConfig config = region.config();
        RegionStats stats = region.stats();
        RegionStats.Losses losses = stats.losses();
        return new RegionStatus(
                config.name(),
                new Settings(
                        config.policy(),
                        config.level().code(),
                        config.bytes(),
                        Optional.of(config.ttl()).filter(ttl -> !ttl.isZero()),
                        config.redis(),
                        config.warming()),
                new Size(
                        stats.size().bytes(),
                        stats.size().staged(),
                        stats.size().answers()),
                reads(stats.reads()),
                new Loads(
                        loads,
                        meanLoadMillis(),
                        loadMillis / 1_000,
                        (stats.reads().savedMillis() + redisSaved) / 1_000,
                        failed),
                new Losses(
                        losses.evictions(), losses.expired(), losses.invalidated(), losses.tooLarge(), losses.unread()),
                requestHistory.history(clock.now(), since),
                comparison());
    }

    private Reads reads(RegionStats.Reads reads) {
        long hits = reads.heap() + reads.prefetched() + redis;
        long bytes = reads.hitBytes() + reads.missBytes();
        return new Reads(
                reads.heap(),
                redis,
                reads.prefetched(),
                Math.max(0, reads.misses() - redis),
                share(hits, reads.requests()),
                share(reads.hitBytes() + redisBytes, bytes));
    }

    private static OptionalDouble share(long part, long whole) {
        return whole == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) part / whole);
    }

    private Comparison comparison() {
        List<ShadowStats> all = shadow.stats();
        return new Comparison(
                all.stream()
                        .map(s -> new Shadow(s.policy(), s.hitRatio(), s.byteHitRatio(), s.secondsSaved()))
                        .toList(),
                PolicyAdvice.of(region.config().policy(), all));
    }
}
