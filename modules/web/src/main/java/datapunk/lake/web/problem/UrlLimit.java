package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/** Limits the length of URLs. Only a search may exceed 32 KB: its 4,000 characters can take 48 KB when encoded. */
public final class UrlLimit implements Handler<RoutingContext> {
    /** The longest request line that the server reads, in bytes. */
    public static final int MAX_LINE_BYTES = 64 * 1024;

    private static final int MAX_OTHER_BYTES = 32 * 1024;
    private static final Problem TOO_LONG = Problem.of(Fault.user(
            "address-too-long",
            "The URL is too long. Use a simpler polygon, or a search query of at most 4,000 characters."));

    @Override
    public void handle(RoutingContext ctx) {
        String uri = ctx.request().uri();
        if (uri.length() > MAX_OTHER_BYTES && !uri.startsWith("/api/search?")) {
            ctx.fail(414);
        } else {
            ctx.next();
        }
    }

    /** Answers a request that could not be parsed, and so never reaches the router. */
    public static void refuseInvalid(HttpServerRequest request) {
        if (request.decoderResult().cause() instanceof TooLongHttpLineException) {
            request.response()
                    .setStatusCode(TOO_LONG.status())
                    .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                    .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                    .end(TOO_LONG.json().toBuffer())
                    .onComplete(_ -> request.connection().close());
        } else {
            HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
        }
    }
}
