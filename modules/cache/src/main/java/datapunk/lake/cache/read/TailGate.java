package datapunk.lake.cache.read;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.TailApi.TailFolded;
import datapunk.lake.bus.store.live.TailApi.TailGrew;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets questions see the tail: one whose answer an acknowledged message may change waits until that is folded. A strict
 * one does so for the messages of all processes. For one event loop.
 */
public final class TailGate {
    /** Longest wait for a fold, which a large undo can hold up; after it the answer is marked as stale. */
    private static final long PATIENCE_SECONDS = 5;

    private final Function<Owner, Future<?>> fold;
    private final Function<AskSince, Future<ServedAnswer>> next;
    private final Map<Owner, Deque<TailGrew>> unfolded = new HashMap<>();

    /** A gate before some answers. @param fold folds the tail of an account now */
    public TailGate(Function<Owner, Future<?>> fold, Function<AskSince, Future<ServedAnswer>> next) {
        this.fold = fold;
        this.next = next;
    }

    /** Notes a commit to the tail. */
    public void grew(TailGrew commit) {
        unfolded.computeIfAbsent(commit.coming().owner(), _ -> new ArrayDeque<>())
                .add(commit);
    }

    /** Forgets the commits that have left the tail. */
    public void folded(TailFolded folded) {
        unfolded.computeIfPresent(folded.owner(), (_, commits) -> {
            commits.removeIf(commit -> commit.number() <= folded.number());
            return commits.isEmpty() ? null : commits;
        });
    }

    /** Answers a question. */
    public Future<ServedAnswer> answer(AskSince asked, ConsistencyLevel level) {
        Owner owner = asked.question().owner();
        RequestScope scope = RequestScope.current();
        Supplier<Future<ServedAnswer>> answer = () -> scope.enter(() -> next.apply(asked));
        if (level == ConsistencyLevel.STRICT) {
            return fold.apply(owner)
                    .compose(
                            _ -> answer.get(),
                            error -> AccountApi.isMoving(error)
                                    ? answerStale(answer, Optional.of(Instant.now()))
                                    : Future.failedFuture(error));
        }
        Deque<TailGrew> commits = unfolded.get(owner);
        Optional<Instant> missing = commits == null
                ? Optional.empty()
                : commits.stream()
                        .filter(commit -> commit.coming().affects(asked.question()))
                        .findFirst()
                        .map(TailGrew::at);
        if (missing.isEmpty()) {
            return answer.get();
        }
        return fold.apply(owner)
                .timeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .compose(_ -> answer.get(), _ -> answerStale(answer, missing));
    }

    private static Future<ServedAnswer> answerStale(Supplier<Future<ServedAnswer>> answer, Optional<Instant> since) {
        return answer.get()
                .map(served -> new ServedAnswer(
                        served.answer(),
                        served.generation(),
                        served.staleSince().or(() -> since),
                        served.loadMillis()));
    }
}
