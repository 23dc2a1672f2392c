package datapunk.lake.web.shards;

import datapunk.lake.bus.Done;
import datapunk.lake.web.response.ResponseStream;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Function;

/** Lets {@code shards} write the body of a response to another shard. */
final class PeerStreams {
    private PeerStreams() {}

    /** A failure before the first chunk becomes a problem document, and a later one breaks the response off. */
    static void respond(RoutingContext ctx, String mediaType, Function<OutputStream, Future<Done>> writer) {
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, mediaType)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Accel-Buffering", "no");
        var body =
                new ResponseStream(ctx.vertx().getOrCreateContext(), ctx.response(), _ -> {}, Future::succeededFuture);
        writer.apply(flushing(body))
                .onSuccess(_ -> Thread.ofVirtual().start(() -> end(body)))
                .onFailure(error -> {
                    if (ctx.response().headWritten() || ctx.response().closed()) {
                        ctx.request().connection().close();
                    } else {
                        ctx.fail(error);
                    }
                });
    }

    private static OutputStream flushing(ResponseStream body) {
        return new FilterOutputStream(body) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                body.write(bytes, offset, length);
            }

            @Override
            public void flush() throws IOException {
                body.sendChunk();
            }
        };
    }

    private static void end(ResponseStream body) {
        try {
            body.end(() -> {});
        } catch (IOException _) {
            // The other shard has gone, and repeats the step.
        }
    }
}
