package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Done;
import datapunk.lake.mqtt.topic.TopicFilter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttUnacceptableProtocolVersionException;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.mqtt.MqttEndpoint;
import io.vertx.mqtt.MqttServerOptions;
import io.vertx.mqtt.impl.MqttServerConnection;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Carries the packets of one socket to vertx-mqtt, no faster than they are wanted. The library's own server hides its
 * sockets, so it can neither stop reading nor limit those that never sign in. This is the only class of the broker that knows the
 * inside of the library.
 */
final class Wire {
    /** Bytes of the largest packet. */
    static final int LARGEST_PACKET = 1 << 20;

    /** Bytes that a connection may hold before it has signed in, or while the broker is short of memory. */
    private static final int MODEST = 64 << 10;

    /** Bytes that the smallest packet takes when it is decoded. */
    private static final int OVERHEAD = 256;

    private static final int LONGEST_CLIENT_ID = 256;
    private static final int PACKETS_PER_FLUSH = 256;
    private static final Method HANDLE = handleMessage();

    /** Who is at the broker's end of a wire. */
    interface Reader {
        /** Whether the next packet is wanted; if not, {@link #resume} is called later. */
        boolean isReady();

        /** The broker is about to close the connection. */
        void ending(Ending why);
    }

    private final NetSocketInternal socket;
    private final ChannelHandlerContext channel;
    private final Traffic traffic;
    private final MqttServerConnection protocol;
    private final Deque<MqttMessage> packets = new ArrayDeque<>();
    private final Promise<MqttEndpoint> greeted = Promise.promise();
    private final Promise<Done> ended = Promise.promise();
    private @Nullable Reader reader;
    private long undecoded;
    private long held;
    private boolean begun;
    private boolean passing;
    private boolean closed;

    Wire(NetSocket accepted, Traffic traffic, MqttServerOptions options) {
        this.socket = (NetSocketInternal) accepted;
        this.channel = socket.channelHandlerContext();
        this.traffic = traffic;
        this.protocol = new MqttServerConnection(socket, this::greeted, _ -> {}, options);
        // The library removes the last two by their names when CONNECT has come.
        channel.pipeline()
                .addBefore("handler", "flushes", new FlushConsolidationHandler(PACKETS_PER_FLUSH, true))
                .addBefore("handler", "meter", new Meter())
                .addBefore("handler", "mqttEncoder", MqttEncoder.INSTANCE)
                .addBefore("handler", "mqttDecoder", new MqttDecoder(LARGEST_PACKET, LONGEST_CLIENT_ID))
                .addBefore("handler", "idle", new ChannelInboundHandlerAdapter())
                .addBefore("handler", "timeoutOnConnect", new ChannelInboundHandlerAdapter());
        socket.messageHandler(packet -> arrived((MqttMessage) packet));
        socket.drainHandler(_ -> resume());
        watch();
    }

    private static Method handleMessage() {
        try {
            Method method = MqttServerConnection.class.getDeclaredMethod("handleMessage", Object.class);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("vertx-mqtt has changed", e);
        }
    }

    private void watch() {
        socket.exceptionHandler(_ -> channel.close());
        socket.closeHandler(_ -> {
            closed = true;
            resume();
        });
    }

    /** Takes the socket back from the library, which would drop what has been read as soon as it closes. */
    private void greeted(MqttEndpoint endpoint) {
        watch();
        greeted.complete(endpoint);
    }

    /** IP address of the client. */
    String address() {
        return socket.remoteAddress().hostAddress();
    }

    /** Completes when the client has said who it is. */
    Future<MqttEndpoint> greeted() {
        return greeted.future();
    }

    /** Completes when the socket is closed and no packet follows. */
    Future<Done> ended() {
        return ended.future();
    }

