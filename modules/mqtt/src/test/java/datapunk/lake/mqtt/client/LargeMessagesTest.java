package datapunk.lake.mqtt.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeMessagesTest {
    @Test
    void packetsAroundALargeOneArriveAlsoWhenTheirHeadsComeByteByByte() {
        var broker = new EmbeddedChannel(MqttEncoder.INSTANCE);
        var lake = new EmbeddedChannel(new LargeMessages(), new MqttDecoder(LargeMessages.LARGEST));
        String topic = "t".repeat(200);
        for (MqttQoS qos : List.of(MqttQoS.AT_MOST_ONCE, MqttQoS.AT_LEAST_ONCE)) {
            for (int size : new int[] {0, 5_000_000, 900}) {
                broker.writeOutbound(MqttMessageBuilders.publish()
                        .topicName(topic)
                        .qos(qos)
                        .messageId(7)
                        .payload(Unpooled.wrappedBuffer(new byte[size]))
                        .build());
                for (ByteBuf bytes = broker.readOutbound(); bytes != null; bytes = broker.readOutbound()) {
                    while (bytes.isReadable()) {
                        lake.writeInbound(
                                bytes.readRetainedSlice(bytes.readerIndex() < 300 ? 1 : bytes.readableBytes()));
                    }
                    bytes.release();
                }
                MqttPublishMessage read = lake.readInbound();
                assertEquals(topic, read.variableHeader().topicName());
                assertEquals(
                        size > 900 ? "A message of 5000000 bytes was dropped. The limit is 4 MiB." : "\0".repeat(size),
                        read.payload().toString(StandardCharsets.UTF_8));
                read.release();
            }
        }
    }
}
