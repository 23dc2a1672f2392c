package datapunk.lake.shards.peer;

import datapunk.lake.bus.FaultException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The body of another shard's response, for a thread that may block. Closing it early cancels the request. */
final class ResponseInput extends InputStream {
    private static final int QUEUED_CHUNKS = 256;
    private static final int FETCHED_CHUNKS = 64;

    private final HttpClientResponse response;
    private final Duration patience;
    private final Function<Throwable, FaultException> explain;

    /** An empty chunk is the end. */
    private final BlockingQueue<Future<Buffer>> chunks = new LinkedBlockingQueue<>();

    private Buffer chunk = Buffer.buffer();
    private int position;
    private long taken;
    private boolean ended;

    /**
     * Must be called on the event loop as soon as the response has begun.
     *
     * @param patience how long the shard may send nothing
     */
    ResponseInput(HttpClientResponse response, Duration patience, Function<Throwable, FaultException> explain) {
        this.response = response;
        this.patience = patience;
        this.explain = explain;
        response.pause()
                .exceptionHandler(error -> chunks.add(Future.failedFuture(error)))
                .endHandler(_ -> chunks.add(Future.succeededFuture(Buffer.buffer())))
                .handler(received -> {
                    if (received.length() > 0) {
                        chunks.add(Future.succeededFuture(received));
                    } else {
                        response.fetch(1);
                    }
                })
                .fetch(QUEUED_CHUNKS);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!ended && position == chunk.length()) {
            chunk = take();
            position = 0;
            ended = chunk.length() == 0;
        }
        if (ended) {
            return -1;
        }
        int part = Math.min(length, chunk.length() - position);
        chunk.getBytes(position, position + part, bytes, offset);
        position += part;
        return part;
    }

    private Buffer take() throws InterruptedIOException {
        try {
            Future<Buffer> next = chunks.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
            if (next == null || next.failed()) {
                throw explain.apply(next == null ? new TimeoutException() : next.cause());
            }
            if (++taken % FETCHED_CHUNKS == 0) {
                response.fetch(FETCHED_CHUNKS);
            }
            return next.result();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Can be called from any thread, and then ends a read that is waiting. */
    @Override
    public void close() {
        if (!response.end().isComplete()) {
            chunks.add(Future.failedFuture(new ClosedChannelException()));
            response.request().reset();
        }
    }
}
