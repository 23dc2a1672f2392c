package datapunk.lake.web.receive;

import datapunk.lake.bus.Fault;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/** Reads the body of one request into memory. A sender that needs counted memory and dawdles loses its connection. */
final class BodyReader {
    static final Fault TOO_LARGE = Fault.user(
            "body-too-large",
            "A message can be at most 8 MB, before and after decompression. Send fewer records at a"
                    + " time, or import it as a file.");

    private static final Fault BROKEN =
            Fault.outside("body-incomplete", "The request body is incomplete. Send it again.");

    /** What has to arrive within each patience. */
    private static final int LEAST_BYTES = 32 * 1024;

    private final RoutingContext ctx;
    private final LongFunction<Optional<Fault>> room;
    private final Duration patience;
    private final Promise<byte[]> read = Promise.promise();
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private long timer = -1;
    private int checked;

    /** @param room tells why the body must not grow to a number of bytes, if so */
    BodyReader(RoutingContext ctx, LongFunction<Optional<Fault>> room, Duration patience) {
        this.ctx = ctx;
        this.room = room;
        this.patience = patience;
    }

    Future<byte[]> read() {
        HttpServerRequest request = ctx.request();
        if (request.isEnded()) {
            return Future.succeededFuture(new byte[0]);
        }
        request.handler(this::append)
                .exceptionHandler(_ -> fail(BROKEN))
                .endHandler(_ -> {
                    byte[] body = bytes.toByteArray();
                    close();
                    read.tryComplete(body);
                })
                .resume();
        return read.future();
    }

    /** Drops what has arrived, and all that follows. */
    void abandon() {
        if (!read.future().isComplete()) {
            fail(BROKEN);
        }
    }

    private void append(Buffer part) {
        if (read.future().isComplete()) {
            return;
        }
        int size = bytes.size() + part.length();
        Optional<Fault> refusal = size > BodyMemory.LARGEST ? Optional.of(TOO_LARGE) : room.apply(size);
        if (refusal.isPresent()) {
            fail(refusal.get());
            return;
        }
        bytes.writeBytes(part.getBytes());
        if (size > BodyMemory.FREE && timer < 0) {
            timer = ctx.vertx().setPeriodic(patience.toMillis(), _ -> checkPace());
        }
    }

    private void checkPace() {
        if (bytes.size() - checked < LEAST_BYTES) {
            fail(BROKEN);
            ctx.request().connection().shutdown(Duration.ZERO);
        }
        checked = bytes.size();
    }

    private void fail(Fault fault) {
        close();
        read.tryFail(fault.exception());
    }

    private void close() {
        bytes = new ByteArrayOutputStream(0);
        if (timer >= 0) {
            ctx.vertx().cancelTimer(timer);
        }
    }
}
