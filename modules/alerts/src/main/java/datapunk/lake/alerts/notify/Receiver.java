package datapunk.lake.alerts.notify;

import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import datapunk.lake.edge.outbound.Poster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.util.Optional;

/** Where notifications go. */
public interface Receiver {
    /** Makes one attempt, which ends within 30 seconds; never fails. */
    Future<Attempt> send(Notification notification);

    /**
     * How an attempt went.
     *
     * @param retry whether another one may succeed
     * @param rest makes that attempt in place of the receiver, and leaves out the recipients that are settled
     */
    record Attempt(PostResult result, boolean retry, Optional<Receiver> rest) {
        /** The outcome if some recipients have the notification and others do not. */
        static final String PARTIAL = "partly-delivered";

        Attempt(PostResult result, boolean retry) {
            this(result, retry, Optional.empty());
        }

        boolean isPartial() {
            return result.outcome().equals(PARTIAL);
        }

        static Attempt of(Poster.Posted posted) {
            int status = posted.result().status();
            return new Attempt(posted.result(), status == 0 || status == 408 || status == 429 || status >= 500);
        }
    }

    /** The configuration of a receiver. Its {@code toString} is the server, without anything secret. */
    interface Config {
        /** {@code webhook}, {@code ntfy} or {@code email}. */
        String name();

        /**
         * Creates the receiver, which connects only to send.
         *
         * @param trust the certificate authorities; empty for those that Java trusts
         * @param page the address of the Alerts page, if it is known
         */
        Receiver create(Vertx vertx, Optional<TrustOptions> trust, Optional<URI> page);
    }
}
