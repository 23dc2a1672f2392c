package datapunk.lake.simulator;

import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.WarmerConfig.Budget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Loads keys from a queue within the same budget as the warmer.
 */
final class BudgetedLoader {
    private static final double MINUTE = 60_000;

    private final Warmer.Cache cache;
    private final LongSupplier millis;
    private final Trace trace;
    private final Budget budget = Budget.DEFAULT;
    private final Deque<QuestionKey> queue = new ArrayDeque<>();
    private final Set<QuestionKey> waiting = new HashSet<>();
    private final Set<QuestionKey> inFlight = new HashSet<>();
    private double loads = budget.burst();
    private double bytes = budget.bytesPerMinute();
    private long last;

    BudgetedLoader(Warmer.Cache cache, LongSupplier millis, Trace trace) {
        this.cache = cache;
        this.millis = millis;
        this.trace = trace;
        this.last = millis.getAsLong();
    }

    void enqueue(QuestionKey key) {
        if (waiting.add(key)) {
            queue.addLast(key);
        }
    }

    void tick() {
        long now = millis.getAsLong();
        double minutes = (now - last) / MINUTE;
        loads = Math.min(budget.burst(), loads + minutes * budget.perMinute());
        bytes = Math.min(budget.bytesPerMinute(), bytes + minutes * budget.bytesPerMinute());
        last = now;
        while (inFlight.size() < budget.inFlight() && loads >= 1 && bytes > 0 && !queue.isEmpty()) {
            QuestionKey key = queue.removeFirst();
            waiting.remove(key);
            if (!cache.resident(key) && inFlight.add(key)) {
                loads--;
                bytes -= trace.worth(key).bytes();
                cache.load(key, result -> {
                    inFlight.remove(key);
                    tick();
                });
            }
        }
    }
}
