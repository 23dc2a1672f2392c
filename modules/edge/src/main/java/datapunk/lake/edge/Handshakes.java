package datapunk.lake.edge;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The TLS of the JDK with a limit of unfinished handshakes, for {@code setSslEngineOptions}. An HTTP server tells of a
 * connection only after its handshake. {@link OpenConnections} chooses the one that has to go. Thread-safe.
 */
public final class Handshakes extends JdkSSLEngineOptions {
    private final OpenConnections<ChannelHandlerContext> unfinished;

    /** With room for so many, in all servers that use it. */
    public Handshakes(int room) {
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
    }
}
