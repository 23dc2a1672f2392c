package datapunk.lake.cache.redis;

import datapunk.lake.bus.cache.RedisUrl;
import datapunk.lake.cache.redis.LookupResult.LeaseState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Answers, generations and leases in Redis. Redis may be away or send unexpected replies at any time. Then nothing is
 * found or stored there, and nobody waits for it until a probe has succeeded. For the event loop that created it.
 */
public final class RedisTier {
    private static final Logger LOG = Logger.getLogger(RedisTier.class.getName());
    private static final long PROBE_PAUSE_MILLIS = 5_000;
    private static final long CONNECT_MILLIS = 2_000;
    private static final int CONNECTIONS = 4;
    private static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(24);
    private static final int MAX_BYTES = 512 * 1024;

    private final Vertx vertx;
    private final RedisUrl url;
    private final long timeoutMillis;
    private final CircuitBreaker breaker;

    private final Set<Deletion> pendingDeletions = new HashSet<>();

    private Redis redis;
    private String lakeId = "";
    private String lastError = "";
    private boolean closed;

    /** Which keys of an account to delete. */
    private enum Keys {
        ANSWERS,
        /** The answers, the leases and the generation. */
        CACHE,
        /** Those that {@code edge} writes, which contain the IDs of the account's devices. */
        RATE_LIMITS
    }

    private record Deletion(int shard, Keys keys) {}

    /**
     * The Redis behind this connection string.
     *
     * @param millis a clock that only grows
     * @param timeoutMillis timeoutMillis for each command; after it Redis counts as away
     */
    public RedisTier(Vertx vertx, String url, LongSupplier millis, long timeoutMillis) {
        this.vertx = vertx;
        this.url = new RedisUrl(url);
        this.timeoutMillis = timeoutMillis;
        this.breaker = new CircuitBreaker(PROBE_PAUSE_MILLIS, millis);
        this.redis = client();
    }

    private Redis client() {
        return Redis.createClient(
                vertx,
                url.nextClientOptions()
                        .setMaxPoolSize(CONNECTIONS)
                        .setMaxPoolWaiting(4_096)
                        .setMaxWaitingHandlers(16_384));
    }

    /**
     * Sets the id of the lake. All keys begin with it, because several lakes may share a Redis. Until it is set,
     * nothing is found or stored.
     */
    public void setLake(UUID id) {
        lakeId = id.toString();
    }

    /** Channel of the hints, as soon as the id of the lake is set. */
    public Optional<String> channel() {
        return lakeId.isEmpty() ? Optional.empty() : Optional.of("lake:4:" + lakeId + ":hints");
    }

    /** Whether Redis is in use. */
    public boolean up() {
        return breaker.allowsRequests();
    }

    /** The last error; empty if there was none. */
    public String lastError() {
        return lastError;
    }

    /** Whether an answer of this size is stored in Redis. */
    public static boolean accepts(int bytes) {
        return bytes <= MAX_BYTES;
    }

    private boolean usable() {
        return breaker.allowsRequests() && !lakeId.isEmpty();
    }

    private String keyPrefix(int shard) {
        return "lake:4:{" + lakeId + "." + shard + "}:";
    }

    private Request eval(String script, String... keys) {
        Request request = Request.cmd(Command.EVAL).arg(script).arg(keys.length);
        for (String key : keys) {
            request.arg(key);
        }
        return request;
    }

    private Request eval(String script, AnswerKey key) {
        String owner = keyPrefix(key.shard());
        return eval(script, owner + "g", owner + "v:" + key.name(), owner + "l:" + key.name());
    }

    /**
     * Looks an answer up and, if it is missing, asks for the lease to load it. Never fails.
     *
     * @param token identifies the holder of the lease
     * @param leaseMillis how long the lease lasts; 0 asks for none
     */
    public Future<LookupResult> find(AnswerKey key, String token, long leaseMillis) {
        if (!usable()) {
            return Future.succeededFuture(LookupResult.AWAY);
        }
        return guarded(redis.send(eval(Scripts.FIND, key).arg(token).arg(text(leaseMillis))))
                .map(this::parseResult)
                .otherwise(LookupResult.AWAY);
    }

