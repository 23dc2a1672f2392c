package datapunk.lake.edge;

import datapunk.lake.bus.cache.RedisUrl;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds up in Redis what the processes of a lake have granted. A bucket there is a key that lives until the bucket is
 * full again, so nothing has to be cleaned up and only the clock of Redis counts. For one event loop.
 */
final class RedisBuckets {
    private static final long PATIENCE_SECONDS = 2;
    private static final int EMPTY_ROUNDS_UNTIL_IDLE = 120;
    /** Arguments for each key: the milliseconds to add to its life, and its longest life. */
    private static final String SCRIPT = """
            local lives = {}
            for i, key in ipairs(KEYS) do
              lives[i] = math.min(math.max(redis.call('PTTL', key), 0) + ARGV[2 * i - 1], 0 + ARGV[2 * i])
              if lives[i] > 0 then redis.call('SET', key, '', 'PX', string.format('%.0f', lives[i])) end
            end
            return lives
            """;

    private final Vertx vertx;
    private final RedisUrl url;
    private final RateLimits limits;
    private final Supplier<Future<UUID>> findLake;
    private Future<UUID> lake = Future.failedFuture("not asked yet");
    private Future<Void> round = Future.succeededFuture();
    private @Nullable Redis client;
    private volatile boolean away;
    private long emptyRounds;

    /** @param findLake gives the id with which all keys begin, because several lakes may share a Redis */
    RedisBuckets(Vertx vertx, String url, RateLimits limits, Supplier<Future<UUID>> findLake) {
        this.vertx = vertx;
        this.url = new RedisUrl(url);
        this.limits = limits;
        this.findLake = findLake;
    }

    /** Whether the last round failed. */
    boolean isAway() {
        return away;
    }

    /** Whether there has been anything to share lately. */
    boolean isBusy() {
        return emptyRounds < EMPTY_ROUNDS_UNTIL_IDLE;
    }

    /** One round trip for all who have asked since the last one, unless that is still on its way. */
    Future<Void> share() {
        if (!round.isComplete()) {
            return round;
        }
        List<Buckets.Sender> senders =
                limits.buckets().stream().flatMap(all -> all.active().stream()).toList();
        emptyRounds = senders.isEmpty() ? emptyRounds + 1 : 0;
        if (senders.isEmpty()) {
            return Future.succeededFuture();
        }
        List<Long> used = senders.stream().map(Buckets.Sender::drain).toList();
        lake = lake.failed() ? findLake.get() : lake;
        round = lake.compose(
                        id -> client().send(request(id, senders, used)).timeout(PATIENCE_SECONDS, TimeUnit.SECONDS))
                .andThen(answer -> {
                    away = answer.failed();
                    if (answer.failed()) {
                        close();
                    } else {
                        lower(senders, answer.result());
                    }
                })
                .mapEmpty();
        return round;
    }

    private static Request request(UUID lake, List<Buckets.Sender> senders, List<Long> used) {
        Request request = Request.cmd(Command.EVAL).arg(SCRIPT).arg(senders.size());
        senders.forEach(sender -> request.arg("lake:" + lake + ":limit:" + sender.id()));
        for (int i = 0; i < senders.size(); i++) {
            Rate rate = senders.get(i).rate();
            request.arg((long) (used.get(i) * millisEach(rate)))
                    .arg(2 * rate.window().toMillis());
        }
        return request;
    }

    private static void lower(List<Buckets.Sender> senders, Response lives) {
        for (int i = 0; i < senders.size(); i++) {
            Rate rate = senders.get(i).rate();
            long millis = Objects.requireNonNull(lives.get(i).toLong());
            senders.get(i).lowerTo(rate.requests() - Math.round(millis / millisEach(rate)));
        }
    }

    private static double millisEach(Rate rate) {
        return (double) rate.window().toMillis() / rate.requests();
    }

    private Redis client() {
        if (client == null) {
            client = Redis.createClient(vertx, url.nextClientOptions().setMaxPoolSize(1));
        }
        return client;
    }

    /** Closes the connection; another round would open a new one. */
    void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
