package datapunk.lake.pubsub;

import com.google.api.core.ApiService;
import com.google.api.gax.batching.FlowControlSettings;
import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.core.FixedCredentialsProvider;
import com.google.api.gax.core.InstantiatingExecutorProvider;
import com.google.api.gax.core.NoCredentialsProvider;
import com.google.api.gax.grpc.GrpcTransportChannel;
import com.google.api.gax.rpc.FixedTransportChannelProvider;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import com.google.cloud.pubsub.v1.MessageReceiver;
import com.google.cloud.pubsub.v1.Subscriber;
import com.google.cloud.pubsub.v1.SubscriberShutdownSettings;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Google's client at work, over the Netty that the lake has anyway. Opening and closing block. */
final class Pull {
    /** Write a stack trace each time that the server is not found or refuses; the health report says it in a sentence. */
    private static final List<Logger> LIBRARY = List.of(
            Logger.getLogger("com.google.cloud.pubsub.v1.StreamingSubscriberConnection"),
            Logger.getLogger("io.grpc.internal.ManagedChannelImpl"));

    private static final long MOST_MESSAGES = 500;
    private static final long MOST_BYTES = 4 << 20;

    /** Bytes; twice the largest message of Pub/Sub. */
    private static final int LARGEST_ANSWER = 20 << 20;

    private static final Duration STOPPING = Duration.ofSeconds(5);
    private static final String SCOPE = "https://www.googleapis.com/auth/pubsub";

    private final StreamWatch watch;
    private final ManagedChannel channel;
    private final Subscriber subscriber;

    /** @throws IOException with a sentence for people, if there are no credentials */
    Pull(PubSubConfig config, MessageReceiver receiver) throws IOException {
        LIBRARY.forEach(log -> log.setLevel(Level.OFF));
        CredentialsProvider credentials = config.isEmulator()
                ? NoCredentialsProvider.create()
                : FixedCredentialsProvider.create(
                        credentials(config.credentials()).createScoped(SCOPE));
        watch = new StreamWatch(config);
        channel = NettyChannelBuilder.forTarget(
                        config.target(),
                        config.isEmulator() ? InsecureChannelCredentials.create() : TlsChannelCredentials.create())
                .maxInboundMessageSize(LARGEST_ANSWER)
                .maxInboundMetadataSize((int) MOST_BYTES)
                .keepAliveTime(5, TimeUnit.MINUTES)
                .intercept(watch)
                .build();
        subscriber = Subscriber.newBuilder(config.subscription(), receiver)
                .setChannelProvider(FixedTransportChannelProvider.create(GrpcTransportChannel.create(channel)))
                .setCredentialsProvider(credentials)
                .setExecutorProvider(InstantiatingExecutorProvider.newBuilder()
                        .setExecutorThreadCount(1)
                        .build())
                .setFlowControlSettings(FlowControlSettings.newBuilder()
                        .setMaxOutstandingElementCount(MOST_MESSAGES)
                        .setMaxOutstandingRequestBytes(MOST_BYTES)
                        .build())
                .setSubscriberShutdownSettings(SubscriberShutdownSettings.newBuilder()
                        .setTimeout(STOPPING)
                        .build())
                .build();
        subscriber.startAsync();
    }

    private static GoogleCredentials credentials(Optional<Path> file) throws IOException {
        try {
            return file.isEmpty()
                    ? GoogleCredentials.getApplicationDefault()
                    : ServiceAccountCredentials.fromStream(new ByteArrayInputStream(Files.readAllBytes(file.get())));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    file.map(given -> given + " is not a readable key file.").orElse("No default credentials found.")
                            + " Set lake.pubsub.credentials to the JSON key file of a service account.",
                    e);
        }
    }

    /** Whether the client has met an error after which it does not try again. */
    boolean hasGivenUp() {
        return subscriber.state() == ApiService.State.FAILED;
    }

    /** Why nothing is pulled just now. */
    Optional<String> trouble() {
        Optional<String> seen = watch.trouble();
        return hasGivenUp() && seen.orElse(StreamWatch.CONNECTING).equals(StreamWatch.CONNECTING)
                ? Optional.of("The client failed: " + subscriber.failureCause())
                : seen;
    }

    /** Waits a few seconds for what is being committed; the rest is delivered again. */
    void close() throws TimeoutException {
        try {
            if (!hasGivenUp()) {
                subscriber.stopAsync().awaitTerminated(STOPPING.toSeconds() + 1, TimeUnit.SECONDS);
            }
        } finally {
            channel.shutdownNow();
        }
    }
}