    private LookupResult parseResult(@Nullable Response response) {
        if (response == null || response.size() != 3) {
            markAway("unexpected response format");
            return LookupResult.AWAY;
        }
        Response value = response.get(1);
        Optional<CachedAnswer> cached = value == null ? Optional.empty() : CachedAnswer.decode(value.toBuffer());
        if (value != null && cached.isEmpty()) {
            markAway("a value that was not written by this lake");
            return LookupResult.AWAY;
        }
        long leaseReply = number(response.get(2));
        return new LookupResult(
                number(response.get(0)),
                cached,
                leaseReply == 1 ? LeaseState.ACQUIRED : leaseReply == 2 ? LeaseState.HELD_BY_OTHER : LeaseState.NONE);
    }

    /** Numbers are sent as text, because the client writes long numbers of 15 digits with a blank. */
    private static String text(long number) {
        return String.valueOf(number);
    }

    private static long number(@Nullable Response response) {
        Long number = response == null ? null : response.toLong();
        return number == null ? 0 : number;
    }

    /**
     * Stores an answer, unless Redis knows a newer generation of the owner than this process, and releases the lease.
     * Never fails.
     *
     * @param known generation that this process knows
     * @return the newer generation; 0 if the answer was stored or Redis is away
     */
    public Future<Long> fill(AnswerKey key, CachedAnswer cached, long known, String token) {
        if (!usable() || !accepts(cached.answer().body().size())) {
            return release(key, token).map(0L);
        }
        return guarded(redis.send(eval(Scripts.FILL, key)
                        .arg(text(known))
                        .arg(cached.encode())
                        .arg(text(lifetime(key)))
                        .arg(token)))
                .map(RedisTier::number)
                .otherwise(0L);
    }

    /** Lifetimes vary, so that answers stored at the same time do not expire together. */
    private static long lifetime(AnswerKey key) {
        return LIFETIME_MILLIS - Math.floorMod(key.hash().hashCode(), LIFETIME_MILLIS / 10);
    }

    /** Releases a lease. Never fails. */
    public Future<Void> release(AnswerKey key, String token) {
        if (!usable()) {
            return Future.succeededFuture();
        }
        return guarded(redis.send(eval(Scripts.RELEASE, keyPrefix(key.shard()) + "l:" + key.name())
                        .arg(token)))
                .transform(done -> Future.succeededFuture());
    }

    /** Tells Redis and all processes the new generation of an owner's lake. */
    public void publish(int shard, long generation) {
        if (usable()) {
            merge(shard, generation);
        }
    }

    /** Deletes all answers of an owner, now or as soon as Redis is back. Never fails. */
    public void forget(int shard) {
        delete(new Deletion(shard, Keys.ANSWERS));
    }

    /** Deletes every key of a deleted account, now or as soon as Redis is back. Never fails. */
    public Future<?> purge(int shard) {
        return Future.join(delete(new Deletion(shard, Keys.CACHE)), delete(new Deletion(shard, Keys.RATE_LIMITS)));
    }

    private Future<?> delete(Deletion deletion) {
        pendingDeletions.add(deletion);
        if (!usable()) {
            return Future.succeededFuture();
        }
        String pattern = switch (deletion.keys()) {
            case ANSWERS -> keyPrefix(deletion.shard()) + "v:*";
            case CACHE -> keyPrefix(deletion.shard()) + "*";
            case RATE_LIMITS -> "lake:" + lakeId + ":limit:key:*:" + deletion.shard() + "/*";
        };
        return delete(pattern, "0")
                .onSuccess(_ -> pendingDeletions.remove(deletion))
                .otherwiseEmpty();
    }

