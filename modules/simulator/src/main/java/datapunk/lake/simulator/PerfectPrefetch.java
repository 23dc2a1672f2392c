package datapunk.lake.simulator;

import datapunk.lake.cache.log.EventKind;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Knows the requests of the next fifteen minutes, and prefetches those that would miss, within the same budget as the
 * warmer. Half a minute before a request it checks again, because the answer may have been evicted. No prediction can
 * do better.
 */
final class PerfectPrefetch implements PrefetchStrategy {
    private static final long LOOK_AHEAD = 15 * 60_000;
    private static final long SOON = 30_000;

    private final Warmer.Cache cache;
    private final LongSupplier millis;
    private final BudgetedLoader loader;
    private final Iterator<Event> future;
    private final Deque<Event> far = new ArrayDeque<>();
    private final Deque<Event> soon = new ArrayDeque<>();
    private final Map<QuestionKey, Deque<EventKind>> upcoming = new HashMap<>();
    private int upcomingRestarts;

    PerfectPrefetch(Warmer.Cache cache, LongSupplier millis, Trace trace) {
        this.cache = cache;
        this.millis = millis;
        this.loader = new BudgetedLoader(cache, millis, trace);
        this.future = trace.events();
    }

    @Override
    public void tick() {
        long now = millis.getAsLong();
        while (!soon.isEmpty() && soon.getFirst().millis() <= now) {
            leave(soon.removeFirst());
        }
        while (!far.isEmpty() && far.getFirst().millis() <= now + SOON) {
            soon.addLast(far.removeFirst());
            enqueueIfMissed(soon.getLast().key());
        }
        while (future.hasNext() && (far.isEmpty() || far.getLast().millis() < now + LOOK_AHEAD)) {
            enter(future.next());
        }
        loader.tick();
    }

    private void enter(Event event) {
        far.addLast(event);
        switch (event.kind()) {
            case REQUEST, INVALIDATE -> {
                upcoming.computeIfAbsent(event.key(), k -> new ArrayDeque<>()).addLast(event.kind());
                enqueueIfMissed(event.key());
            }
            case RESTART_ALL, RESTART_L1 -> upcomingRestarts++;
            case INGEST -> {}
        }
    }

    private void leave(Event event) {
        switch (event.kind()) {
            case REQUEST, INVALIDATE -> {
                upcoming.computeIfPresent(event.key(), (key, events) -> {
                    events.removeFirst();
                    return events.isEmpty() ? null : events;
                });
                enqueueIfMissed(event.key());
            }
            case RESTART_ALL, RESTART_L1 -> {
                upcomingRestarts--;
                soon.forEach(e -> enqueueIfMissed(e.key()));
                far.forEach(e -> enqueueIfMissed(e.key()));
            }
            case INGEST -> {}
        }
    }

    private void enqueueIfMissed(QuestionKey key) {
        Deque<EventKind> events = upcoming.get(key);
        if (events != null && events.getFirst() == EventKind.REQUEST && upcomingRestarts == 0 && !cache.resident(key)) {
            loader.enqueue(key);
        }
    }

    @Override
    public void onRequest(Event request, boolean hit) {}

    @Override
    public void onInvalidation(QuestionKey key) {}

    @Override
    public void onIngest(int user) {}

    @Override
    public void onRestart(List<QuestionKey> hottest) {}
}
