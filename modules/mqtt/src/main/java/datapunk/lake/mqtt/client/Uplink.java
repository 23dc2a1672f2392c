package datapunk.lake.mqtt.client;

import datapunk.lake.bus.Done;
import datapunk.lake.mqtt.flow.Window;
import datapunk.lake.mqtt.topic.OutTopics;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import io.vertx.mqtt.MqttConnectionException;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** One connection to the other broker, with MQTT 3.1.1 and a session that outlasts it. */
final class Uplink {

    private static final int ANSWER_SECONDS = 15;

    /** Brokers take about twenty messages at once. */
    private static final int MOST_UNACKNOWLEDGED = 16;

    private static final int HIGHEST_PACKET_ID = 60_000;

    /** The library numbers its SUBSCRIBE from 1. */
    private static final int LOWEST_PACKET_ID = 100;

    private record Outgoing(String topic, String payload, boolean retain, Promise<Done> acknowledged) {}

    private final ClientConfig config;
    private final MqttClient client;
    private final Intake intake;
    private final Window window = new Window(this::regulate);
    private final Promise<String> ended = Promise.promise();
    private final Promise<List<Integer>> subscribed = Promise.promise();
    private final Deque<Outgoing> waiting = new ArrayDeque<>();
    private final Map<Integer, Outgoing> unacknowledged = new HashMap<>();
    private int packetId = LOWEST_PACKET_ID;
    private boolean resumed;
    private boolean paused;

    Uplink(Vertx vertx, ClientConfig config, Optional<OutTopics> out, Intake intake) {
        this.config = config;
        this.intake = intake;
        this.client = MqttClient.create(vertx, options(config, out));
    }

    private static MqttClientOptions options(ClientConfig config, Optional<OutTopics> out) {
        var options = new MqttClientOptions()
                .setClientId(config.id())
                .setCleanSession(false)
                .setMaxMessageSize(LargeMessages.LARGEST)
                .setMaxInflightQueue(MOST_UNACKNOWLEDGED)
                .setAckTimeout(4 * ANSWER_SECONDS)
                .setSsl(config.tls())
                .setHostnameVerificationAlgorithm("HTTPS");
        options.setAutoAck(false);
        options.setConnectTimeout(ANSWER_SECONDS * 1000);
        config.credentials().stream().findFirst().ifPresent(options::setUsername);
        config.credentials().stream().skip(1).findFirst().ifPresent(options::setPassword);
        config.authority()
                .ifPresent(file -> options.setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
        out.ifPresent(topics -> options.setWillTopic(topics.status())
                .setWillMessageBytes(Buffer.buffer("offline"))
                .setWillQoS(1)
                .setWillRetain(true));
        return options;
    }

    /**
     * Connects and subscribes. It asks for QoS 1, because with 2 the library acknowledges before it hands a message on.
     *
     * @param own further topics, whose retained messages are wanted
     * @param retained gets all retained messages
     */
    Future<?> open(List<String> own, Consumer<MqttPublishMessage> retained) {
        client.closeHandler(
                _ -> close("The broker closed the connection. If this keeps happening, another lake may be using the"
                        + " same lake.mqtt.client.id."));
        client.exceptionHandler(error -> close(explain(error)));
        client.subscribeCompletionHandler(answer -> subscribed.tryComplete(answer.grantedQoSLevels()));
        client.publishCompletionHandler(this::acknowledged);
        client.publishCompletionExpirationHandler(_ -> close("The broker is not acknowledging messages."));
        client.publishHandler(packet -> {
            if (packet.isRetain()) {
                retained.accept(packet);
            }
            take(packet);
        });
        Map<String, Integer> topics = new LinkedHashMap<>();
        own.forEach(topic -> topics.put(topic, 0));
        config.topics().forEach(filter -> topics.put(filter.toString(), 1));
        return client.connect(config.port(), config.url().getHost())
                .compose(answer -> {
                    LargeMessages.replaceIn(client);
                    resumed = answer.isSessionPresent();
                    return client.subscribe(topics);
                })
                .compose(_ -> subscribed.future())
                .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .compose(granted -> {
                    int refused = granted.indexOf(MqttQoS.FAILURE.value());
                    return refused < 0
                            ? Future.succeededFuture(Done.DONE)
                            : Future.<Done>failedFuture("this user is not allowed to subscribe to "
                                    + List.copyOf(topics.keySet()).get(refused));
                })
                .onFailure(error -> close(explain(error)));
    }

    private static String explain(Throwable error) {
        return switch (error) {
            case MqttConnectionException refusal ->
                "The broker refused the connection (" + refusal.code()
                        + "). Check the user name and password in lake.mqtt.client.url.";
            case ConnectException _, UnknownHostException _ ->
                "The broker is unreachable. Start it, or correct lake.mqtt.client.url.";
            case SSLException _ ->
                "TLS failed. The broker's certificate must be valid for this host, and lake.mqtt.client.ca"
                        + " must be the CA that signed it.";

            default -> "Connection failed: " + error.getMessage() + ".";
        };
    }

    private void take(MqttPublishMessage packet) {
        boolean repeated = resumed
                && packet.isRetain()
                && !packet.isDup()
                && subscribed.future().isComplete();
        window.add(intake.take(packet, repeated, this::isOpen), packet.payload().length(), () -> {
            if (isOpen()) {
                packet.ack();
            }
        });
        regulate();
    }

    private void regulate() {
        if (isOpen() && paused == window.hasRoom()) {
            paused = !paused;
            if (paused) {
                client.pause();
            } else {
                client.resume();
            }
        }
    }

    /** Publishes with QoS 1. @return succeeds when the broker has acknowledged it; never ends if the connection does */
    Future<Done> publish(String topic, String payload, boolean retain) {
        var message = new Outgoing(topic, payload, retain, Promise.promise());
        waiting.add(message);
        send();
        return message.acknowledged().future();
    }

    private void send() {
        while (isOpen() && !waiting.isEmpty() && unacknowledged.size() < MOST_UNACKNOWLEDGED) {
            Outgoing message = waiting.remove();
            packetId = packetId == HIGHEST_PACKET_ID ? LOWEST_PACKET_ID : packetId + 1;
            unacknowledged.put(packetId, message);
            client.publish(
                            packetId,
                            message.topic(),
                            Buffer.buffer(message.payload()),
                            MqttQoS.AT_LEAST_ONCE,
                            false,
                            message.retain())
                    .onFailure(error -> close(explain(error)));
        }
    }

    private void acknowledged(int packet) {
        Optional.ofNullable(unacknowledged.remove(packet))
                .ifPresent(message -> message.acknowledged().complete(Done.DONE));
        send();
    }

    boolean isOpen() {
        return client.isConnected() && !ended().isComplete();
    }

    /** Completes with a sentence that says why the connection has ended. */
    Future<String> ended() {
        return ended.future();
    }

    void close(String why) {
        if (ended.tryComplete(why)) {
            client.disconnect();
        }
    }
}
