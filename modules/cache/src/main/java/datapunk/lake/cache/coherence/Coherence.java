package datapunk.lake.cache.coherence;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreApi.CatchUp;
import datapunk.lake.bus.store.StoreApi.CaughtUp;
import datapunk.lake.cache.redis.RedisTier;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Keeps track of the commits of all processes. It receives hints, polls the change log after each hint and every few
 * seconds in any case, and tells the other processes of this one's commits. For one event loop.
 */
public final class Coherence implements RedisHintSubscriber.Listener {
    /**
     * Time between polls while hints arrive. A poll may start a tenth of a second late, because {@link #tick} runs that
     * often.
     */
    private static final long POLL_MILLIS = 4_900;
    /** Time between polls while no hints arrive, or while the database is away. */
    private static final long FAST_POLL_MILLIS = 900;

    private static final long HEARTBEAT_MILLIS = 1_000;
    private static final long QUIET_MILLIS = 30_000;
    /** Owners without a question for this time are no longer polled, until the next question. */
    private static final long IDLE_MILLIS = 15 * 60_000;

    private final Timing timing;
    private final LongSupplier millis;
    private final Consumer<Change> apply;
    private final ChangeHistory history = new ChangeHistory();
    private final Freshness freshness;
    private final ChangeLogPoller poller;
    private final Optional<RedisTier> redis;
    private final Optional<RedisHintSubscriber> subscriber;
    private final Map<Owner, Long> lastAsked = new HashMap<>();
    private long lastQuestion;
    private long lastPoll = Long.MIN_VALUE / 2;
    private long lastHeartbeat = Long.MIN_VALUE / 2;

    /** Address of Redis. */
    public record RedisAddress(Vertx vertx, String url) {}

    /**
     * Starts without any known change.
     *
     * @param log polls the change log
     * @param apply removes the answers that a change affects
     */
    public Coherence(
            Timing timing,
            Function<CatchUp, Future<CaughtUp>> log,
            Consumer<Change> apply,
            Optional<RedisAddress> redisAddress) {
        this.timing = timing;
        this.millis = timing.clock();
        this.apply = apply;
        this.freshness = new Freshness(millis);
        this.redis = redisAddress.map(address -> new RedisTier(address.vertx(), address.url(), millis, timing.redis()));
        this.subscriber =
                redisAddress.map(address -> new RedisHintSubscriber(address.vertx(), address.url(), millis, this));
        this.poller = new ChangeLogPoller(
                log,
                history,
                freshness,
                millis,
                new ChangeLogPoller.PollListener(lake -> redis.ifPresent(tier -> tier.setLake(lake)), apply));
    }

    /** The clock, and the timeouts. */
    public Timing timing() {
        return timing;
    }

    /** The known changes, which show whether an answer is valid. */
    public ChangeHistory history() {
        return history;
    }

    /** How recent that knowledge is. */
    public Freshness freshness() {
        return freshness;
    }

    /** The poller of the change log. */
    public ChangeLogPoller poller() {
        return poller;
    }

    /** Redis, if there is one. */
    public Optional<RedisTier> redis() {
        return redis;
    }

    /** Whether hints arrive over Redis at the moment. */
    public boolean receivesHints() {
        return subscriber.isPresent() && subscriber.get().isAlive();
    }

    /** Stops polling a deleted account, and deletes its keys in Redis. Never fails. */
    public Future<?> purge(Owner owner) {
        lastAsked.remove(owner);
        return redis.isPresent() ? redis.get().purge(owner.shard()) : Future.succeededFuture();
    }

    /** To be called for each question: its owner is polled from now on. */
    public void asked(Owner owner) {
        lastQuestion = millis.getAsLong();
        lastAsked.put(owner, lastQuestion);
    }

    /**
     * The store published a change. If no hint had announced it, it was committed in this process, so the others are
     * told.
     */
    public void changed(Change change) {
        int shard = change.owner().shard();
        if (history.knows(shard) && change.generation() <= history.applied(shard) && !change.isEverything()) {
            return;
        }
        boolean isNew = change.generation() > history.newestHinted(shard);
        apply.accept(history.apply(change));
        if (isNew) {
            redis.ifPresent(tier -> tier.publish(shard, change.generation()));
        }
    }

    @Override
    public void committed(int shard, long generation) {
        if (history.recordHint(shard, generation)) {
            poller.pollFromNow(new Owner(shard));
        }
    }

    @Override
    public void connected() {
        poll();
    }

    @Override
    public void disconnected() {
        poll();
    }

    /** Whether nobody has asked for a while and all is well, so that one {@link #tick} a second is enough. */
    public boolean isQuiet() {
        return millis.getAsLong() - lastQuestion > QUIET_MILLIS && slowPollSuffices();
    }

    /** To be called ten times a second. */
    public void tick() {
        long now = millis.getAsLong();
        redis.ifPresent(tier -> {
            boolean was = tier.up();
            tier.probe(this::visitGenerations).onSuccess(up -> pollIfBack(was, up));
            tier.channel().ifPresent(channel -> subscriber.ifPresent(source -> source.tick(channel)));
            if (now - lastHeartbeat >= HEARTBEAT_MILLIS) {
                lastHeartbeat = now;
                tier.sendHeartbeat();
            }
        });
        if (now - lastPoll >= (slowPollSuffices() ? POLL_MILLIS : FAST_POLL_MILLIS)) {
            poll();
        }
    }

    private void pollIfBack(boolean was, boolean up) {
        if (up && !was) {
            poll();
        }
    }

    /** Whether the slow polling interval is enough. */
    private boolean slowPollSuffices() {
        boolean helped = redis.isEmpty() || redis.get().up() && receivesHints();
        return helped && !poller.failing();
    }

    private void visitGenerations(RedisTier.KnownGenerations.GenerationVisitor generationVisitor) {
        for (Owner owner : lastAsked.keySet()) {
            if (history.knows(owner.shard())) {
                generationVisitor.visit(owner.shard(), history.applied(owner.shard()));
            }
        }
    }

    private void poll() {
        lastPoll = millis.getAsLong();
        lastAsked.values().removeIf(at -> lastPoll - at > IDLE_MILLIS);
        poller.pollAll(List.copyOf(lastAsked.keySet()));
    }

    /** Closes the connections. */
    public Future<?> close() {
        Future<Void> none = Future.succeededFuture();
        return Future.join(
                subscriber.map(RedisHintSubscriber::close).orElse(none),
                redis.map(RedisTier::close).orElse(none));
    }
}
