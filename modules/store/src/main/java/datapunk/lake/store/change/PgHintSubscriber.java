package datapunk.lake.store.change;

import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.pgclient.pubsub.PgChannel;
import io.vertx.pgclient.pubsub.PgSubscriber;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Receives hints of commits from PostgreSQL (LISTEN/NOTIFY) on a connection of its own, which is opened again when it
 * breaks. A hint may be lost; only the change log is certain.
 */
public final class PgHintSubscriber {
    private static final Logger LOG = Logger.getLogger(PgHintSubscriber.class.getName());
    private static final long MIN_RETRY_DELAY = 250;
    private static final long MAX_RETRY_DELAY = 5_000;

    private final PgSubscriber subscriber;

    /** Subscribes to the hints with a subscriber that is not connected yet. */
    public PgHintSubscriber(PgSubscriber subscriber) {
        this.subscriber = subscriber;
        subscriber.reconnectPolicy(PgHintSubscriber::retryDelay);
    }

    /** Milliseconds before the n-th attempt to connect. */
    static long retryDelay(int n) {
        return Math.min(MAX_RETRY_DELAY, MIN_RETRY_DELAY << Math.min(n, 10));
    }

    /** Receives hints. */
    interface Listener {
        /** This generation was committed. */
        void committed(Owner owner, long generation);
    }

    /** Starts to listen. @param open run after each connect; earlier hints may have been lost */
    void listen(Listener listener, Runnable open) {
        PgChannel channel = subscriber.channel(ChangeLog.CHANNEL);
        channel.subscribeHandler(subscribed -> open.run());
        channel.handler(text -> onMessage(text, listener));
        connect();
    }

    private void connect() {
        subscriber.connect().onFailure(error -> LOG.log(Level.INFO, "event=hints-away why=" + error.getMessage()));
    }

    private static void onMessage(String text, Listener listener) {
        int colon = text.indexOf(':');
        try {
            listener.committed(
                    new Owner(Integer.parseInt(text, 0, Math.max(colon, 0), 10)),
                    Long.parseLong(text, colon + 1, text.length(), 10));
        } catch (IllegalArgumentException e) {
            LOG.fine("event=hint-unreadable text=" + text);
        }
    }

    /** Stops listening. */
    Future<Void> close() {
        return subscriber.close();
    }
}
