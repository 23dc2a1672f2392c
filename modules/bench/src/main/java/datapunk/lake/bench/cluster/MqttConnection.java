package datapunk.lake.bench.cluster;

import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** One connection to a lake's broker, with one message in flight. It is not used again after a failure. */
final class MqttConnection {
    private static final int CONNECT_MILLIS = 3_000;

    private final BlockingQueue<Attempt.Outcome> outcomes = new LinkedBlockingQueue<>();
    private final Future<MqttClient> connected;

    MqttConnection(Vertx vertx, String host, String key) {
        var options = new MqttClientOptions().setUsername("drill").setPassword(key);
        options.setConnectTimeout(CONNECT_MILLIS);
        MqttClient client = MqttClient.create(vertx, options)
                .publishCompletionHandler(_ -> outcomes.add(Attempt.Outcome.OK))
                .closeHandler(_ -> outcomes.add(Attempt.Outcome.REFUSED))
                .exceptionHandler(_ -> outcomes.add(Attempt.Outcome.REFUSED));
        connected = client.connect(Testbed.MQTT_PORT, Network.address(host)).map(client);
    }

    /** Publishes with QoS 1, and waits for the PUBACK or the end of the connection. */
    Attempt.Outcome publish(String message) throws InterruptedException {
        connected
                .compose(client -> client.publish(
                        "owntracks/drill/phone", Buffer.buffer(message), MqttQoS.AT_LEAST_ONCE, false, false))
                .onFailure(_ -> outcomes.add(Attempt.Outcome.REFUSED));
        return Objects.requireNonNullElse(
                outcomes.poll(Lakes.TIMEOUT.toSeconds(), TimeUnit.SECONDS), Attempt.Outcome.FAILED);
    }

    void close() {
        connected.onSuccess(client -> {
            if (client.isConnected()) {
                client.disconnect();
            }
        });
    }
}
