package datapunk.lake.cache.read;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.QuestionRegion;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.cache.read.CacheTiers.Lease;
import datapunk.lake.cache.redis.CachedAnswer;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Loads an answer from the store for a user, and caches it if it is still valid. For one event loop. */
final class StoreLoader {
    /** The timeout for all but tiles. It includes the wait for memory, and ends just before the deadline of the call. */
    private static final long LONG_TIMEOUT_MILLIS = 29_000;

    private final CacheTiers tiers;
    private final LoadsByRegion loadsByRegion;
    private final Function<Question, Future<Answer>> store;
    private final ReadListener listener;
    private final long timeoutMillis;

    /** @param timeoutMillis for tiles */
    StoreLoader(
            CacheTiers tiers,
            LoadsByRegion loadsByRegion,
            Function<Question, Future<Answer>> store,
            ReadListener listener,
            long timeoutMillis) {
        this.tiers = tiers;
        this.loadsByRegion = loadsByRegion;
        this.store = store;
        this.listener = listener;
        this.timeoutMillis = timeoutMillis;
    }

    ReadListener listener() {
        return listener;
    }

    /** Loads an answer. @param lease released in any case */
    Future<Answer> load(Question question, RequestScope scope, Optional<Lease> lease) {
        TraceSpan span = TraceSpan.current();
        return loadsByRegion
                .bulkhead(question)
                .submit(() -> span.enter(() -> scope.enter(() -> loadTimed(question))))
                .onSuccess(cached -> {
                    loadsByRegion.times(question).add(cached.costMillis());
                    listener.fromStore(question, cached.answer(), cached.costMillis());
                    keep(question, cached, lease);
                })
                .onFailure(error -> {
                    if (!scope.isClosed()) {
                        tiers.memory().failed(question);
                    }
                    listener.failed(question);
                    lease.ifPresent(tiers::release);
                })
                .map(CachedAnswer::answer);
    }

    private Future<CachedAnswer> loadTimed(Question question) {
        long startNanos = System.nanoTime();
        long wait = question.region() == QuestionRegion.TILES ? timeoutMillis : LONG_TIMEOUT_MILLIS;
        return store.apply(question)
                .timeout(wait, TimeUnit.MILLISECONDS)
                .recover(error -> Future.failedFuture(error instanceof TimeoutException ? timeoutFault() : error))
                .map(answer -> new CachedAnswer(answer, (System.nanoTime() - startNanos) / 1e6));
    }

    private static RuntimeException timeoutFault() {
        return new Fault(
                        Fault.Category.CAPACITY,
                        "load-timeout",
                        "The query timed out. Try again, or request less data.")
                .exception();
    }

    /**
     * If the answer is newer than what is known, polls the change log before it decides whether the answer is valid.
     */
    private void keep(Question question, CachedAnswer cached, Optional<Lease> lease) {
        Answer answer = cached.answer();
        tiers.catchUp(question.owner(), answer.generation()).onComplete(known -> {
            boolean valid = tiers.history().isValid(question, answer.generation());
            tiers.memory().putLoaded(question, answer, cached.costMillis(), valid);
            if (valid && tiers.belongsInRedis(question)) {
                tiers.fill(question, cached, lease);
            } else {
                lease.ifPresent(tiers::release);
            }
        });
    }
}
