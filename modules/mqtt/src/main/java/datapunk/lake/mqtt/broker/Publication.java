package datapunk.lake.mqtt.broker;

import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Map;

/** What a device has published, or wants to be published as its will. */
record Publication(Message message, MqttQoS qos, boolean retain) {
    static Publication of(String topic, Buffer payload, MqttQoS qos, boolean retain) {
        return new Publication(
                new Message(payload.getBytes(), "", Map.of(), topic, App.OTHER, System.currentTimeMillis()),
                qos,
                retain);
    }

    /** Whether it has no payload, and so at most removes a retained message. */
    boolean isEmpty() {
        return message.body().length == 0;
    }

    /** Tells whether a packet that is sent again has the same content. */
    int fingerprint() {
        return 31 * message.topic().hashCode() + Arrays.hashCode(message.body());
    }
}
