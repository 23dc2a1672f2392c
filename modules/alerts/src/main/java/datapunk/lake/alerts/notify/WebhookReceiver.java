package datapunk.lake.alerts.notify;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.edge.outbound.Poster;
import datapunk.lake.edge.outbound.Signature;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Posts alerts as JSON, signed like the event webhooks if there is a secret. */
public final class WebhookReceiver implements Receiver {
    private final Config config;
    private final Poster poster;

    private WebhookReceiver(Config config, Poster poster) {
        this.config = config;
        this.poster = poster;
    }

    /** The settings {@code lake.alerts.webhook.*}. */
    public record Config(URI url, Optional<String> secret) implements Receiver.Config {
        /**
         * Reads them.
         *
         * @throws IllegalArgumentException that says which one is wrong
         */
        public static Config parse(String url, Optional<String> secret) {
            if (secret.isPresent()
                    && !secret.get()
                            .matches("whsec_(?=.{32})([A-Za-z0-9+/]{4})+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")) {
                throw new IllegalArgumentException("lake.alerts.webhook.secret must be whsec_ followed by at least 32"
                        + " Base64 characters. Create them with: openssl rand -base64 32");
            }
            String expected = "lake.alerts.webhook.url must be an http:// or https:// URL, such as"
                    + " http://homeassistant.local:8123/api/webhook/lake.";
            return new Config(ReceiverUrl.parse(url, Set.of("http", "https"), expected), secret);
        }

        @Override
        public String name() {
            return "webhook";
        }

        @Override
        public Receiver create(Vertx vertx, Optional<TrustOptions> trust, Optional<URI> page) {
            return new WebhookReceiver(this, new Poster(vertx, trust));
        }

        @Override
        public String toString() {
            return ReceiverUrl.server(url);
        }
    }

    @Override
    public Future<Attempt> send(Notification notification) {
        String body = notification
                .alert()
                .map(alert -> JsonObject.of("type", "alert").mergeIn(RecordJson.write(alert)))
                .orElseGet(() -> JsonObject.of("type", "test"))
                .encode();
        Map<String, String> headers = config.secret()
                .map(secret -> Signature.headers(secret, notification.id(), body))
                .orElseGet(() -> Map.of("webhook-id", notification.id()));
        return poster.post(config.url(), _ -> true, headers, body).map(Attempt::of);
    }
}
