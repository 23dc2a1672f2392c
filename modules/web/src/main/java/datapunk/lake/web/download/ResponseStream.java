package datapunk.lake.web.download;

import datapunk.lake.bus.FaultException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.util.function.Function;
import java.util.function.Supplier;

/** The body of a response, for a virtual thread. Writing blocks while the client is behind. */
final class ResponseStream extends OutputStream {
    private static final int CHUNK = 256 * 1024;

    private final Context context;
    private final HttpServerResponse response;
    private final ExportProgress progress;
    private final Supplier<Future<?>> check;
    private Buffer chunk = Buffer.buffer(CHUNK);
    private Future<Void> sent = Future.succeededFuture();

    /** {@code check} runs on the event loop of the request before each chunk, and fails to end the export. */
    ResponseStream(Context context, HttpServerResponse response, ExportProgress progress, Supplier<Future<?>> check) {
        this.context = context;
        this.response = response;
        this.progress = progress;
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
        if (chunk.length() >= CHUNK) {
            send(full -> (response.headWritten() ? response : response.setChunked(true)).write(full));
        }
    }

    /** Sends the rest, and tells the client that the body is complete. */
    void end() throws IOException {
        send(last -> {
            progress.end("done", null); // The client may start its next export as soon as it has this one.
            return response.end(last);
        });
        awaitSent();
    }

    private void send(Function<Buffer, Future<Void>> how) throws IOException {
        awaitSent();
        Buffer full = chunk;
        chunk = Buffer.buffer(CHUNK);
        progress.addBytes(full.length());
        sent = Future.future(written -> context.runOnContext(
                _ -> check.get().compose(_ -> how.apply(full)).onComplete(written)));
    }

    /** The server closes a connection that stays idle, so this does not wait forever. */
    private void awaitSent() throws ClosedChannelException {
        if (!sent.map(true).otherwise(false).await()) {
            if (sent.cause() instanceof FaultException refusal) {
                throw refusal;
            }
            if (sent.cause() instanceof IOException || response.closed()) {
                throw new ClosedChannelException();
            }
            throw new IllegalStateException(sent.cause());
        }
    }
}
