package datapunk.lake.web.response;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.BodyWriter;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;

/** Sends results without copying them, however slowly the client reads. */
public final class Responses {
    /** A larger body is streamed. A stalled connection holds about this much, outside the budget. */
    public static final int SMALL_BYTES = 64 * 1024;

    private static final String SCOPE = "lake.scope";

    private Responses() {}

    /** Writes a body, and may block. */
    public interface Content {
        /** Writes all of it. */
        void write(OutputStream out) throws IOException;
    }

    /** Copies a result to the response, perhaps in another encoding. */
    public interface Coding {
        /** Copies all of it. */
        void copy(InputStream in, OutputStream out) throws IOException;
    }

    /** The scope that closes when the response has ended or the client has gone. */
    public static RequestScope scopeOf(RoutingContext ctx) {
        if (ctx.get(SCOPE) instanceof RequestScope known) {
            return known;
        }
        var scope = new RequestScope();
        ctx.put(SCOPE, scope);
        if (ctx.response().closed() || ctx.response().ended()) {
            scope.close();
        } else {
            ctx.addEndHandler(_ -> scope.close());
        }
        return scope;
    }

    /** Sends a small object that must not be cached. */
    public static Future<Void> reply(RoutingContext ctx, JsonObject json) {
        ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        return ctx.json(json);
    }

    /** Sends a small object when it is ready, or fails the request. */
    public static void reply(RoutingContext ctx, Future<JsonObject> result) {
        result.compose(json -> reply(ctx, json)).onFailure(ctx::fail);
    }

    /** Does the same with another status than 200. */
    public static void reply(RoutingContext ctx, int status, Future<JsonObject> result) {
        reply(ctx, result.map(json -> {
            ctx.response().setStatusCode(status);
            return json;
        }));
    }

    /** Sends JSON that must not be cached, which was read in {@link #scopeOf}. */
    public static Future<Void> sendJson(RoutingContext ctx, Bus bus, Body json) {
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        return send(ctx, bus, json);
    }

    /** The same for an object, whose query has reserved the memory of its text or has a small limit of its own. */
    public static Future<Void> sendJson(RoutingContext ctx, Bus bus, JsonObject json) {
        return ctx.vertx()
                .executeBlocking(() -> BodyWriter.encode(Reservation.createSeparate(), json), false)
                .compose(body -> sendJson(ctx, bus, Objects.requireNonNull(body)));
    }

    /** Sends a result that was read in {@link #scopeOf}. */
    public static Future<Void> send(RoutingContext ctx, Bus bus, Body body) {
        if (body.size() <= SMALL_BYTES) {
            return ctx.response().end(body.buffer());
        }
        ctx.response().putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.size()));
        return send(ctx, bus, body, InputStream::transferTo);
    }

    /** The same in another encoding. */
    public static Future<Void> send(RoutingContext ctx, Bus bus, Body body, Coding coding) {
        UnreadBody unread = bus.results().hold(body, scopeOf(ctx));
        return stream(ctx, out -> {
            try (unread) {
                coding.copy(unread, out);
            }
        });
    }

    /** Sets the headers of Server-Sent Events, which ask whoever stands in between to hold nothing back. */
    public static HttpServerResponse startEvents(HttpServerResponse response) {
        return response.setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store, no-transform")
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                .putHeader("X-Accel-Buffering", "no");
    }

    /** Writes the body on a virtual thread. A client that leaves is no failure. */
    public static Future<Void> stream(RoutingContext ctx, Content content) {
        Context context = ctx.vertx().getOrCreateContext();
        var out = new ResponseStream(context, ctx.response(), _ -> {}, Future::succeededFuture, SMALL_BYTES / 2);
        Promise<Void> sent = Promise.promise();
        Thread.ofVirtual()
                .name("response")
                .uncaughtExceptionHandler((_, error) -> context.runOnContext(_ -> sent.fail(error)))
                .start(TraceSpan.current().wrap(() -> {
                    try {
                        content.write(out);
                        out.end(() -> {});
                    } catch (ClosedChannelException _) {
                        context.runOnContext(_ -> ctx.response().reset());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    context.runOnContext(_ -> sent.complete());
                }));
        return sent.future();
    }
}
