package datapunk.lake.pubsub;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The subscription that the lake pulls.
 *
 * @param subscription {@code projects/PROJECT/subscriptions/NAME}
 * @param credentials JSON key of a service account; Google's default credentials if empty
 * @param endpoint {@code https://HOST[:PORT]}, or {@code http://HOST:PORT} for an emulator, which gets no credentials
 */
public record PubSubConfig(String subscription, Optional<Path> credentials, String endpoint) {
    public PubSubConfig {
        if (!subscription.matches("projects/[^/\\s]+/subscriptions/[^/\\s]+")) {
            throw new IllegalArgumentException(
                    "lake.pubsub.subscription must look like projects/PROJECT/subscriptions/NAME," + " not \""
                            + subscription + "\".");
        }
        if (!endpoint.matches("https://[A-Za-z0-9.-]+|https?://[A-Za-z0-9.-]+:[0-9]{1,5}")) {
            throw new IllegalArgumentException("lake.pubsub.endpoint must look like https://pubsub.googleapis.com,"
                    + " or http://localhost:8085 for an emulator.");
        }
    }

    boolean isEmulator() {
        return endpoint.startsWith("http:");
    }

    /** The endpoint as gRPC names it. */
    String target() {
        return endpoint.replaceFirst("https?:", "dns:/");
    }
}
