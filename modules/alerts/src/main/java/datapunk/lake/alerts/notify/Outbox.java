package datapunk.lake.alerts.notify;

import datapunk.lake.bus.alerts.AlertApi.ReceiverView;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

/** The queue of one receiver. It sends in order, retries with growing pauses, and is bounded. Thread-safe. */
public final class Outbox {
    private static final Logger LOG = Logger.getLogger(Outbox.class.getName());
    private static final int CAPACITY = 100;
    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 300_000;
    private static final Duration GIVE_UP_AFTER = Duration.ofHours(6);
    private static final int CLOSE_SECONDS = 2;

    private final Vertx vertx;
    private final Receiver.Config config;
    private final Receiver receiver;
    private final InstantSource clock;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private Future<?> sending = Future.succeededFuture();
    private Optional<PostResult> last = Optional.empty();
    private long pause = FIRST_PAUSE_MILLIS;
    private long timer = -1;
    private long delivered;
    private long failed;
    private long dropped;
    private boolean closed;

    /** If {@code partial}, some recipients have it, and {@code receiver} sends to the others. */
    private record Queued(Notification notification, Instant since, Receiver receiver, boolean partial) {}

    /** An empty queue. */
    public Outbox(Vertx vertx, Receiver.Config config, Receiver receiver, InstantSource clock) {
        this.vertx = vertx;
        this.config = config;
        this.receiver = receiver;
        this.clock = clock;
    }

    /** The receiver's name. */
    public String name() {
        return config.name();
    }

    /** Queues a notification, or drops it if the queue is full. Never waits for the receiver. */
    public synchronized void add(Notification notification) {
        if (queue.size() == CAPACITY) {
            dropped++;
            return;
        }
        queue.add(new Queued(notification, clock.instant(), receiver, false));
        if (queue.size() == 1 || (queue.element().partial() && vertx.cancelTimer(timer))) {
            sendNext();
        }
    }

    /** Sends a test message once, past the queue. */
    public Future<ReceiverView> test() {
        return receiver.send(Notification.test()).map(attempt -> {
            synchronized (this) {
                count(attempt.result());
                delivered += attempt.result().isDelivered() || attempt.isPartial() ? 1 : 0;
                return view();
            }
        });
    }

    /** The receiver and its counters. */
    public synchronized ReceiverView view() {
        return new ReceiverView(name(), config.toString(), delivered, failed, dropped, queue.size(), last);
    }

    /**
     * Stops sending, after a short wait for the current attempt.
     *
     * @return what nobody has received
     */
    public synchronized Future<List<Notification>> close() {
        closed = true;
        return sending.timeout(CLOSE_SECONDS, TimeUnit.SECONDS).transform(_ -> {
            synchronized (this) {
                return Future.succeededFuture(queue.stream()
                        .filter(queued -> !queued.partial())
                        .map(Queued::notification)
                        .toList());
            }
        });
    }

    private synchronized void sendNext() {
        if (!closed && !queue.isEmpty()) {
            Queued next = queue.element();
            sending = next.receiver().send(next.notification()).andThen(attempt -> finish(attempt.result()));
        }
    }

    /** A partial delivery is retried only while nothing else waits, so that one recipient cannot delay the others. */
    private synchronized void finish(Receiver.Attempt attempt) {
        count(attempt.result());
        Queued sent = queue.remove();
        boolean partial = attempt.isPartial();
        if (!attempt.result().isDelivered()
                && attempt.retry()
                && (!partial || queue.isEmpty())
                && sent.since().plus(GIVE_UP_AFTER).isAfter(clock.instant())) {
            queue.addFirst(
                    new Queued(sent.notification(), sent.since(), attempt.rest().orElse(receiver), partial));
            if (!closed) {
                timer = vertx.setTimer(pause, _ -> sendNext());
            }
            pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
            return;
        }
        if (partial || attempt.result().isDelivered()) {
            delivered++;
        } else {
            dropped++;
        }
        pause = FIRST_PAUSE_MILLIS;
        sendNext();
    }

    /** Logs only the first of a series of equal failures. */
    private void count(PostResult result) {
        if (!result.isDelivered()) {
            failed++;
            if (last.filter(before -> before.outcome().equals(result.outcome())).isEmpty()) {
                LOG.warning(() -> "event=notification-failed receiver=" + name() + " outcome=" + result.outcome()
                        + " status=" + result.status());
            }
        }
        last = Optional.of(result);
    }
}
