package datapunk.lake.web.diagnostics;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.bus.trace.Tracing;
import datapunk.lake.web.openapi.RouteNames;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** Starts a trace for each request, and ends it with the response. It records the route, never the URL. */
public final class RequestTracing implements Handler<RoutingContext> {
    /** These last as long as the client wants, so their duration says nothing. */
    private static final Set<String> UNTRACED = Set.of("GET /ws", "GET /api/events", "POST /api/profile");

    private final Tracing tracing;

    /** Starts traces with this. */
    public RequestTracing(Tracing tracing) {
        this.tracing = tracing;
    }

    @Override
    public void handle(RoutingContext ctx) {
        HttpServerRequest request = ctx.request();
        String name = RouteNames.of(request.method(), request.uri());
        TraceSpan span =
                UNTRACED.contains(name) ? TraceSpan.NONE : tracing.request(name, request.getHeader("traceparent"));
        if (span.isRecording()) {
            span.attach();
            ctx.addEndHandler(
                    ended -> end(span, ended.succeeded() ? ctx.response().getStatusCode() : 0));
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
