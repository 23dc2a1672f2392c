package datapunk.lake.web.live;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.impl.ConnectionBase;

/** Leaves the pings of a peer unanswered while it reads nothing. Vert.x would queue pongs until the memory is full. */
public final class Pings extends ChannelInboundHandlerAdapter {
    private Pings() {}

    /** Upgrades a request to a WebSocket that has this guard. */
    public static Future<ServerWebSocket> guardedSocket(HttpServerRequest request) {
        var pipeline = ((ConnectionBase) request.connection()).channel().pipeline();
        return request.toWebSocket().andThen(opened -> {
            if (opened.succeeded()) {
                pipeline.addBefore("handler", "pings", new Pings());
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (frame instanceof PingWebSocketFrame ping && !context.channel().isWritable()) {
            ping.release();
        } else {
            context.fireChannelRead(frame);
        }
    }
}
