package datapunk.lake.pubsub;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.pubsub.v1.AcknowledgeRequest;
import com.google.pubsub.v1.ModifyAckDeadlineRequest;
import com.google.pubsub.v1.PubsubMessage;
import com.google.pubsub.v1.ReceivedMessage;
import com.google.pubsub.v1.StreamingPullRequest;
import com.google.pubsub.v1.StreamingPullResponse;
import datapunk.lake.testkit.TimeLimits;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A server with the calls of {@code google.pubsub.v1.Subscriber} that a puller makes. A test steers each delivery. */
final class SmallPubSub implements AutoCloseable {
    private static final String SERVICE = "google.pubsub.v1.Subscriber";

    private final BlockingQueue<Opened> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private final Server server;

    /** A stream that a client has opened. */
    record Opened(StreamingPullRequest request, String authorization, ServerCall<?, StreamingPullResponse> call) {
        void deliver(String id, Instant published, Map<String, String> attributes, String data) {
            var message = PubsubMessage.newBuilder()
                    .setMessageId(id)
                    .setPublishTime(Timestamp.newBuilder()
                            .setSeconds(published.getEpochSecond())
                            .setNanos(published.getNano()))
                    .putAllAttributes(attributes)
                    .setData(ByteString.copyFromUtf8(data));
            call.sendMessage(StreamingPullResponse.newBuilder()
                    .addReceivedMessages(
                            ReceivedMessage.newBuilder().setAckId(id).setMessage(message))
                    .build());
        }

        void end(Status status) {
            call.close(status, new Metadata());
        }
    }

    SmallPubSub(ServerCredentials credentials) throws IOException {
        var service = ServerServiceDefinition.builder(SERVICE);
        service.addMethod(
                method(
                        "StreamingPull",
                        StreamingPullRequest.getDefaultInstance(),
                        StreamingPullResponse.getDefaultInstance()),
                this::open);
        unary(
                service,
                "Acknowledge",
                AcknowledgeRequest.getDefaultInstance(),
                asked -> asked.getAckIdsList().forEach(id -> replies.add("ack " + id)));
        unary(service, "ModifyAckDeadline", ModifyAckDeadlineRequest.getDefaultInstance(), asked -> {
            if (asked.getAckDeadlineSeconds() == 0) {
                asked.getAckIdsList().forEach(id -> replies.add("nack " + id));
            }
        });
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
                .addService(service.build())
                .build()
                .start();
    }

    private static <Q extends Message, A extends Message> MethodDescriptor<Q, A> method(
            String name, Q question, A answer) {
        return MethodDescriptor.newBuilder(ProtoUtils.marshaller(question), ProtoUtils.marshaller(answer))
                .setFullMethodName(SERVICE + "/" + name)
                .setType(
                        answer instanceof Empty
                                ? MethodDescriptor.MethodType.UNARY
                                : MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
    }

    private static <Q extends Message> void unary(
            ServerServiceDefinition.Builder service, String name, Q question, Consumer<Q> handler) {
        service.addMethod(
                method(name, question, Empty.getDefaultInstance()), ServerCalls.asyncUnaryCall((asked, answer) -> {
                    handler.accept(asked);
                    answer.onNext(Empty.getDefaultInstance());
                    answer.onCompleted();
                }));
    }

    private ServerCall.Listener<StreamingPullRequest> open(
            ServerCall<StreamingPullRequest, StreamingPullResponse> call, Metadata headers) {
        call.request(1);
        call.sendHeaders(new Metadata());
        String authorization = headers.get(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER));
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(StreamingPullRequest first) {
                streams.add(new Opened(first, authorization, call));
            }
        };
    }

    int port() {
        return server.getPort();
    }

    Opened nextStream() throws InterruptedException {
        return Objects.requireNonNull(streams.poll(TimeLimits.scale(120), TimeUnit.SECONDS), "nobody pulls");
    }

    /** {@code ack ID} or {@code nack ID}. */
    String nextReply() throws InterruptedException {
        return replies.poll(TimeLimits.scale(120), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
