package datapunk.lake.pubsub;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;

/** Knows whether the stream of messages is open. Google's client calls itself running also while it tries in vain. */
final class StreamWatch implements ClientInterceptor {
    static final String CONNECTING = "Connecting.";

    private final PubSubConfig config;
    private volatile Optional<String> trouble = Optional.of(CONNECTING);

    StreamWatch(PubSubConfig config) {
        this.config = config;
    }

    /** Why the stream is not open, and what to do about it. */
    Optional<String> trouble() {
        return trouble;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        if (method.getType() != MethodDescriptor.MethodType.BIDI_STREAMING) {
            return call;
        }
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Watched<>(listener), headers);
            }
        };
    }

    private final class Watched<A> extends SimpleForwardingClientCallListener<A> {
        Watched(ClientCall.Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onReady() {
            trouble = Optional.empty();
            super.onReady();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            trouble = Optional.of(explain(status));
            super.onClose(status, trailers);
        }
    }

    private String explain(Status status) {
        return switch (status.getCode()) {
            case NOT_FOUND ->
                config.subscription() + " does not exist. Create it, or correct lake.pubsub.subscription.";
            case PERMISSION_DENIED ->
                "Grant the service account the Pub/Sub Subscriber role on " + config.subscription() + ".";
            case UNAUTHENTICATED -> "Google rejected the credentials. Set a new key in lake.pubsub.credentials.";
            default ->
                "Cannot pull from " + config.endpoint() + " (" + status.getCode() + ": " + status.getDescription()
                        + "). Retrying.";
        };
    }
}
