package datapunk.lake.cache.read;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.cache.coherence.Coherence;
import datapunk.lake.cache.coherence.Freshness.Trust;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.warming.Warmer.LoadResult;
import datapunk.lake.warming.Warmer.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Answers questions. First it makes sure that enough is known of other processes' commits. Then it tries memory, an
 * equal question that is already being loaded, Redis, and last the store under a lease. For one event loop.
 */
public final class ReadPath {
    private final Coherence coherence;
    private final MemoryTier memory;
    private final ReadListener listener;
    private final FreshnessGate gate;
    private final StoreLoader storeLoader;
    private final Optional<RedisLoader> redisLoader;
    private final Prefetcher prefetcher;
    private final CacheTiers tiers;
    private final SingleFlight<Answer> singleFlight = new SingleFlight<>();

    /** Connects these parts. */
    public ReadPath(Vertx vertx, Coherence coherence, MemoryTier memory, AnswerLoaders loaders, ReadListener listener) {
        this.coherence = coherence;
        this.memory = memory;
        this.listener = listener;
        this.gate = new FreshnessGate(coherence, InstantSource.system());
        this.tiers = new CacheTiers(coherence, memory);
        var loadsByRegion = new LoadsByRegion(coherence.timing().lease());
        this.storeLoader = new StoreLoader(
                tiers,
                loadsByRegion,
                loaders.onDemand(),
                listener,
                coherence.timing().load());
        this.redisLoader =
                coherence.redis().map(redis -> new RedisLoader(vertx, tiers, loadsByRegion, redis, storeLoader));
        this.prefetcher = new Prefetcher(tiers, redisLoader, loaders.prefetch());
    }

    /** Answers a question. */
    public Future<ServedAnswer> answer(AskSince asked) {
        ConsistencyLevel level = memory.config(asked.question()).level();
        RequestScope request = RequestScope.current();
        RequestScope first = request.openChild();
        return answerOnce(asked, level, first).compose(served -> {
            if (level != ConsistencyLevel.BOUNDED || !isOutdated(asked.question(), served)) {
                return Future.succeededFuture(served);
            }
            first.close();
            return answerOnce(asked, level, request);
        });
    }

    private Future<ServedAnswer> answerOnce(AskSince asked, ConsistencyLevel level, RequestScope request) {
        return gate.pass(asked.question().owner(), level, asked.minGeneration())
                .compose(stale -> read(asked.question(), stale, request));
    }

    /** Whether loading took so long that the answer may be outdated, for instance because the process was suspended. */
    private boolean isOutdated(Question question, ServedAnswer served) {
        return served.staleSince().isEmpty()
                && coherence.freshness().trust(question.owner().shard()) != Trust.FRESH;
    }

    /** Answers in memory are valid, because every known change has removed the answers it affects. */
    private Future<ServedAnswer> read(Question question, Optional<Instant> stale, RequestScope request) {
        Optional<Answer> cached = memory.get(question);
        TraceSpan.current().set("lake.cache.memory", cached.isPresent() ? "hit" : "miss");
        if (cached.isPresent()) {
            listener.fromHeap(question, cached.get());
            return Future.succeededFuture(
                    new ServedAnswer(cached.get(), validGeneration(question, cached.get()), stale));
        }
        if (singleFlight.contains(question)) {
            TraceSpan.current().set("lake.cache.memory", "joined");
            listener.joined(question);
        }
        long startNanos = System.nanoTime();
        return singleFlight
                .join(question, request, scope -> load(question, scope))
                .map(answer -> new ServedAnswer(
                        answer,
                        coherence.history().isValid(question, answer.generation())
                                ? validGeneration(question, answer)
                                : answer.generation(),
                        stale,
                        (System.nanoTime() - startNanos) / 1e6));
    }

    private Future<Answer> load(Question question, RequestScope scope) {
        return redisLoader.isPresent() && tiers.belongsInRedis(question)
                ? redisLoader.get().fetch(question, scope)
                : storeLoader.load(question, scope, Optional.empty());
    }

    private long validGeneration(Question question, Answer answer) {
        return Math.max(coherence.history().applied(question.owner().shard()), answer.generation());
    }

    /** See {@link CacheApi#KEEP}. */
    public Future<?> keep(CacheApi.KeepAnswer computed) {
        Question question = computed.question();
        long generation = computed.answer().generation();
        return gate.pass(question.owner(), ConsistencyLevel.BOUNDED, generation).andThen(_ -> {
            // The lookup counts the request that the answer was computed for.
            if (memory.get(question).isEmpty()) {
                boolean isValid = coherence.history().isValid(question, generation);
                memory.putLoaded(question, computed.answer(), computed.millis(), isValid);
            }
        });
    }

    /** Prefetches an answer. Never fails. @param why a sentence with figures */
    public Future<LoadResult> prefetch(Question question, String why) {
        if (singleFlight.contains(question)) {
            return Future.succeededFuture(new LoadResult(Outcome.STALE, 0));
        }
        return gate.pass(question.owner(), ConsistencyLevel.BOUNDED, 0)
                .compose(stale -> stale.isPresent()
                        ? Future.succeededFuture(new LoadResult(Outcome.FAILED, 0))
                        : prefetcher.prefetch(question, why))
                .otherwise(new LoadResult(Outcome.FAILED, 0));
    }

    /** Whether a user is waiting for a load. */
    public boolean isLoading() {
        return !singleFlight.isEmpty();
    }

    /** Removes the answers that a change affects. */
    public void invalidate(Change change) {
        int removed = memory.invalidate(change::affects, change.generation());
        singleFlight.invalidate(change);
        listener.changed(change, removed);
    }
}
