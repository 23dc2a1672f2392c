package datapunk.lake.mqtt.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.buffer.Buffer;
import io.vertx.mqtt.MqttEndpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/** The messages on their way to one client. It gets only a few at once, and is left if it falls far behind. */
final class Outbox {
    private static final int MOST_UNDER_WAY = 16;
    private static final int MOST_BYTES = 4 << 20;

    /** Bytes of a packet besides topic and payload, at most. */
    private static final int HEADERS = 10;

    /** Bytes that the smallest message takes while it waits. */
    private static final int OVERHEAD = 512;

    /** A message for a subscriber. */
    record Letter(String topic, byte[] payload, boolean acknowledged, boolean retain) {}

    private final MqttEndpoint endpoint;
    private final Wire wire;
    private final Deque<Letter> waiting = new ArrayDeque<>();
    private final Set<Integer> unacknowledged = new HashSet<>();
    private final long mostUnderWay;
    private final long largest;
    private int unwritten;
    private long bytes;
    private boolean sending;

    Outbox(MqttEndpoint endpoint, Wire wire) {
        this.endpoint = endpoint;
        this.wire = wire;
        this.mostUnderWay =
                Math.clamp(wish(endpoint, MqttProperties.RECEIVE_MAXIMUM, MOST_UNDER_WAY), 1, MOST_UNDER_WAY);
        this.largest = wish(endpoint, MqttProperties.MAXIMUM_PACKET_SIZE, Long.MAX_VALUE);
        endpoint.publishAcknowledgeHandler(packet -> {
            unacknowledged.remove(packet);
            send();
        });
    }

    /** A number among the properties with which a client of MQTT 5 has connected. */
    static long wish(MqttEndpoint endpoint, int property, long otherwise) {
        return endpoint.connectProperties().getProperty(property) instanceof MqttProperties.IntegerProperty number
                ? Integer.toUnsignedLong(number.value())
                : otherwise;
    }

    void add(Letter letter) {
        if (HEADERS + letter.topic().getBytes(UTF_8).length + letter.payload().length > largest) {
            return;
        }
        if (bytes > MOST_BYTES) {
            wire.abort(Ending.TOO_SLOW);
            return;
        }
        waiting.add(letter);
        bytes += OVERHEAD + letter.payload().length;
        send();
    }

    /** Drops the messages on a topic that have not been sent yet. */
    void withdraw(String topic) {
        for (Iterator<Letter> each = waiting.iterator(); each.hasNext(); ) {
            Letter letter = each.next();
            if (letter.topic().equals(topic)) {
                each.remove();
                bytes -= OVERHEAD + letter.payload().length;
            }
        }
    }

    private void send() {
        if (sending) {
            return;
        }
        sending = true;
        while (!waiting.isEmpty()
                && Math.max(unwritten, unacknowledged.size()) < mostUnderWay
                && endpoint.isConnected()) {
            Letter letter = waiting.remove();
            unwritten++;
            endpoint.publish(
                            letter.topic(),
                            Buffer.buffer(letter.payload()),
                            letter.acknowledged() ? MqttQoS.AT_LEAST_ONCE : MqttQoS.AT_MOST_ONCE,
                            false,
                            letter.retain())
                    .onComplete(_ -> {
                        unwritten--;
                        bytes -= OVERHEAD + letter.payload().length;
                        send();
                    });
            if (letter.acknowledged()) {
                unacknowledged.add(endpoint.lastMessageId());
            }
        }
        sending = false;
    }
}
