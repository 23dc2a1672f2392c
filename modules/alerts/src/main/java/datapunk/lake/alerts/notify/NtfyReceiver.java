package datapunk.lake.alerts.notify;

import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.edge.outbound.Poster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Publishes to an ntfy topic. It sends JSON, because headers cannot carry every character of a title. */
public final class NtfyReceiver implements Receiver {
    private static final Pattern TOPIC_URL = Pattern.compile("(https?://[^?#]+/)([-\\w]{1,64})/?");
    private static final int SILENT = 2;
    private static final int DEFAULT = 3;
    private static final int HIGH = 4;

    private final Config config;
    private final Poster poster;
    private final Optional<URI> page;

    private NtfyReceiver(Config config, Poster poster, Optional<URI> page) {
        this.config = config;
        this.poster = poster;
        this.page = page;
    }

    /** The settings {@code lake.alerts.ntfy.*}. On a public server, the topic is a secret. */
    public record Config(URI server, String topic, Optional<String> token) implements Receiver.Config {
        /**
         * Reads them.
         *
         * @throws IllegalArgumentException that says which one is wrong
         */
        public static Config parse(String url, Optional<String> token) {
            String expected = "lake.alerts.ntfy.url must be the URL of a topic, such as https://ntfy.sh/TOPIC. A topic"
                    + " has up to 64 letters, digits, hyphens and underscores.";
            Matcher parts = TOPIC_URL.matcher(url);
            if (!parts.matches()) {
                throw new IllegalArgumentException(expected);
            }
            URI server = ReceiverUrl.parse(parts.group(1), Set.of("http", "https"), expected);
            if (token.isPresent() && (!token.get().matches("\\p{Graph}+") || server.getUserInfo() != null)) {
                throw new IllegalArgumentException("lake.alerts.ntfy.token must be an access token such as tk_…, and"
                        + " cannot be combined with a user name in lake.alerts.ntfy.url.");
            }
            return new Config(server, parts.group(2), token);
        }

        @Override
        public String name() {
            return "ntfy";
        }

        @Override
        public Receiver create(Vertx vertx, Optional<TrustOptions> trust, Optional<URI> page) {
            return new NtfyReceiver(this, new Poster(vertx, trust), page);
        }

        @Override
        public String toString() {
            return ReceiverUrl.server(server);
        }
    }

    @Override
    public Future<Attempt> send(Notification notification) {
        boolean critical = notification
                .alert()
                .filter(alert -> alert.severity() == AlertView.Severity.CRITICAL)
                .isPresent();
        boolean resolved = notification.isResolved();
        var message = new JsonObject()
                .put("topic", config.topic())
                .put("title", notification.title())
                .put("message", notification.body())
                .put("priority", resolved ? SILENT : critical ? HIGH : DEFAULT)
                .put("tags", JsonArray.of(resolved ? "white_check_mark" : "warning"));
        page.ifPresent(url -> message.put("click", url.toString()));
        Map<String, String> headers = config.token()
                .map(token -> Map.of("Authorization", "Bearer " + token))
                .orElse(Map.of());
        return poster.post(config.server(), _ -> true, headers, message.encode())
                .map(Attempt::of);
    }
}
