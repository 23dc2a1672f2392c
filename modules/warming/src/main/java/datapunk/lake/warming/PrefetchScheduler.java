package datapunk.lake.warming;

import datapunk.lake.warming.Decision.CandidateState;
import datapunk.lake.warming.Warmer.LoadResult;
import datapunk.lake.warming.Warmer.Outcome;
import datapunk.lake.warming.WarmerReport.PrefetchCounts;
import datapunk.lake.warming.guard.LoadLimiter;
import datapunk.lake.warming.guard.LoadQueue;
import datapunk.lake.warming.guard.LoadQueue.QueuedLoad;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Prefetches queued candidates, within the budget and while the database is not busy. */
final class PrefetchScheduler {
    private static final long MAX_WAIT_MOVES = 20_000;
    private static final long MAX_WAIT = 60_000;
    private static final int MAX_FAILURES = 3;
    private static final long PAUSE_AFTER_FAILURES = 60_000;
    private static final long TOO_LARGE_MILLIS = 6 * 3_600_000L;
    private static final int MAX_TOO_LARGE = 2_048;

    private final Warmer.Cache cache;
    private final LoadLimiter limiter;
    private final int maxInFlight;
    private final Decisions decisions;
    private final PrefetchTracker tracker;
    private final LoadQueue<QuestionKey, CandidateSource> queue = new LoadQueue<>();
    /** Suggestions by their probability. They have their own budget. */
    private final LoadQueue<QuestionKey, CandidateSource> suggested = new LoadQueue<>();

    private final Map<QuestionKey, Boolean> inFlight = new HashMap<>();
    private final Map<QuestionKey, Long> tooLarge = new LinkedHashMap<>();
    private long loads;
    private long late;
    private int failures;
    private long pausedUntil = Long.MIN_VALUE;
    private boolean paused;
    private boolean starting;

    PrefetchScheduler(
            Warmer.Cache cache, LoadLimiter limiter, int maxInFlight, Decisions decisions, PrefetchTracker tracker) {
        this.cache = cache;
        this.limiter = limiter;
        this.maxInFlight = maxInFlight;
        this.decisions = decisions;
        this.tracker = tracker;
    }

    /** Queues a candidate. @return what happened to it */
    CandidateState offer(QuestionKey key, CandidateSource source, double worth, long now) {
        if (inFlight.containsKey(key)) {
            return CandidateState.LOADING;
        }
        if (now < tooLarge.getOrDefault(key, now)) {
            return CandidateState.TOO_LARGE;
        }
        boolean move = source == CandidateSource.MOVES;
        double value = move ? 4 * worth : worth;
        long until = now + (source.followsUser() ? MAX_WAIT_MOVES : MAX_WAIT);
        return (source == CandidateSource.PAGES ? suggested : queue).offer(key, source, value, until, now)
                ? CandidateState.QUEUED
                : CandidateState.QUEUE_FULL;
    }

    /** Starts as many loads as are allowed. */
    void startLoads(long now) {
        if (starting) {
            return; // called by a load that ended at once; the running loop continues
        }
        starting = true;
        try {
            startSuggested(now);
            startAllowed(now);
        } finally {
            starting = false;
        }
    }

    /** Loads one suggestion at a time, so that the next click does not have to share the processors with many. */
    private void startSuggested(long now) {
        while (now >= pausedUntil && inFlight.isEmpty() && !suggested.isEmpty() && cache.isIdle()) {
            QueuedLoad<QuestionKey, CandidateSource> next = Objects.requireNonNull(suggested.poll());
            if (next.until() < now || !tracker.waste().allows(next.value())) {
                decisions.update(next.key(), CandidateState.EXPIRED);
            } else if (!cache.resident(next.key())) {
                begin(next, now);
            }
        }
    }

    private void startAllowed(long now) {
        paused = now < pausedUntil || cache.busy();
        while (!paused
                && now >= pausedUntil
                && inFlight.size() < maxInFlight
                && !queue.isEmpty()
                && limiter.allows(now)) {
            QueuedLoad<QuestionKey, CandidateSource> next = queue.poll();
            if (next == null) {
                return;
            }
            if (next.until() < now) {
                decisions.update(next.key(), CandidateState.EXPIRED);
            } else if (!cache.resident(next.key()) && !inFlight.containsKey(next.key())) {
                begin(next, now);
            }
        }
    }

    private void begin(QueuedLoad<QuestionKey, CandidateSource> next, long now) {
        inFlight.put(next.key(), false);
        if (next.note() != CandidateSource.PAGES) {
            limiter.begin(now);
        }
        decisions.update(next.key(), CandidateState.LOADING);
        cache.load(next.key(), result -> onLoadEnd(next, result, now));
    }

    private void onLoadEnd(QueuedLoad<QuestionKey, CandidateSource> load, LoadResult result, long begun) {
        Boolean requested = inFlight.remove(load.key());
        if (requested == null) {
            return; // the result was already reported
        }
        long now = tracker.now();
        boolean query = result.outcome() != Outcome.FROM_REDIS && result.outcome() != Outcome.LOADING_ELSEWHERE;
        long charged = load.note() == CandidateSource.PAGES ? now - begun : 0;
        tracker.waste().countPrefetch(charged);
        if (load.note() != CandidateSource.PAGES) {
            limiter.end(query, result.bytes(), now);
        }
        CandidateState state = switch (result.outcome()) {
            case LOADED -> CandidateState.LOADED;
            case FROM_REDIS -> CandidateState.FROM_REDIS;
            case STALE -> CandidateState.STALE;
            case LOADING_ELSEWHERE -> CandidateState.LOADING_ELSEWHERE;
            case TOO_LARGE -> CandidateState.TOO_LARGE;
            case FAILED -> CandidateState.FAILED;
        };
        decisions.update(load.key(), state);
        failures = result.outcome() == Outcome.FAILED ? failures + 1 : 0;
        if (failures >= MAX_FAILURES) {
            pausedUntil = now + PAUSE_AFTER_FAILURES;
            failures = 0;
        }
        if (result.outcome() == Outcome.TOO_LARGE) {
            addTooLarge(load.key(), now);
        } else if (result.outcome() == Outcome.LOADED || result.outcome() == Outcome.FROM_REDIS) {
            loads++;
            tracker.onLoad(load.key(), load.note(), requested, charged);
        }
        startLoads(now);
    }

    private void addTooLarge(QuestionKey key, long now) {
        tooLarge.values().removeIf(until -> until <= now);
        if (tooLarge.size() < MAX_TOO_LARGE) {
            tooLarge.put(key, now + TOO_LARGE_MILLIS);
        }
    }

    /** A user requested a key. */
    void onRequest(QuestionKey key, long now) {
        boolean wasSuggested = suggested.remove(key);
        if (queue.remove(key) || wasSuggested) {
            late++;
            decisions.update(key, CandidateState.TOO_LATE);
        } else if (Boolean.FALSE.equals(inFlight.get(key))) {
            inFlight.put(key, true);
            late++;
        }
    }

    /** Whether loading was paused at the last attempt, because of failures or a busy database. */
    boolean paused() {
        return paused;
    }

    PrefetchCounts counts() {
        return new PrefetchCounts(loads, tracker.useful(), tracker.wasted(), late);
    }
}
