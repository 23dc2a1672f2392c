package datapunk.lake.pg;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.codec.SocketConnectionBase;
import io.vertx.sqlclient.internal.SqlConnectionInternal;

/**
 * Passes PostgreSQL's messages to the Vert.x client one by one. That client frees its input only when a read happens to
 * end with a message. Without this, it keeps a whole result outside the heap, and copies it again for each megabyte.
 */
final class MessageFramer extends LengthFieldBasedFrameDecoder {
    private static final String CLIENT_DECODER = "codec";

    /** A message has a type of one byte, and then a length of four that includes itself. */
    private MessageFramer() {
        super(Integer.MAX_VALUE, 1, Integer.BYTES, -Integer.BYTES, 0);
    }

    /** Adds a framer to an idle connection, unless that has closed, and returns the connection. */
    static SqlConnection install(SqlConnection connection) {
        ChannelPipeline pipeline = findPipeline(connection);
        if (pipeline.get(CLIENT_DECODER) != null) {
            pipeline.addBefore(CLIENT_DECODER, "framer", new MessageFramer());
        }
        return connection;
    }

    static ChannelPipeline findPipeline(SqlConnection connection) {
        var socket = (SocketConnectionBase)
                ((SqlConnectionInternal) connection).unwrap().unwrap();
        return socket.socket().channelHandlerContext().pipeline();
    }
}
