package datapunk.lake.warming;

import datapunk.lake.warming.FeatureExtractor.Candidate;
import datapunk.lake.warming.QuestionKey.Kind;
import datapunk.lake.warming.WarmerReport.Learning;
import datapunk.lake.warming.guard.ControlComparison;
import datapunk.lake.warming.guard.LoadLimiter;
import datapunk.lake.warming.guard.TokenBucket;
import datapunk.lake.warming.guard.UsefulnessGuard;
import datapunk.lake.warming.guard.WasteBudget;
import datapunk.lake.warming.model.Auc;
import datapunk.lake.warming.model.KeyStats;
import datapunk.lake.warming.model.KeyTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Learns which answers will be requested next and prefetches them, within a budget and only where it helps. For one
 * thread.
 */
public final class Warmer {
    private static final int MAX_KEYS = 50_000;
    private static final double THRESHOLD_PAGES = .15;
    /** The {@link WasteBudget} limits them instead, because after a visit only the unread ones are left to count. */
    private static final double MIN_USEFUL_PAGES = 0;

    private static final double MIN_USEFUL_MOVES = .22;
    private static final double MIN_USEFUL = .35;
    private static final long REST_MILLIS = 6 * 3_600_000L;
    private static final int MAX_HOT = 600;

    private final LongSupplier millis;
    private final Cache cache;
    private final KeyTemplates templates = new KeyTemplates();
    private final UserActivities activities = new UserActivities();
    private final Decisions decisions = new Decisions();
    private final KeyStats stats;
    private final FeatureExtractor extractor;
    private final Auc auc = new Auc();
    private final Learners learners;
    private final WasteBudget waste = new WasteBudget();
    private final UsefulnessGuard[] guards = new UsefulnessGuard[CandidateSource.values().length];
    private final ControlComparison comparison = new ControlComparison(FeatureExtractor.strataCount());
    private final LoadLimiter limiter;
    private final PrefetchTracker tracker;
    private final PrefetchScheduler scheduler;
    private final CandidateScorer scorer;
    private final MoveCandidates moveCandidates;
    private final BackgroundCandidates backgroundCandidates;
    private final BackgroundCandidates.CandidateCheck check = new BackgroundCandidates.CandidateCheck() {
        @Override
        public double judge(Candidate candidate) {
            return scorer.score(candidate, scheduler, millis.getAsLong());
        }

        @Override
        public boolean resident(QuestionKey key) {
            return cache.resident(key);
        }
    };
    private WarmerConfig config;
    private long restUntil = Long.MIN_VALUE;

    /** The cache, as the warmer uses it. */
    public interface Cache {
        /** Whether the answer is in memory. */
        boolean resident(QuestionKey key);

        /** Whether nothing may be prefetched at the moment, because the database is busy. */
        boolean busy();

        /** Whether no user is waiting for the database right now, so that suggestions may be loaded. */
        default boolean isIdle() {
            return !busy();
        }

        /**
         * Loads an answer into the staging area.
         *
         * @param done called once, immediately or later, on the warmer's thread
         */
        void load(QuestionKey key, Consumer<LoadResult> done);
    }

    /** How a load ended. */
    public enum Outcome {
        /** Loaded from the database and staged. */
        LOADED,
        /** Staged without asking the database. */
        FROM_REDIS,
        /** Dropped, because a change affected it during the load. */
        STALE,
        /** Another process is loading it. */
        LOADING_ELSEWHERE,
        /** Too large to be kept. */
        TOO_LARGE,
        /** The load failed. */
        FAILED
    }

    /** Result of a load. */
    public record LoadResult(Outcome outcome, long bytes) {}

    /** A warmer that has learned nothing yet. @param millis a clock that only grows */
    public Warmer(WarmerConfig config, Cache cache, LongSupplier millis) {
        this.config = config;
        this.cache = cache;
        this.millis = millis;
        long now = millis.getAsLong();
        WarmerConfig.Budget budget = config.budget();
        WarmerConfig.Thresholds thresholds = config.thresholds();
        stats = new KeyStats(MAX_KEYS, config.seed());
        extractor = new FeatureExtractor(stats, templates);
        learners = Learners.create(thresholds, auc);
        for (CandidateSource source : CandidateSource.values()) {
            guards[source.ordinal()] = switch (source) {
                case MOVES -> new UsefulnessGuard(thresholds.moves(), MIN_USEFUL_MOVES);
                case INVALIDATED, HABIT, RESTART -> new UsefulnessGuard(thresholds.background(), MIN_USEFUL);
                case PAGES -> new UsefulnessGuard(THRESHOLD_PAGES, MIN_USEFUL_PAGES);
            };
        }
        limiter = new LoadLimiter(
                new TokenBucket(budget.perMinute(), budget.burst(), now),
                new TokenBucket(budget.bytesPerMinute(), budget.bytesPerMinute(), now),
                budget.demandShare());
        tracker = new PrefetchTracker(cache, guards, decisions, waste, millis);
        scheduler = new PrefetchScheduler(cache, limiter, budget.inFlight(), decisions, tracker);
        scorer = new CandidateScorer(extractor, learners, guards, decisions);
        moveCandidates = new MoveCandidates(activities, extractor);
        backgroundCandidates = new BackgroundCandidates(stats, MAX_KEYS, templates, activities);
        templates.setTime(now);
        configure(config);
    }

    /**
     * A request of a user that arrives now.
     *
     * @param hit whether it was answered from memory or Redis
     * @param costMillis time a load takes, 0 if unknown
     */
    public void onRequest(QuestionKey key, boolean hit, long bytes, double costMillis) {
        onRequest(key, hit, bytes, costMillis, millis.getAsLong());
    }