    /** Deletes one portion of the keys that match, then the others. @param cursor where the last portion ended */
    private Future<Void> delete(String pattern, String cursor) {
        Request scan = Request.cmd(Command.SCAN)
                .arg(cursor)
                .arg("MATCH")
                .arg(pattern)
                .arg("COUNT")
                .arg(1_000);
        return guarded(redis.send(scan)).compose(found -> {
            if (found == null || found.size() != 2) {
                return Future.failedFuture("unexpected response format");
            }
            Request unlink = Request.cmd(Command.UNLINK);
            found.get(1).forEach(key -> unlink.arg(key.toBuffer()));
            Future<?> unlinked = found.get(1).size() > 0 ? guarded(redis.send(unlink)) : Future.succeededFuture();
            String next = found.get(0).toString();
            return unlinked.compose(_ -> next.equals("0") ? Future.succeededFuture() : delete(pattern, next));
        });
    }

    private Future<? extends @Nullable Object> merge(int shard, long generation) {
        return guarded(redis.send(eval(Scripts.MERGE, keyPrefix(shard) + "g")
                .arg(text(generation))
                .arg(channel().orElseThrow())
                .arg(shard + ":" + generation)));
    }

    /** Corrects a generation that the database does not know. */
    public void correct(int shard, long unknown, long actual) {
        if (usable()) {
            guarded(redis.send(eval(Scripts.CORRECT, keyPrefix(shard) + "g")
                    .arg(text(unknown))
                    .arg(text(actual))));
        }
    }

    /** Sends a heartbeat through the channel of the hints. */
    public void sendHeartbeat() {
        if (usable()) {
            guarded(redis.send(
                    Request.cmd(Command.PUBLISH).arg(channel().orElseThrow()).arg("beat")));
        }
    }

    /** The generations that a probe writes to Redis before it is used again. */
    public interface KnownGenerations {
        /** Passes the generation of each owner to the visitor. */
        void forEach(GenerationVisitor generationVisitor);

        /** Receives the generations. */
        interface GenerationVisitor {
            /** The generation of an owner's lake. */
            void visit(int shard, long generation);
        }
    }

    /**
     * If Redis is away and a probe is due, tries to use it again. Opens new connections and writes the known
     * generations, which Redis may have lost, before anything else uses it.
     *
     * @return whether Redis is in use
     */
    public Future<Boolean> probe(KnownGenerations knownGenerations) {
        if (!breaker.isProbeDue() || lakeId.isEmpty()) {
            return Future.succeededFuture(breaker.allowsRequests());
        }
        breaker.recordFailure();
        Redis fresh = client();
        redis.close();
        redis = fresh;
        return Future.all(IntStream.range(0, CONNECTIONS)
                        .mapToObj(i -> fresh.send(Request.cmd(Command.PING)))
                        .toList())
                .timeout(CONNECT_MILLIS, TimeUnit.MILLISECONDS)
                .compose(connected -> {
                    var merges = new ArrayList<Future<?>>();
                    merges.add(writable(fresh));
                    knownGenerations.forEach((shard, generation) -> merges.add(merge(shard, generation)));
                    return Future.all(merges);
                })
                .onFailure(this::failed)
                .map(done -> {
                    breaker.recordSuccess();
                    LOG.info("event=redis-up");
                    List.copyOf(pendingDeletions).forEach(this::delete);
                    return true;
                })
                .otherwise(false);
    }

    /** Fails if Redis is read-only or full. */
    private Future<? extends @Nullable Object> writable(Redis fresh) {
        return fresh.send(Request.cmd(Command.SET)
                        .arg("lake:4:{" + lakeId + "}:probe")
                        .arg("1")
                        .arg("PX")
                        .arg(10_000))
                .timeout(CONNECT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private Future<@Nullable Response> guarded(Future<@Nullable Response> command) {
        return command.timeout(timeoutMillis, TimeUnit.MILLISECONDS).onFailure(this::failed);
    }

    private void failed(Throwable error) {
        markAway(String.valueOf(error.getMessage())
                .replaceFirst(" script: .*", "")
                .replaceAll("\\s+", " "));
    }

    private void markAway(String why) {
        lastError = why;
        if (breaker.recordFailure() && !closed) {
            LOG.info("event=redis-away why=\"" + why + "\"");
        }
    }

    /** Closes the connections. */
    public Future<Void> close() {
        closed = true;
        return redis.close();
    }
}
