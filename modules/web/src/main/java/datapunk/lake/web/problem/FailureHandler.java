package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.edge.LimitException;
import datapunk.lake.web.openapi.RouteNames;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Answers every failed request with a problem document; no other class does. */
public final class FailureHandler implements Handler<RoutingContext> {
    private static final int MAX_DRAINED_BYTES = 64 * 1024 * 1024;
    private static final Logger LOG = Logger.getLogger(FailureHandler.class.getName());

    /** Handles all failures of a router; call it before any route is added. */
    public void guard(Router router) {
        router.route().failureHandler(this);
        for (int status : new int[] {400, 404, 405, 406, 415}) {
            router.errorHandler(status, FailureHandler::unrouted);
        }
    }

    /** Answers requests without a route; Vert.x expects the answer before this returns. */
    private static void unrouted(RoutingContext ctx) {
        if (!isAnswered(ctx.response())) {
            send(ctx, Problem.of(fault(ctx)));
        }
    }

    private static boolean isAnswered(HttpServerResponse response) {
        if (response.headWritten() && !response.ended()) {
            response.reset();
        }
        return response.headWritten() || response.ended() || response.closed();
    }

    @Override
    public void handle(RoutingContext ctx) {
        if (isAnswered(ctx.response())) {
            return;
        }
        if (ctx.failure() instanceof LimitException limited) {
            LimitHeaders.put(ctx.response(), limited.allowance());
        }
        Problem problem = Problem.of(fault(ctx));
        if (ctx.request().isEnded()) {
            send(ctx, problem);
        } else {
            sendAfterBody(ctx, problem);
        }
    }

    /**
     * Reads the rest of the body before it answers, because a client that is still sending would see a broken
     * connection instead of the problem. A long body gets the answer at once, so that the client can stop. It is read
     * all the same, because some clients look for an answer only when they have sent everything.
     */
    private static void sendAfterBody(RoutingContext ctx, Problem problem) {
        HttpServerRequest request = ctx.request();
        request.exceptionHandler(gone -> LOG.log(Level.FINE, "event=client-gone", gone));
        request.handler(rest -> {});
        request.endHandler(null);
        if (drainable(request.getHeader(HttpHeaders.CONTENT_LENGTH))) {
            // A pipe that fails later removes the handlers, but not this future.
            request.end().onSuccess(_ -> send(ctx, problem));
        } else {
            ctx.response().putHeader(HttpHeaders.CONNECTION, "close");
            send(ctx, problem);
        }
        request.resume();
    }

    private static boolean drainable(@Nullable String length) {
        return length == null || (length.matches("\\d{1,9}") && Integer.parseInt(length) <= MAX_DRAINED_BYTES);
    }

    /**
     * OwnTracks on iOS deletes its message after any 4xx, and keeps it after 503. It always sends {@code X-Limit-U}. Only
     * a message that is too large gets its own status: it would block the queue forever.
     */
    private static Problem keepingTheQueue(HttpServerRequest request, Problem problem) {
        return problem.status() < 500 && problem.status() != 413 && request.getHeader("X-Limit-U") != null
                ? new Problem(503, problem.code(), problem.detail())
                : problem;
    }

    private static void send(RoutingContext ctx, Problem found) {
        Problem problem = keepingTheQueue(ctx.request(), found);
        HttpServerResponse response = ctx.response();
        response.setStatusCode(problem.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.headers().remove(HttpHeaders.ETAG);
        if (problem.isRetryable() && !response.headers().contains(HttpHeaders.RETRY_AFTER)) {
            response.putHeader(HttpHeaders.RETRY_AFTER, "2");
        }
        if (problem.status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer realm=\"lake\"");
        }
        response.end(problem.json().toBuffer());
    }

    private static Fault fault(RoutingContext ctx) {
        @Nullable Throwable failure = ctx.failure();
        if (failure instanceof FaultException known) {
            return known.fault();
        }
        if (failure instanceof LimitException limited) {
            return limited.fault();
        }
        String path = pathWithoutKeys(ctx);
        return switch (ctx.statusCode()) {
            case 400 -> Fault.user("request-malformed", "Malformed request. See /api/openapi.yaml.");
            case 404 ->
                Fault.missing(
                        "route-unknown",
                        "No route for " + ctx.request().method() + " " + path
                                + ". See /api/openapi.yaml for all routes.");
            case 405 ->
                Fault.user(
                        "method-unknown",
                        "Method " + ctx.request().method() + " is not allowed for " + path
                                + ". See /api/openapi.yaml.");
            case 413 -> JsonBody.describeTooLarge(ctx);
            case 414 -> Fault.user("address-too-long", "The URL is too long. Use a simpler polygon.");
            case 415 -> Fault.user("media-type-unknown", "Send the body as application/json.");
            case 401, 403, 406 -> Fault.user("request-refused", "The request was refused. See /api/openapi.yaml.");
            default -> unforeseen(ctx, failure);
        };
    }

    /** Keys are also sent to mistyped paths, so every part that could be one is hidden. */
    private static String pathWithoutKeys(RoutingContext ctx) {
        return String.valueOf(ctx.request().path()).replaceAll("[\\w%-]{16,}", "…");
    }

    private static Fault unforeseen(RoutingContext ctx, @Nullable Throwable failure) {
        LOG.log(
                Level.SEVERE,
                failure,
                () -> "event=request-failed route=\""
                        + RouteNames.of(ctx.request().method(), ctx.request().uri()) + "\"");
        return new Fault(Fault.Category.LAKE, "internal", "Internal server error. See the server log for details.");
    }
}
