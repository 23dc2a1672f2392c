package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.export.Export;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks a question for a request and sends the answer, compressed if the client accepts that. The {@code ETag} is made
 * from the question and the generation, so that an unchanged answer is not sent again. Headers say which generation the
 * answer shows and, while the database is away, since when it may be outdated.
 */
public final class AnswerSender {
    /** Larger bodies are compressed by a worker thread, not on the event loop. */
    private static final int LARGE = 64 * 1024;

    private final Vertx vertx;
    private final Bus bus;
    private final String startId;

    /** Gets answers from the cache. @param start new at every start, because another lake may use the port next */
    public AnswerSender(Vertx vertx, Bus bus, String start) {
        this.vertx = vertx;
        this.bus = bus;
        this.startId = start;
    }

    /** Answers a request with one question. */
    public void answer(RoutingContext ctx, BiFunction<Owner, Params, Question> asked) {
        var params = new Params(ctx.pathParams(), ctx.queryParams());
        Question question = asked.apply(Caller.of(ctx).owner(), params);
        String format = params.text("format").orElse("json");
        if (question instanceof Question.Life list && !format.equalsIgnoreCase("json")) {
            export(ctx, list, format, params.text("limit").isEmpty());
            return;
        }
        ask(ctx, question)
                .compose(served -> send(ctx, question.key(), served, answer -> sendBody(ctx, answer)))
                .onFailure(ctx::fail);
    }

    private Future<ServedAnswer> ask(RoutingContext ctx, Question question) {
        return bus.ask(CacheApi.ANSWER, new AskSince(question, GenerationHeader.read(ctx)));
    }

    /** Sends a list as a file: all of it, or one page with a link to the next. */
    private void export(RoutingContext ctx, Question.Life list, String format, boolean whole) {
        Function<String, Future<Answer>> pageAfter = cursor -> ask(
                        ctx,
                        new Question.Life(list.owner(), list.part(), list.period(), list.limit(), Optional.of(cursor)))
                .map(ServedAnswer::answer);
        Export export = Export.of(vertx, format, list.part().code(), pageAfter)
                .orElseThrow(() -> Params.malformed("format", "must be json, ndjson, csv, geojson, gpx or kml."));
        ask(ctx, list)
                .compose(served -> send(
                        ctx,
                        list.key() + format + whole,
                        served,
                        answer -> whole
                                ? export.sendAll(ctx.response(), answer)
                                : export.sendPage(ctx.response(), answer, next -> linkTo(ctx, next))))
                .onFailure(ctx::fail);
    }

    private static void linkTo(RoutingContext ctx, String cursor) {
        var next = new QueryStringEncoder(ctx.normalizedPath());
        ctx.queryParams().forEach((name, value) -> {
            if (!name.equalsIgnoreCase("after")) {
                next.addParam(name, value);
            }
        });
        next.addParam("after", cursor);
        ctx.response().putHeader("Link", "<" + next + ">; rel=\"next\"");
    }

    private Future<Void> send(
            RoutingContext ctx, String key, ServedAnswer served, Function<Answer, Future<Void>> body) {
        HttpServerResponse response = ctx.response();
        Answer answer = served.answer();
        GenerationHeader.write(response, served.generation());
        response.putHeader(HttpHeaders.VARY, "Accept-Encoding, Authorization");
        response.putHeader(
                "Server-Timing",
                served.loadMillis() == 0 ? "memory" : "load;dur=" + (Math.round(served.loadMillis() * 10) / 10.0));
        if (served.staleSince().isPresent()) {
            // A browser that kept the header would still show it when the database is back and nothing has changed.
            response.putHeader(
                            "Lake-Stale-Since",
                            served.staleSince()
                                    .get()
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString())
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        } else {
            String tag = etag(Caller.of(ctx).owner(), key, answer);
            response.putHeader(HttpHeaders.ETAG, tag)
                    .putHeader(HttpHeaders.CACHE_CONTROL, "private, max-age=0, must-revalidate");
            if (matches(ctx.request().getHeader(HttpHeaders.IF_NONE_MATCH), tag)) {
                return response.setStatusCode(304).end();
            }
        }
        return body.apply(answer);
    }

    private Future<Void> sendBody(RoutingContext ctx, Answer answer) {
        HttpServerResponse response = ctx.response();
        if (answer.body().size() == 0) {
            return response.setStatusCode(204).end();
        }
        response.putHeader(HttpHeaders.CONTENT_TYPE, answer.mediaType());
        return encoded(ctx, answer).compose(response::end);
    }

    /** Includes the question, because the map uses one tile for another with the same tag, whatever their filters. */
    private String etag(Owner owner, String key, Answer answer) {
        String asked = Integer.toHexString(key.hashCode());
        return "W/\"" + owner.shard() + "." + answer.generation() + "." + asked + "." + startId + "\"";
    }

    private Future<Buffer> encoded(RoutingContext ctx, Answer answer) {
        boolean readable = Gzip.accepted(ctx.request().getHeader(HttpHeaders.ACCEPT_ENCODING));
        if (answer.gzip() && !readable) {
            return onWorker(() -> Gzip.unpack(answer.body().copy()));
        }
        if (!answer.gzip() && readable && answer.body().size() > LARGE) {
            ctx.response().putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
            return onWorker(() -> Gzip.pack(answer.body().copy()));
        }
        if (answer.gzip()) {
            ctx.response().putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        return Future.succeededFuture(answer.body().buffer());
    }

    private Future<Buffer> onWorker(Supplier<byte[]> work) {
        return vertx.executeBlocking(work::get, false).map(bytes -> Buffer.buffer(Objects.requireNonNull(bytes)));
    }

    private static boolean matches(@Nullable String header, String tag) {
        if (header == null) {
            return false;
        }
        for (String one : header.split(",")) {
            if (one.strip().equals(tag) || one.strip().equals("*")) {
                return true;
            }
        }
        return false;
    }
}
