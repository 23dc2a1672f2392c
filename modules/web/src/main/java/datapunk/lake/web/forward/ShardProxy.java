package datapunk.lake.web.forward;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.edge.outbound.ShardConnections;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.shards.KnownShards;
import datapunk.lake.web.shards.ShardGate;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.RoutingContext;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.ProxyRequest;
import io.vertx.httpproxy.ProxyResponse;
import java.util.List;
import java.util.Optional;

/** Streams a request to another shard, and its response back. Whatever is not that shard's own answer becomes 503. */
public final class ShardProxy {
    /** Long enough for a shard that has just come back to pass a check. */
    private static final long GRACE_MILLIS = 10_000;

    private static final long WATCH_MILLIS = 2_000;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final Fault UNREACHABLE = Fault.outside(
            ShardsApi.UNREACHABLE, "The server that holds this account is unavailable. Try again in a moment.");

    /** This lake has checked or answered these, or they describe the connection to it. */
    private static final List<String> CONSUMED = List.of(
            "Host",
            "Origin",
            "Expect",
            "Forwarded",
            "X-Forwarded-For",
            "X-Forwarded-Host",
            "X-Forwarded-Proto",
            "Sec-WebSocket-Extensions",
            Peers.KEY_HEADER);

    private final Bus bus;
    private final KnownShards shards;
    private final ShardConnections connections;

    /** A proxy with these connections. */
    public ShardProxy(Bus bus, KnownShards shards, ShardConnections connections) {
        this.bus = bus;
        this.shards = shards;
        this.connections = connections;
    }

    /**
     * Forwards a request. If this fails, nothing has been sent to the client.
     *
     * @param read the body, if it has been read; otherwise the request must be paused
     * @return the shard's status
     */
    Future<Integer> forward(RoutingContext ctx, Peer shard, Optional<Buffer> read) {
        return connections
                .open(shard, ctx.request().method(), ctx.request().uri())
                .compose(outbound -> {
                    long watch = watch(ctx, shard, outbound.exceptionHandler(_ -> {}));
                    Future<Integer> status = ctx.request().canUpgradeToWebSocket()
                            ? tunnel(ctx, outbound)
                            : exchange(ctx, shard, outbound, read);
                    return status.andThen(_ -> ctx.vertx().cancelTimer(watch)).onFailure(_ -> outbound.reset());
                })
                .andThen(result ->
                        bus.ask(ShardsApi.COUNT_FORWARD, new ShardsApi.Forwarded(shard.name(), result.succeeded())))
                .recover(_ -> Future.failedFuture(UNREACHABLE.exception()));
    }

    /** A query may take minutes, so there is no timeout. The wait ends when the shard fails its checks instead. */
    private long watch(RoutingContext ctx, Peer shard, HttpClientRequest outbound) {
        return ctx.vertx().setPeriodic(GRACE_MILLIS, WATCH_MILLIS, _ -> {
            if (ctx.response().closed()
                    || shards.current()
                            .find(shard.name())
                            .map(Peer::unreachable)
                            .orElse(true)) {
                outbound.reset();
            }
        });
    }

    private static Future<Integer> exchange(
            RoutingContext ctx, Peer shard, HttpClientRequest outbound, Optional<Buffer> read) {
        ProxyRequest request = ProxyRequest.reverseProxy(ctx.request());
        adapt(ctx, request.headers());
        if (read.isPresent() || ctx.request().isEnded()) {
            request.setBody(Body.body(read.orElseGet(Buffer::buffer)));
        }
        return request.send(outbound).map(response -> {
            requireFromShard(response.proxiedResponse());
            send(ctx, response.putHeader(Peers.HOME_HEADER, shard.url()));
            return response.getStatusCode();
        });
    }

    /** The shard has chosen the encoding, so this lake must not compress what it left plain, such as a byte range. */
    private static void send(RoutingContext ctx, ProxyResponse response) {
        ctx.response().headers().clear();
        response.headers().remove(Peers.ACCEPTED_HEADER).remove(HttpHeaders.KEEP_ALIVE);
        if (!response.headers().contains(HttpHeaders.CONTENT_ENCODING)) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY);
        }
        HttpClientRequest outbound = response.proxiedResponse().request();
        ctx.addEndHandler(ended -> {
            if (ended.failed()) {
                outbound.reset();
            }
        });
        if (ctx.request().version() == HttpVersion.HTTP_1_0
                && response.getBody().length() < 0) {
            streamUntilClose(ctx, response);
        } else {
            response.send();
        }
    }

    /** For HTTP/1.0, which nginx uses by default, the library would hold a whole export or event stream in memory. */
    private static void streamUntilClose(RoutingContext ctx, ProxyResponse response) {
        ctx.response().headers().addAll(response.headers()).remove(HttpHeaders.TRANSFER_ENCODING);
        response.proxiedResponse()
                .pipe()
                .endOnFailure(false)
                .to(ctx.response().setStatusCode(response.getStatusCode()))
                .onComplete(_ -> ctx.request().connection().close());
    }

    /** The library's tunnel has no back-pressure, so a slow client would fill this lake's memory. */
    private static Future<Integer> tunnel(RoutingContext ctx, HttpClientRequest outbound) {
        MultiMap headers =
                MultiMap.caseInsensitiveMultiMap().addAll(ctx.request().headers());
        outbound.headers().addAll(adapt(ctx, headers).set(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE));
        ctx.request().resume();
        return outbound.connect().compose(response -> {
            if (response.statusCode() != SWITCHING_PROTOCOLS) {
                requireFromShard(response);
                return response.body()
                        .compose(problem -> copyHead(response, ctx).end(problem))
                        .map(response.statusCode())
                        .andThen(_ -> outbound.connection().close());
            }
            NetSocket shard = response.netSocket().pause();
            copyHead(response, ctx);
            return ctx.request().toNetSocket().onFailure(_ -> shard.close()).map(client -> {
                shard.pipeTo(client).onComplete(_ -> shard.close());
                client.pipeTo(shard).onComplete(_ -> client.close());
                return SWITCHING_PROTOCOLS;
            });
        });
    }

    private static HttpServerResponse copyHead(HttpClientResponse from, RoutingContext ctx) {
        ctx.response().headers().setAll(from.headers()).remove(Peers.ACCEPTED_HEADER);
        return ctx.response().setStatusCode(from.statusCode());
    }

    private static MultiMap adapt(RoutingContext ctx, MultiMap headers) {
        CONSUMED.forEach(headers::remove);
        return headers.set(ShardGate.CLIENT_HEADER, Client.of(ctx).address());
    }

    private static void requireFromShard(HttpClientResponse response) {
        if (!ShardConnections.isFromShard(response)) {
            response.exceptionHandler(_ -> {}); // it is about to be reset
            throw UNREACHABLE.exception();
        }
    }
}
