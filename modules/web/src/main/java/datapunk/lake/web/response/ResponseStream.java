package datapunk.lake.web.response;

import datapunk.lake.bus.FaultException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The body of a response, for a virtual thread. Writing blocks while the client is behind. */
public final class ResponseStream extends OutputStream {
    private static final int CHUNK = 256 * 1024;

    private final Context context;
    private final HttpServerResponse response;
    private final LongConsumer onChunk;
    private final Supplier<Future<?>> check;
    private final int chunkBytes;
    private Buffer chunk = Buffer.buffer();
    private Future<Void> sent = Future.succeededFuture();

    /**
     * The body of this response.
     *
     * @param onChunk receives the size of each chunk
     * @param check runs on the event loop of the request before each chunk, and fails to end the response
     */
    public ResponseStream(
            Context context, HttpServerResponse response, LongConsumer onChunk, Supplier<Future<?>> check) {
        this(context, response, onChunk, check, CHUNK);
    }

    ResponseStream(
            Context context,
            HttpServerResponse response,
            LongConsumer onChunk,
            Supplier<Future<?>> check,
            int chunkBytes) {
        this.chunkBytes = chunkBytes;
        this.context = context;
        this.response = response;
        this.onChunk = onChunk;
        this.check = check;
    }

    @Override
    public void write(int value) throws IOException {
        chunk.appendByte((byte) value);
        sendIfFull();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        chunk.appendBytes(bytes, offset, length);
        sendIfFull();
    }

    private void sendIfFull() throws IOException {
        if (chunk.length() >= chunkBytes) {
            sendChunk();
        }
    }

    /** Sends what has been written, even if the chunk is not full. */
    public void sendChunk() throws IOException {
        send(full -> {
            if (!response.headWritten() && !response.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
                response.setChunked(true);
            }
            return response.write(full);
        });
    }

    /** Sends the rest, and tells the client that the body is complete. {@code beforeEnd} runs on the event loop. */
    public void end(Runnable beforeEnd) throws IOException {
        send(last -> {
            beforeEnd.run();
            return response.end(last.appendString(EndMark.read(response)));
        });
        awaitSent();
    }

    private void send(Function<Buffer, Future<Void>> how) throws IOException {
        awaitSent();
        Buffer full = chunk;
        chunk = Buffer.buffer(chunkBytes);
        onChunk.accept(full.length());
        sent = Future.future(written -> context.runOnContext(
                _ -> check.get().compose(_ -> failAsClosed(how.apply(full))).onComplete(written)));
    }

    /**
     * A write fails only if its connection is lost. Vert.x reports that with several exception types, and sometimes
     * before it marks the response as closed.
     */
    private static Future<Void> failAsClosed(Future<Void> write) {
        return write.recover(_ -> Future.failedFuture(new ClosedChannelException()));
    }

    /** The server closes a connection that stays idle, so this does not wait forever. */
    private void awaitSent() throws ClosedChannelException {
        if (!sent.map(true).otherwise(false).await()) {
            if (sent.cause() instanceof FaultException refusal) {
                throw refusal;
            }
            if (sent.cause() instanceof ClosedChannelException closed) {
                throw closed;
            }
            throw new IllegalStateException(sent.cause());
        }
    }
}
