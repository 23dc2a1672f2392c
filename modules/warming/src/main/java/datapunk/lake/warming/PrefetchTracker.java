package datapunk.lake.warming;

import datapunk.lake.warming.Decision.CandidateState;
import datapunk.lake.warming.guard.UsefulnessGuard;
import datapunk.lake.warming.guard.WasteBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks which prefetched answers are read, and counts the useful and the wasted ones. */
final class PrefetchTracker {
    private static final long UNREAD_MILLIS_MOVES = 5 * 60_000;
    private static final long UNREAD_MILLIS = 20 * 60_000;
    private static final long WASTED_MILLIS = 6 * 3_600_000L;

    private final Warmer.Cache cache;
    private final UsefulnessGuard[] guards;
    private final Decisions decisions;
    private final WasteBudget waste;
    private final LongSupplier millis;
    private final Map<QuestionKey, Prefetched> unread = new HashMap<>();
    private final Deque<Prefetched> dueMoves = new ArrayDeque<>();
    private final Deque<Prefetched> due = new ArrayDeque<>();
    private final Deque<Prefetched> overdue = new ArrayDeque<>();
    private final long[] loads = new long[CandidateSource.values().length];
    private final long[] useful = new long[CandidateSource.values().length];
    private long wasted;

    private static final class Prefetched {
        final QuestionKey key;
        final int source;
        final long loadedAt;
        final long charged;
        boolean countedUnread;

        Prefetched(QuestionKey key, int source, long loadedAt, long charged) {
            this.charged = charged;
            this.key = key;
            this.source = source;
            this.loadedAt = loadedAt;
        }
    }

    PrefetchTracker(
            Warmer.Cache cache, UsefulnessGuard[] guards, Decisions decisions, WasteBudget waste, LongSupplier millis) {
        this.waste = waste;
        this.cache = cache;
        this.guards = guards;
        this.decisions = decisions;
        this.millis = millis;
    }

    long now() {
        return millis.getAsLong();
    }

    WasteBudget waste() {
        return waste;
    }

    /**
     * An answer was prefetched.
     *
     * @param requested whether a user requested it during the load
     * @param charged milliseconds that were taken from the {@link WasteBudget}
     */
    void onLoad(QuestionKey key, CandidateSource source, boolean requested, long charged) {
        loads[source.ordinal()]++;
        if (requested) {
            waste.countRead(charged);
            guards[source.ordinal()].useful(now());
            return;
        }
        var prefetched = new Prefetched(key, source.ordinal(), now(), charged);
        Prefetched before = unread.put(key, prefetched);
        if (before != null) {
            countWasted(before);
        }
        (source == CandidateSource.MOVES ? dueMoves : due).add(prefetched);
    }

    /** A user requested a key. */
    void onRequest(QuestionKey key, boolean hit) {
        Prefetched prefetched = unread.remove(key);
        if (prefetched == null) {
            return;
        }
        if (!hit) {
            countWasted(prefetched);
            return;
        }
        useful[prefetched.source]++;
        waste.countRead(prefetched.charged);
        decisions.update(key, CandidateState.USEFUL);
        if (prefetched.countedUnread) {
            guards[prefetched.source].countLateRead();
        } else {
            guards[prefetched.source].useful(now());
        }
    }

    /** A change affected the answer to a key. */
    void onInvalidation(QuestionKey key) {
        Prefetched prefetched = unread.remove(key);
        if (prefetched != null) {
            countWasted(prefetched);
        }
    }

    private void countWasted(Prefetched prefetched) {
        wasted++;
        decisions.update(prefetched.key, CandidateState.WASTED);
        countUnread(prefetched);
    }

    private void countUnread(Prefetched prefetched) {
        if (!prefetched.countedUnread) {
            prefetched.countedUnread = true;
            guards[prefetched.source].unread(now());
        }
    }

    /**
     * Counts answers as unread when nobody has read them for a while, and as wasted after hours or when they were
     * evicted.
     */
    void expire() {
        long now = now();
        checkDue(dueMoves, now - UNREAD_MILLIS_MOVES);
        checkDue(due, now - UNREAD_MILLIS);
        for (Prefetched next = pollLoadedBefore(overdue, now - WASTED_MILLIS);
                next != null;
                next = pollLoadedBefore(overdue, now - WASTED_MILLIS)) {
            if (unread.remove(next.key, next)) {
                countWasted(next);
            }
        }
    }

    private void checkDue(Deque<Prefetched> queue, long before) {
        for (Prefetched next = pollLoadedBefore(queue, before); next != null; next = pollLoadedBefore(queue, before)) {
            if (unread.get(next.key) != next) {
                continue;
            }
            if (cache.resident(next.key)) {
                countUnread(next);
                overdue.add(next);
            } else {
                unread.remove(next.key);
                countWasted(next);
            }
        }
    }

    private static @Nullable Prefetched pollLoadedBefore(Deque<Prefetched> queue, long before) {
        Prefetched first = queue.peek();
        return first == null || first.loadedAt > before ? null : queue.poll();
    }

    /** Whether it was prefetched and nobody has read it yet. */
    boolean unread(QuestionKey key) {
        return unread.containsKey(key);
    }

    long loads(CandidateSource source) {
        return loads[source.ordinal()];
    }

    long useful(CandidateSource source) {
        return useful[source.ordinal()];
    }

    long useful() {
        long sum = 0;
        for (long n : useful) {
            sum += n;
        }
        return sum;
    }

    long wasted() {
        return wasted;
    }
}
