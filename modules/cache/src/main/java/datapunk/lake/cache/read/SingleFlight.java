package datapunk.lake.cache.read;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.SharedScope;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Joins equal questions, so that each answer is loaded only once at a time. After a change that affects the answer, new
 * questions no longer join the old load. For one thread.
 */
final class SingleFlight<T> {
    private final Map<Question, Load<T>> inFlight = new HashMap<>();

    private record Load<T>(Future<T> result, SharedScope requests) {}

    /** The running load for this question, or a new one. Its scope stays open as long as that of any request. */
    Future<T> join(Question question, RequestScope request, Function<RequestScope, Future<T>> load) {
        Load<T> running = inFlight.get(question);
        if (running != null && running.requests().tryJoin(request)) {
            return running.result();
        }
        var requests = new SharedScope(request);
        var started = new Load<>(load.apply(requests.scope()), requests);
        if (!started.result().isComplete()) {
            inFlight.put(question, started);
            started.result().onComplete(done -> inFlight.remove(question, started));
        }
        return started.result();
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
