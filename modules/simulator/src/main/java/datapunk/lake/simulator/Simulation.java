package datapunk.lake.simulator;

import datapunk.lake.bus.store.Change;
import datapunk.lake.cache.log.EventKind;
import datapunk.lake.cache.policy.ValueCost;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.cache.region.PutResult;
import datapunk.lake.cache.region.Region;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.cache.region.RemovalReason;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.Warmer.LoadResult;
import datapunk.lake.warming.Warmer.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Replays one trace with one contender. It uses a real {@link Region}, a clock that jumps from event to event and stops
 * at every second for the warmer, and a database that takes as long as the trace says. An answer loaded for a user is
 * in memory at once. A prefetched one arrives when its load ends, and users who ask for it meanwhile wait.
 */
final class Simulation implements Warmer.Cache {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final double FROM_MEMORY_MILLIS = 1;
    private static final int HOTTEST = 600;
    /** Number of running loads for users from which on the database counts as busy: 60 % of 16 connections. */
    private static final int BUSY_LOADS = 10;

    private final Trace trace;
    private final Contender contender;
    private final ReplaySettings settings;
    private final PrefetchStrategy strategy;
    private final boolean ticks;
    private final Meter meter;
    private final QuestionMapper mapper = new QuestionMapper();
    private final PriorityQueue<PendingPrefetch> pendingByEnd = new PriorityQueue<>(
            Comparator.comparingLong(PendingPrefetch::end).thenComparingLong(PendingPrefetch::number));
    private final Map<QuestionKey, PendingPrefetch> pendingByKey = new HashMap<>();
    private final PriorityQueue<Long> userLoads = new PriorityQueue<>();
    /** Prefetched answers that nobody has read yet, with the time of their load. */
    private final Map<QuestionKey, Long> unread = new HashMap<>();

    private final List<Event> commit = new ArrayList<>();
    private Region<QuestionKey, Boolean> region;
    private long now;
    private long nextTick;
    private long nextNumber;

    /** A running prefetch. */
    private static final class PendingPrefetch {
        final long startedAt;
        final long end;
        final long number;
        final QuestionKey key;
        final ValueCost valueCost;
        final Consumer<LoadResult> done;
        boolean stale;
        boolean awaited;

        PendingPrefetch(long startedAt, long number, QuestionKey key, ValueCost valueCost, Consumer<LoadResult> done) {
            this.startedAt = startedAt;
            this.end = startedAt + (long) Math.ceil(valueCost.costMillis());
            this.number = number;
            this.key = key;
            this.valueCost = valueCost;
            this.done = done;
        }

        long end() {
            return end;
        }

        long number() {
            return number;
        }
    }

    Simulation(Trace trace, Contender contender, ReplaySettings settings) {
        this.trace = trace;
        this.contender = contender;
        this.settings = settings;
        this.now = trace.begin();
        this.nextTick = now + SECOND;
        this.meter = new Meter(trace, settings.learnDays());
        this.region = emptyRegion();
        this.strategy = contender
                .prefetch()
                .map(factory -> factory.create(this, () -> now, trace))
                .orElseGet(NoPrefetch::new);
        this.ticks = contender.prefetch().isPresent();
    }

    private Region<QuestionKey, Boolean> emptyRegion() {
        var config = new RegionConfig(
                "replay",
                contender.policy(),
                contender.unbounded() ? RegionConfig.MAX_BYTES : settings.bytes(),
                Duration.ZERO,
                ConsistencyLevel.BOUNDED,
                settings.staging(),
                false,
                contender.prefetch().isPresent());
        return new Region<>(config, () -> now, this::onRemoved);
    }

    private void onRemoved(QuestionKey key, RemovalReason reason) {
        unread.remove(key);
    }

    ReplayReport run() {
        for (var events = trace.events(); events.hasNext(); ) {
            Event event = events.next();
            if (!commit.isEmpty() && !sameCommit(commit.getLast(), event)) {
                applyCommit();
            }
            advance(event.millis());
            switch (event.kind()) {
                case REQUEST -> request(event);
                case INVALIDATE -> commit.add(event);
                case INGEST -> strategy.onIngest(event.key().user());
                case RESTART_L1, RESTART_ALL -> restart(event);
            }
        }
        applyCommit();
        return meter.report(contender.name(), strategy, settings.quietFrom());
    }

    private static boolean sameCommit(Event one, Event other) {
        return other.kind() == EventKind.INVALIDATE
                && one.millis() == other.millis()
                && one.key().user() == other.key().user();
    }

