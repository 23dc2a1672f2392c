package datapunk.lake.edge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The TLS of the JDK with a limit of unfinished handshakes, for {@code setSslEngineOptions}. An HTTP server tells of a
 * connection only after its handshake. {@link OpenConnections} chooses the one that has to go. Thread-safe.
 */
public final class Handshakes extends JdkSSLEngineOptions {
    /** The first byte of a TLS connection, with which no HTTP method begins. */
    private static final byte HANDSHAKE_RECORD = 22;

    private final OpenConnections<ChannelHandlerContext> unfinished;
    private final boolean acceptsPlain;

    /**
     * With room for so many, in all servers that use it.
     *
     * @param acceptsPlain whether a connection that does not begin with TLS goes on without it
     */
    public Handshakes(int room, boolean acceptsPlain) {
        this.acceptsPlain = acceptsPlain;
        this.unfinished = new OpenConnections<>(room, Long.MAX_VALUE);
    }

    @Override
    public Handshakes copy() {
        return this;
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new Counting(super.create());
            }
        };
    }

    private final class Counting extends DelegatingSslContext {
        Counting(SslContext plain) {
            super(plain);
        }

        @Override
        protected void initEngine(SSLEngine engine) {}

        @Override
        protected SslHandler newHandler(ByteBufAllocator memory, boolean startTls, Executor tasks) {
            return new Counted(newEngine(memory), startTls, tasks);
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator memory, String host, int port, boolean startTls, Executor tasks) {
            return new Counted(newEngine(memory, host, port), startTls, tasks);
        }
    }

    private final class Counted extends SslHandler {
        private boolean isTls = !acceptsPlain;

        Counted(SSLEngine engine, boolean startTls, Executor tasks) {
            super(engine, startTls, tasks);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext socket) throws Exception {
            super.handlerAdded(socket);
            String address =
                    socket.channel().remoteAddress() instanceof InetSocketAddress from ? from.getHostString() : "";
            unfinished.opened(socket, address, 0).ifPresent(ChannelHandlerContext::close);
            handshakeFuture().addListener(_ -> unfinished.closed(socket));
        }

        /**
         * Does the job of Netty's {@code OptionalSslHandler}, for which Vert.x has no place. Vert.x adds its handlers when
         * it hears of a handshake, and they must be there before this one leaves and passes on what it has read.
         */
        @Override
        protected void decode(ChannelHandlerContext socket, ByteBuf in, List<Object> out) throws SSLException {
            isTls = isTls || in.getByte(in.readerIndex()) == HANDSHAKE_RECORD;
            if (isTls) {
                super.decode(socket, in, out);
            } else {
                socket.fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);
                socket.pipeline().remove(this);
            }
        }
    }
}
