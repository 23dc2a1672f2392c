package datapunk.lake.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;

/** A client that sends exactly the packets that a test names. */
final class Packets implements AutoCloseable {
    final Socket socket;
    /** One channel for both directions, so that the decoder knows the version of MQTT that was sent. */
    private final EmbeddedChannel codec = new EmbeddedChannel(MqttEncoder.INSTANCE, new MqttDecoder());

    Packets(int port) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(Lake.GUARD_SECONDS * 1000);
    }

    static MqttMessageBuilders.ConnectBuilder hello(Lake.Phone phone) {
        return MqttMessageBuilders.connect()
                .clientId("phone")
                .username("nora")
                .password(phone.key().getBytes(UTF_8));
    }

    static MqttMessage publish(int id, int qos, boolean again, String payload) {
        return new MqttPublishMessage(
                new MqttFixedHeader(MqttMessageType.PUBLISH, again, MqttQoS.valueOf(qos), false, 0),
                new MqttPublishVariableHeader("owntracks/nora/phone", id),
                Unpooled.copiedBuffer(payload, UTF_8));
    }

    /** @return whether the broker knew the session */
    boolean signIn(MqttMessageBuilders.ConnectBuilder hello) throws IOException {
        send(hello.build());
        var answer = ((MqttConnAckMessage) next()).variableHeader();
        assertEquals(MqttConnectReturnCode.CONNECTION_ACCEPTED, answer.connectReturnCode());
        return answer.isSessionPresent();
    }

    void send(MqttMessage... packets) throws IOException {
        var all = new ByteArrayOutputStream();
        codec.writeOutbound((Object[]) packets);
        for (ByteBuf bytes; (bytes = codec.readOutbound()) != null; bytes.release()) {
            all.write(ByteBufUtil.getBytes(bytes));
        }
        all.writeTo(socket.getOutputStream());
    }

    /** The next packet, or null when the broker has closed the connection. */
    MqttMessage next() throws IOException {
        try {
            var bytes = new byte[4096];
            for (int n;
                    codec.inboundMessages().isEmpty()
                            && (n = socket.getInputStream().read(bytes)) > 0; ) {
                codec.writeInbound(Unpooled.copiedBuffer(bytes, 0, n));
            }
            return codec.readInbound();
        } catch (SocketException reset) {
            return null;
        }
    }

    void expect(MqttMessageType type, int id) throws IOException {
        MqttMessage packet = next();
        assertEquals(type, packet.fixedHeader().messageType());
        assertEquals(id, ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId());
    }

    /** Proves that the connection is open, and that nothing else has come. */
    void ping() throws IOException {
        send(MqttMessage.PINGREQ);
        assertEquals(MqttMessageType.PINGRESP, next().fixedHeader().messageType());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
