package datapunk.lake.web.diagnostics;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.bus.trace.Tracing;
import datapunk.lake.web.openapi.RouteNames;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** Traces and times each request. It records the route, never the URL. */
public final class RequestTracing implements Handler<RoutingContext> {
    /** These last as long as the client wants, so their duration says nothing. */
    private static final Set<String> UNTRACED = Set.of(
            "GET /ws",
            "GET /api/events",
            "GET /api/media/{id}/playback",
            "GET /api/media/{id}/converted",
            "POST /api/profile");

    private static final CharSequence TRACEPARENT = HttpHeaders.createOptimized("traceparent");

    private final Tracing tracing;

    /** Starts traces with this. */
    public RequestTracing(Tracing tracing) {
        this.tracing = tracing;
    }

    @Override
    public void handle(RoutingContext ctx) {
        HttpServerRequest request = ctx.request();
        String name = RouteNames.of(request.method(), request.uri());
        if (!UNTRACED.contains(name)) {
            long start = System.nanoTime();
            TraceSpan span = tracing.request(name, request.getHeader(TRACEPARENT));
            span.attach();
            ctx.addEndHandler(ended -> {
                int status = ended.succeeded() ? ctx.response().getStatusCode() : 0;
                end(span, status);
                tracing.onResponse().ended(name, status, System.nanoTime() - start);
            });
        }
        ctx.next();
    }

    /** A status of 0 means that the client left. Maps do that with every tile that scrolls away, so it is no failure. */
    private static void end(TraceSpan span, int status) {
        if (status == 0) {
            span.set("lake.client", "disconnected");
        } else {
            span.set("http.response.status_code", status);
        }
        if (status >= 500) {
            span.fail(Integer.toString(status));
        }
        span.end();
    }
}
