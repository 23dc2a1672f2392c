package datapunk.lake.cache.read;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.cache.read.CacheTiers.Lease;
import datapunk.lake.cache.redis.AnswerKey;
import datapunk.lake.cache.redis.CachedAnswer;
import datapunk.lake.cache.redis.LookupResult;
import datapunk.lake.cache.redis.RedisTier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Loads an answer from Redis, or from the store under a lease, so that only one process asks the store. A process
 * without the lease checks Redis again until the answer is there or the lease ends, and then tries to get the lease
 * itself. After the time of three leases it asks the store without one. For one event loop.
 */
final class RedisLoader {
    private static final int MIN_PAUSE_MILLIS = 25;
    private static final int MAX_PAUSE_MILLIS = 50;
    /** Waiting ends after the time of this many leases. */
    private static final int MAX_LEASES = 3;

    private final Vertx vertx;
    private final CacheTiers tiers;
    private final LoadsByRegion loadsByRegion;
    private final RedisTier redis;
    private final StoreLoader storeLoader;
    private final String nodeId = UUID.randomUUID().toString();
    private long tokens;

    RedisLoader(Vertx vertx, CacheTiers tiers, LoadsByRegion loadsByRegion, RedisTier redis, StoreLoader storeLoader) {
        this.vertx = vertx;
        this.loadsByRegion = loadsByRegion;
        this.tiers = tiers;
        this.redis = redis;
        this.storeLoader = storeLoader;
    }

    /** Result of a lookup: a valid answer, or the lease to load it, or neither. */
    record Lookup(Optional<CachedAnswer> cached, LookupResult.LeaseState leaseState, Lease lease) {}

    /** The answer for a user. */
    Future<Answer> fetch(Question question, RequestScope scope) {
        return attempt(
                question,
                scope,
                System.nanoTime(),
                loadsByRegion.times(question).leaseMillis());
    }

    private Future<Answer> attempt(Question question, RequestScope scope, long startNanos, long leaseMillis) {
        TraceSpan span = TraceSpan.current();
        return lookUp(question, leaseMillis)
                .compose(lookup -> span.enter(() -> {
                    span.set("lake.cache.redis", lookup.cached().isPresent() ? "hit" : "miss");
                    if (lookup.cached().isPresent()) {
                        return Future.succeededFuture(
                                keep(question, lookup.cached().get()));
                    }
                    boolean isWaiting = lookup.leaseState() == LookupResult.LeaseState.HELD_BY_OTHER
                            && System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(MAX_LEASES * leaseMillis);
                    if (isWaiting) {
                        long pause = ThreadLocalRandom.current().nextLong(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
                        return vertx.timer(pause, TimeUnit.MILLISECONDS)
                                .compose(rested -> attempt(question, scope, startNanos, leaseMillis));
                    }
                    return storeLoader.load(
                            question,
                            scope,
                            lookup.leaseState() == LookupResult.LeaseState.ACQUIRED
                                    ? Optional.of(lookup.lease())
                                    : Optional.empty());
                }));
    }

    private Answer keep(Question question, CachedAnswer cached) {
        tiers.memory().putFromRedis(question, cached.answer(), OptionalDouble.of(cached.costMillis()));
        storeLoader.listener().fromRedis(question, cached.answer(), cached.costMillis());
        return cached.answer();
    }

    /** Looks an answer up, and asks for a lease as long as loads in its region take. */
    Future<Lookup> lookUp(Question question) {
        return lookUp(question, loadsByRegion.times(question).leaseMillis());
    }

    /** Looks an answer up, and polls the change log if Redis knows a newer generation than this process. */
    private Future<Lookup> lookUp(Question question, long leaseMillis) {
        var lease = new Lease(AnswerKey.of(question, tiers.history().version(question)), nodeId + "." + ++tokens);
        return TraceSpan.current()
                .startRemote("redis find")
                .set("db.system.name", "redis")
                .until(() -> redis.find(lease.key(), lease.token(), leaseMillis))
                .compose(result -> tiers.catchUpWithRedis(question.owner(), newest(result))
                        .map(known -> new Lookup(
                                result.cached()
                                        .filter(cached -> tiers.history()
                                                .isValid(
                                                        question,
                                                        cached.answer().generation())),
                                result.leaseState(),
                                lease)));
    }

    private static long newest(LookupResult result) {
        return Math.max(
                result.generation(),
                result.cached().map(cached -> cached.answer().generation()).orElse(0L));
    }
}
