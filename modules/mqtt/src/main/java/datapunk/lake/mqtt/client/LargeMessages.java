package datapunk.lake.mqtt.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.mqtt.MqttClient;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Puts a sentence in the place of a payload that is too large to be kept. The library would close the connection, the
 * broker would begin the next one with the same message, and nothing behind it would ever come. The form of packets is
 * that of MQTT 3.1.1, sections 2.2 and 3.3.
 */
final class LargeMessages extends ByteToMessageDecoder {
    /** Bytes of the largest packet. */
    static final int LARGEST = 4 << 20;

    private static final int QOS_BITS = 0b0110;
    private static final int LENGTH_BITS = 28;
    private static final String DECODER = "mqttDecoder";

    /** Bytes of the present packet that are still to come. */
    private int left;

    private boolean skipping;

    /** To be called as CONNACK arrives, when the library's decoder stands between two packets. It hides its socket. */
    static void replaceIn(MqttClient client) {
        try {
            Field socket = client.getClass().getDeclaredField("connection");
            socket.setAccessible(true);
            ((NetSocketInternal) socket.get(client))
                    .channelHandlerContext()
                    .pipeline()
                    .addAfter(DECODER, "large", new LargeMessages())
                    .addAfter("large", "packets", new MqttDecoder(LARGEST))
                    .remove(DECODER);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("vertx-mqtt has changed", e);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (left == 0) {
            begin(in.slice(), out);
        }
        ByteBuf part = in.readSlice(Math.min(left, in.readableBytes()));
        left -= part.readableBytes();
        if (!skipping && part.isReadable()) {
            out.add(part.retain());
        }
    }

    /** Decides about the next packet, if enough of it has come. */
    private void begin(ByteBuf packet, List<Object> out) {
        int first = packet.readUnsignedByte();
        int length = readLength(packet);
        skipping = length > LARGEST && first >> 4 == MqttMessageType.PUBLISH.value();
        if (length < 0 || skipping && !packet.isReadable(2)) {
            return;
        }
        int whole = packet.readerIndex() + length;
        if (skipping) {
            int head = 2 + packet.getUnsignedShort(packet.readerIndex()) + ((first & QOS_BITS) == 0 ? 0 : 2);
            if (!packet.isReadable(head)) {
                return;
            }
            out.add(notice(first, packet.readSlice(head), length - head));
        }
        left = whole;
    }

    /** The remaining length of a packet, or -1 if it has not come whole. */
    private static int readLength(ByteBuf packet) {
        int length = 0;
        for (int shift = 0; packet.isReadable(); shift += 7) {
            byte digit = packet.readByte();
            length |= (digit & 127) << shift;
            if (digit >= 0 || shift + 7 == LENGTH_BITS) {
                return length;
            }
        }
        return -1;
    }

    /** @param head topic and packet id */
    private static ByteBuf notice(int first, ByteBuf head, int bytes) {
        byte[] sentence =
                ("A message of " + bytes + " bytes was dropped. The limit is 4 MiB.").getBytes(StandardCharsets.UTF_8);
        ByteBuf packet = Unpooled.buffer().writeByte(first);
        for (int length = head.readableBytes() + sentence.length; length > 0; length >>= 7) {
            packet.writeByte(length > 127 ? length | 128 : length);
        }
        return packet.writeBytes(head).writeBytes(sentence);
    }
}