    private void advance(long to) {
        while (ticks) {
            PendingPrefetch first = pendingByEnd.peek();
            if (first != null && first.end <= Math.min(nextTick, to)) {
                pendingByEnd.remove();
                now = Math.max(now, first.end);
                finish(first);
            } else if (nextTick <= to) {
                now = nextTick;
                nextTick += SECOND;
                strategy.tick();
                if (now % MINUTE == 0) {
                    region.warming(strategy.isActive());
                }
            } else {
                break;
            }
        }
        now = to;
    }

    private void request(Event event) {
        QuestionKey key = event.key();
        boolean hit = region.get(key).isPresent();
        PendingPrefetch prefetch = pendingByKey.get(key);
        double wait = FROM_MEMORY_MILLIS;
        if (hit) {
            Long loaded = unread.remove(key);
            if (loaded != null) {
                meter.useful(now, loaded);
            }
        } else if (prefetch != null && !prefetch.stale) {
            prefetch.awaited = true;
            wait += prefetch.end - now;
            meter.late(now);
        } else {
            wait += event.loadMillis();
            meter.query(now, event.loadMillis());
            userLoads.add(now + (long) event.loadMillis());
            region.put(key, true, new ValueCost(event.bytes(), event.loadMillis()));
        }
        meter.read(event, hit, wait);
        strategy.onRequest(event, hit);
    }

    /** Removes the answers that a commit changed. */
    private void applyCommit() {
        if (commit.isEmpty()) {
            return;
        }
        List<QuestionKey> keys = commit.stream().map(Event::key).toList();
        commit.clear();
        switch (settings.scope()) {
            case EXACT -> keys.forEach(this::invalidate);
            case PRODUCT -> {
                Change change = mapper.changeOf(keys);
                invalidateAffected(keys.getFirst().user(), key -> change.affects(mapper.questionOf(key)));
            }
            case OWNER -> invalidateAffected(keys.getFirst().user(), key -> true);
        }
    }

    private void invalidate(QuestionKey key) {
        region.remove(key);
        PendingPrefetch prefetch = pendingByKey.get(key);
        if (prefetch != null) {
            prefetch.stale = true;
        }
        strategy.onInvalidation(key);
    }

    private void invalidateAffected(int user, Predicate<QuestionKey> isAffected) {
        Set<QuestionKey> resident = new HashSet<>();
        region.removeIf(key -> key.user() == user && isAffected.test(key) && resident.add(key));
        pendingByKey.values().stream()
                .filter(f -> f.key.user() == user && isAffected.test(f.key))
                .forEach(f -> f.stale = true);
        for (QuestionKey key : strategy.knownKeys(user)) {
            if (isAffected.test(key)) {
                resident.remove(key);
                strategy.onInvalidation(key);
            }
        }
        resident.forEach(strategy::onInvalidation);
    }

    private void restart(Event event) {
        List<QuestionKey> hottest = region.hottest(HOTTEST);
        region = emptyRegion();
        unread.clear();
        userLoads.clear();
        List<PendingPrefetch> lost = List.copyOf(pendingByEnd);
        pendingByEnd.clear();
        pendingByKey.clear();
        lost.forEach(f -> f.done.accept(new LoadResult(Outcome.FAILED, 0)));
        if (event.kind() == EventKind.RESTART_ALL) {
            meter.restarted(now);
        }
        strategy.onRestart(hottest);
    }

    private void finish(PendingPrefetch prefetch) {
        pendingByKey.remove(prefetch.key, prefetch);
        if (prefetch.stale) {
            prefetch.done.accept(new LoadResult(Outcome.STALE, 0));
            return;
        }
        PutResult result = PutResult.KEPT;
        if (prefetch.awaited) {
            region.put(prefetch.key, true, prefetch.valueCost);
        } else if (!region.contains(prefetch.key)) {
            result = region.stage(prefetch.key, true, prefetch.valueCost);
            if (result == PutResult.KEPT) {
                unread.put(prefetch.key, prefetch.startedAt);
            }
        }
        Outcome outcome = result == PutResult.KEPT ? Outcome.LOADED : Outcome.TOO_LARGE;
        prefetch.done.accept(new LoadResult(outcome, prefetch.valueCost.bytes()));
    }

    @Override
    public boolean resident(QuestionKey key) {
        return region.contains(key);
    }

    @Override
    public boolean busy() {
        while (!userLoads.isEmpty() && userLoads.peek() <= now) {
            userLoads.remove();
        }
        return userLoads.size() >= BUSY_LOADS;
    }

    @Override
    public void load(QuestionKey key, Consumer<LoadResult> done) {
        ValueCost valueCost = trace.worth(key);
        meter.prefetched(now, valueCost);
        var prefetch = new PendingPrefetch(now, nextNumber++, key, valueCost, done);
        pendingByEnd.add(prefetch);
        pendingByKey.put(key, prefetch);
    }
}