    /** A request of a user that was answered. @param arrived when it arrived, by the warmer's clock */
    public void onRequest(QuestionKey key, boolean hit, long bytes, double costMillis, long arrived) {
        long now = now();
        UserActivity activity = activities.findOrCreate(key.user(), now);
        if (!hit || tracker.unread(key)) {
            limiter.countUserLoad(now); // also counts what users would have loaded without warming
        }
        if (!hit) {
            waste.countUserLoad(costMillis);
        }
        if (key.kind() == Kind.OTHER) {
            activities.onRequest(activity, key, arrived);
            return;
        }
        comparison.countRequest(spared(key), extractor.stratum(key, extractor.slot(key), now), hit);
        learners.resolve(key, true);
        tracker.onRequest(key, hit);
        scheduler.onRequest(key, now);
        activities.onRequest(activity, key, arrived).ifPresent(move -> scoreMoves(activity));
        stats.countRequest(templates.hi(key), templates.lo(key), now, bytes, costMillis);
    }

    private void scoreMoves(UserActivity activity) {
        moveCandidates.suggest(activity, candidate -> {
            if (!cache.resident(candidate.key())) {
                check.judge(candidate);
            }
        });
        scheduler.startLoads(millis.getAsLong());
    }

    /** Considers suggestions for results that are not in memory, and starts the loads that are allowed. */
    public void suggest(Collection<Suggestion> suggestions) {
        long now = now();
        suggestions.forEach(suggestion -> scorer.score(suggestion, scheduler, now));
        scheduler.startLoads(now);
    }

    /** A change affected the answer. */
    public void onInvalidation(QuestionKey key) {
        long now = now();
        learners.resolve(key, false);
        tracker.onInvalidation(key);
        int slot = extractor.slot(key);
        if (slot >= 0) {
            stats.invalidated(slot, now);
            backgroundCandidates.invalidated(slot, now);
        }
    }

    /** All keys of a user that have statistics. */
    public Collection<QuestionKey> knownKeys(int user) {
        now();
        KeyTable table = stats.table();
        var known = new ArrayList<QuestionKey>();
        for (int slot = 0; slot < table.bound(); slot++) {
            if (table.taken(slot) && KeyTemplates.user(table.hi(slot)) == user) {
                known.add(templates.key(table.hi(slot), table.lo(slot)));
            }
        }
        return known;
    }

    /** Forgets when a user was active and how the user moves. The statistics of the user's keys stay. */
    public void forgetActivity(int user) {
        activities.remove(user);
    }

    /** New data of the user arrived. */
    public void onIngest(int user) {
        activities.findOrCreate(user, now()).lastIngest(millis.getAsLong());
    }

    /** To be called about once a second. */
    public void tick() {
        long now = now();
        learners.expire(now);
        tracker.expire();
        for (UserActivity activity : activities.all()) {
            if (activities.endBurst(activity, now).isPresent()) {
                scoreMoves(activity);
            }
        }
        backgroundCandidates.tick(now, check);
        rest(now);
        scheduler.startLoads(now);
    }

    /** Switches warming off for six hours if the comparison with the control group shows that it does not help. */
    private void rest(long now) {
        boolean resting = now < restUntil;
        if (!resting && comparison.gainsTooLittle()) {
            restUntil = now + REST_MILLIS;
            comparison.clear();
        }
        boolean on = now >= restUntil;
        scorer.enable(config.moves() && on, config.background() && on);
    }

    private long now() {
        long now = millis.getAsLong();
        templates.setTime(now);
        return now;
    }

    /** Whether the key belongs to the control group, which is never prefetched. */
    public boolean spared(QuestionKey key) {
        return CandidateScorer.spared(key);
    }

    /** State and figures of warming. */
    public WarmerReport report() {
        long now = now();
        return new WarmerReportBuilder(config, scheduler, tracker, comparison)
                .build(guards, limiter.available(now), restUntil, now, new Learning(auc.value(), scorer.scored()));
    }

    /** The last decision on a key, if it is still known. */
    public Optional<Decision> lastDecision(QuestionKey key) {
        return decisions.find(key);
    }

    /** The most requested keys, in this order, without those that are only a hash and cannot be loaded after a restart. */
    public List<QuestionKey> hottest(int n) {
        long now = now();
        KeyTable table = stats.table();
        return IntStream.range(0, table.bound())
                .filter(table::taken)
                .filter(slot -> templates.key(table.hi(slot), table.lo(slot)).kind() != Kind.PAGE)
                .boxed()
                .sorted(Comparator.comparingDouble((Integer slot) -> -stats.requestsLastDay(slot, now))
                        .thenComparing(slot -> slot))
                .limit(n)
                .map(slot -> templates.key(table.hi(slot), table.lo(slot)))
                .toList();
    }

    /** Memory was lost. @param hottest keys to prefetch first; if empty, the most requested ones of the statistics */
    public void onRestart(List<QuestionKey> hottest) {
        long now = now();
        for (QuestionKey key : hottest.isEmpty() ? hottest(MAX_HOT) : hottest) {
            int slot = extractor.slot(key);
            if (slot >= 0) {
                backgroundCandidates.hot(slot, now);
            }
        }
    }

    /** Changes the settings. What was learned stays. */
    public void configure(WarmerConfig config) {
        this.config = config;
        rest(millis.getAsLong());
    }

    /** Everything that was learned, as bytes. */
    public byte[] snapshot() {
        return toSnapshot().write();
    }

    /** Restores what was learned. @throws SnapshotException if the bytes are not a complete snapshot of this version */
    public void restore(byte[] bytes) {
        backgroundCandidates.clear();
        toSnapshot().read(bytes);
    }

    private WarmerSnapshot toSnapshot() {
        return new WarmerSnapshot(learners, stats, activities);
    }
}
