package datapunk.lake.cache.coherence;

import datapunk.lake.bus.cache.RedisUrl;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Receives hints of other processes' commits over Redis. It has a connection of its own, on which nothing but SUBSCRIBE
 * is sent: on a connection that also receives pushes, a command may get the reply of another one. Every process sends a
 * heartbeat each second, so a connection that is silent for five seconds is replaced. For one event loop.
 */
public final class RedisHintSubscriber {
    private static final Logger LOG = Logger.getLogger(RedisHintSubscriber.class.getName());
    private static final long SILENCE_MILLIS = 5_000;
    private static final long ALIVE_MILLIS = 3_000;
    private static final long CONNECT_MILLIS = 2_000;
    private static final long MIN_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 5_000;

    private final Vertx vertx;
    private final RedisUrl url;
    private final LongSupplier millis;
    private final Listener listener;
    private Optional<Redis> client = Optional.empty();
    private String channel = "";
    private boolean subscribed;
    private boolean closed;
    private long lastMessageAt;
    private long retryAt;
    private int attempts;

    /** Receives the hints. */
    public interface Listener {
        /** A hint: an owner's lake has reached this generation. */
        void committed(int shard, long generation);

        /** Hints arrive from now on; earlier ones may be lost. */
        void connected();

        /** No hints arrive until the next {@link Listener#connected}. */
        void disconnected();
    }

    /** Subscribes to hints of the Redis behind this connection string. @param millis a clock that only grows */
    public RedisHintSubscriber(Vertx vertx, String url, LongSupplier millis, Listener listener) {
        this.vertx = vertx;
        this.url = new RedisUrl(url);
        this.millis = millis;
        this.listener = listener;
    }

    /** Whether hints arrive without delay. */
    public boolean isAlive() {
        return subscribed && millis.getAsLong() - lastMessageAt < ALIVE_MILLIS;
    }

    /** Milliseconds before the n-th attempt, n from 0. */
    static long retryDelay(int n) {
        return n == 0 ? 0 : Math.min(MAX_RETRY_MILLIS, MIN_RETRY_MILLIS << Math.min(n, 10));
    }

    /** To be called several times a second. Connects, and replaces a silent connection. */
    public void tick(String lakeChannel) {
        channel = lakeChannel;
        if (closed) {
            return;
        }
        if (client.isPresent() && subscribed && millis.getAsLong() - lastMessageAt >= SILENCE_MILLIS) {
            disconnect(client.get(), "silent");
        }
        if (client.isEmpty() && millis.getAsLong() >= retryAt) {
            connect();
        }
    }

    private void connect() {
        Redis fresh = Redis.createClient(vertx, url.nextClientOptions().setMaxPoolSize(1));
        client = Optional.of(fresh);
        retryAt = millis.getAsLong() + retryDelay(++attempts);
        fresh.connect()
                .compose(connection -> subscribe(fresh, connection))
                .timeout(CONNECT_MILLIS, TimeUnit.MILLISECONDS)
                .onFailure(error -> disconnect(fresh, String.valueOf(error.getMessage())));
    }

    private Future<?> subscribe(Redis redis, RedisConnection connection) {
        connection.handler(message -> onMessage(redis, message));
        connection.exceptionHandler(error -> disconnect(redis, String.valueOf(error.getMessage())));
        connection.endHandler(end -> disconnect(redis, "closed"));
        return connection.send(Request.cmd(Command.SUBSCRIBE).arg(channel)).onSuccess(done -> onSubscribed(redis));
    }

    private boolean isCurrent(Redis redis) {
        return client.isPresent() && client.get() == redis;
    }

    private void disconnect(Redis redis, String why) {
        if (!isCurrent(redis)) {
            return;
        }
        LOG.info("event=hints-lost why=\"" + why + "\"");
        client = Optional.empty();
        boolean wasSubscribed = subscribed;
        subscribed = false;
        retryAt = millis.getAsLong() + retryDelay(wasSubscribed ? 0 : attempts);
        redis.close();
        listener.disconnected();
    }

    private void onSubscribed(Redis redis) {
        if (isCurrent(redis) && !subscribed) {
            lastMessageAt = millis.getAsLong();
            subscribed = true;
            attempts = 0;
            listener.connected();
        }
    }

    /** A message consists of {@code message}, the channel and the text. */
    private void onMessage(Redis redis, @Nullable Response message) {
        if (!isCurrent(redis) || message == null || message.size() < 3) {
            return;
        }
        lastMessageAt = millis.getAsLong();
        Response kind = message.get(0);
        if (kind != null && kind.toString().equals("message")) {
            parseHint(String.valueOf(message.get(2)));
        }
    }

    private void parseHint(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            return;
        }
        try {
            listener.committed(
                    Integer.parseInt(text, 0, colon, 10), Long.parseLong(text, colon + 1, text.length(), 10));
        } catch (NumberFormatException e) {
            LOG.fine("event=hint-unreadable text=" + text);
        }
    }

    /** Stops listening. */
    public Future<Void> close() {
        closed = true;
        subscribed = false;
        Future<Void> end = client.map(Redis::close).orElseGet(Future::succeededFuture);
        client = Optional.empty();
        return end;
    }
}
