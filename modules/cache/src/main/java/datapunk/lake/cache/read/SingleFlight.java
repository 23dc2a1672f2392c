package datapunk.lake.cache.read;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Joins equal questions, so that each answer is loaded only once at a time. After a change that affects the answer, new
 * questions no longer join the old load. For one thread.
 */
final class SingleFlight<T> {
    private final Map<Question, Future<T>> inFlight = new HashMap<>();

    /** The running load for this question, or a new one. */
    Future<T> join(Question question, Supplier<Future<T>> load) {
        Future<T> running = inFlight.get(question);
        if (running != null) {
            return running;
        }
        Future<T> started = load.get();
        if (!started.isComplete()) {
            inFlight.put(question, started);
            started.onComplete(done -> inFlight.remove(question, started));
        }
        return started;
    }

    /** Whether this question is being loaded. */
    boolean contains(Question question) {
        return inFlight.containsKey(question);
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    /** Later questions do not join a load that began before this change. */
    void invalidate(Change change) {
        inFlight.keySet().removeIf(change::affects);
    }
}
