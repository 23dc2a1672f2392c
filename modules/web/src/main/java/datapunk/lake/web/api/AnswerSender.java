package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.export.Export;
import datapunk.lake.web.export.ListPages;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks a question for a request and sends the answer, compressed if the client accepts that. The {@code ETag} is made
 * from the question and the generation, so that an unchanged answer is not sent again. Headers say which generation the
 * answer shows and, while the database is away, since when it may be outdated.
 */
public final class AnswerSender {
    private final Bus bus;
    private final String startId;

    /** Gets answers from the cache. @param start new at every start, because another lake may use the port next */
    public AnswerSender(Bus bus, String start) {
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
        ask(ctx, question, Responses.scopeOf(ctx))
                .compose(served -> send(ctx, question.key(), served, answer -> sendBody(ctx, answer)))
                .onFailure(ctx::fail);
    }

    /** Sends an answer that did not come from the cache, with the same headers. */
    void sendComputed(RoutingContext ctx, Question question, ServedAnswer served) {
        send(ctx, question.key(), served, answer -> sendBody(ctx, answer)).onFailure(ctx::fail);
    }

    private Future<ServedAnswer> ask(RoutingContext ctx, Question question, RequestScope scope) {
        return bus.ask(CacheApi.ANSWER, new AskSince(question, GenerationHeader.read(ctx)), scope);
    }

    /** Sends a list as a file: all of it, or one page with a link to the next. */
    private void export(RoutingContext ctx, Question.Life list, String format, boolean whole) {
        Export export = Export.of(format, list.part().code())
                .orElseThrow(() -> Params.malformed("format", "must be json, ndjson, csv, geojson, gpx or kml."));
        var pages = new ListPages(
                bus,
                list,
                Responses.scopeOf(ctx),
                (page, scope) -> ask(ctx, page, scope).map(ServedAnswer::answer));
        RequestScope first = Responses.scopeOf(ctx).openChild();
        ask(ctx, list, first)
                .compose(served -> send(ctx, list.key() + format + whole, served, answer -> {
                    UnreadBody body = bus.results().hold(answer.body(), first);
                    return whole
                            ? export.sendAll(ctx, pages, body)
                            : export.sendPage(ctx, pages, body, next -> linkTo(ctx, next));
                }))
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
            StaleHeader.write(response, served.staleSince().get());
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
        boolean acceptsGzip = Gzip.accepted(ctx.request().getHeader(HttpHeaders.ACCEPT_ENCODING));
        if (answer.gzip() && !acceptsGzip) {
            return Responses.send(ctx, bus, answer.body(), Gzip::unpack);
        }
        // The server compresses a small body itself, on the event loop.
        boolean packs = !answer.gzip() && acceptsGzip && answer.body().size() > Responses.SMALL_BYTES;
        if (packs || answer.gzip()) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        return packs ? Responses.send(ctx, bus, answer.body(), Gzip::pack) : Responses.send(ctx, bus, answer.body());
    }

    /** Includes the question, because the map uses one tile for another with the same tag, whatever their filters. */
    private String etag(Owner owner, String key, Answer answer) {
        String asked = Integer.toHexString(key.hashCode());
        return "W/\"" + owner.shard() + "." + answer.generation() + "." + asked + "." + startId + "\"";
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