    /** Whether CONNECT can still be answered: the library ends a client whose keep-alive runs out meanwhile. */
    boolean isAnswerable() {
        try {
            greeted().result().isSsl();
            return !ended().isComplete();
        } catch (IllegalArgumentException closedByTheLibrary) {
            return false;
        }
    }

    /** Lets the packets after CONNECT pass. */
    void open(Reader signedIn) {
        reader = signedIn;
        resume();
    }

    private final class Meter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (ended().isComplete()) {
                ReferenceCountUtil.release(bytes);
                return;
            }
            int size = ((ByteBuf) bytes).readableBytes();
            undecoded += size;
            hold(size);
            context.fireChannelRead(bytes);
        }
    }

    private void hold(long more) {
        held += more;
        boolean fits = traffic.buffer(more) && reader != null;
        if (!fits && more > 0 && held > MODEST) {
            abort(Ending.NO_ROOM);
        }
    }

    private static long weight(MqttMessage packet) {
        return OVERHEAD
                + (packet.decoderResult().isSuccess() ? packet.fixedHeader().remainingLength() : 0);
    }

    private void arrived(MqttMessage packet) {
        if (ended().isComplete()) {
            drop(packet);
            return;
        }
        packets.add(packet);
        long more = weight(packet) - undecoded;
        undecoded = 0;
        hold(more);
        resume();
    }

    /** Passes on the packets that are wanted, and reads from the socket only when none is left. */
    void resume() {
        if (passing) {
            return;
        }
        passing = true;
        while (!packets.isEmpty() && isWanted()) {
            MqttMessage packet = packets.remove();
            hold(-weight(packet));
            pass(packet);
        }
        passing = false;
        if (!closed) {
            channel.channel().config().setAutoRead(packets.isEmpty());
        } else if (packets.isEmpty() || !greeted().isComplete()) {
            finish();
        }
    }

    private boolean isWanted() {
        return reader == null ? !begun : (closed || !socket.writeQueueFull()) && reader.isReady();
    }

    private void pass(MqttMessage packet) {
        boolean expected = isExpected(packet);
        begun = true;
        if (!expected) {
            drop(packet);
            abort(
                    packet.decoderResult().cause() instanceof TooLongFrameException
                            ? Ending.TOO_LARGE
                            : Ending.MALFORMED);
            return;
        }
        try {
            HANDLE.invoke(protocol, packet);
        } catch (ReflectiveOperationException e) {
            abort(Ending.MALFORMED);
        }
    }

    private boolean isExpected(MqttMessage packet) {
        if (!begun) {
            return packet instanceof MqttConnectMessage
                    || packet.decoderResult().cause() instanceof MqttUnacceptableProtocolVersionException;
        }
        if (packet instanceof MqttPublishMessage publish) {
            // No aliases are offered, but the library would remember any number of them.
            return TopicFilter.isTopic(publish.variableHeader().topicName())
                    && publish.variableHeader().properties().getProperty(MqttProperties.TOPIC_ALIAS) == null;
        }
        return packet.decoderResult().isSuccess() && !(packet instanceof MqttConnectMessage);
    }

    private void drop(MqttMessage packet) {
        if (packet instanceof MqttPublishMessage publish) {
            traffic.dropped();
            publish.release();
        }
    }

    /** Closes the socket, without waiting for a client that does not read. What was read is still passed on. */
    void hangUp(Ending why) {
        if (ended().isComplete()) {
            return;
        }
        traffic.ended(why);
        if (reader != null) {
            reader.ending(why);
            if (greeted().result().protocolVersion() == MqttVersion.MQTT_5.protocolLevel()) {
                socket.writeMessage(why.packet());
            }
        }
        channel.flush().close();
    }

    /** Closes the socket and passes nothing more on. */
    void abort(Ending why) {
        hangUp(why);
        finish();
    }

    private void finish() {
        closed = true;
        packets.forEach(this::drop);
        packets.clear();
        hold(-held);
        ended.tryComplete(Done.DONE);
    }
}
