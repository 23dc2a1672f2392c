package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.edge.outbound.PrivateNetwork;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gets tiles from the server that the owner has set. It tells that server nothing but the tile: no cookie, no referrer, no
 * address of the browser. Time, size and the number of requests at once are bounded.
 */
final class TileClient {
    private static final int AT_ONCE = 8;
    private static final int WAITING = 200;
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private final Vertx vertx;
    private final HttpClient client;
    private final Duration patience;

    /** @param patience longest time for one tile */
    TileClient(Vertx vertx, Duration patience) {
        this.vertx = vertx;
        this.patience = patience;
        this.client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout((int) patience.toMillis()),
                new PoolOptions().setHttp1MaxSize(AT_ONCE).setMaxWaitQueueSize(WAITING));
    }

    /** Gets one tile, perhaps compressed with gzip; faults {@code tile-missing} and {@code tile-server-failed}. */
    Future<Buffer> get(TileServer server, int z, int x, int y) {
        URI tile = server.tile(z, x, y);
        return vertx.executeBlocking(() -> resolve(tile.getHost()), false)
                .map(Objects::requireNonNull)
                .compose(address -> get(tile, address))
                .recover(error -> Future.failedFuture(toFault(server.host(), error)));
    }

    /**
     * The address of a server. Behind a name may be a machine of the lake's own network, which strangers could reach
     * through the lake in this way. So the owner must write such an address itself.
     */
    private static InetAddress resolve(String host) throws UnknownHostException {
        InetAddress address = InetAddress.getByName(host);
        if (PrivateNetwork.contains(address) && !isLiteral(host)) {
            throw Fault.user(
                            "tile-server-wrong",
                            host + " is on your private network. Use its IP address instead of its name: "
                                    + address.getHostAddress() + ".")
                    .exception();
        }
        return address;
    }

    static boolean isLiteral(String host) {
        return host.equals("localhost") || host.contains(":") || host.matches("[0-9.]+");
    }

    private Future<Buffer> get(URI tile, InetAddress address) {
        var options = new RequestOptions().setAbsoluteURI(tile.toString());
        options.setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(address, options.getPort())))
                .setFollowRedirects(false)
                .setTimeout(patience.toMillis())
                .putHeader(HttpHeaders.USER_AGENT, "Datapunk-Lake")
                .putHeader(HttpHeaders.ACCEPT_ENCODING, "gzip");
        return client.request(options)
                .compose(request -> request.send()
                        .compose(response -> body(response)
                                .compose(body -> response.statusCode() == 200
                                        ? Future.succeededFuture(body)
                                        : refused(tile, response.statusCode())))
                        .timeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(error -> request.reset()));
    }

    private static Future<Buffer> body(HttpClientResponse response) {
        Promise<Buffer> whole = Promise.promise();
        Buffer received = Buffer.buffer();
        response.exceptionHandler(whole::tryFail);
        response.endHandler(end -> whole.tryComplete(received));
        response.handler(part -> {
            if (received.length() + part.length() > MAX_BYTES) {
                whole.tryFail(failed("The server sent more than 4 MB for one tile. Check that it is a tile server."));
            } else {
                received.appendBuffer(part);
            }
        });
        return whole.future();
    }

    private static Future<Buffer> refused(URI tile, int status) {
        return Future.failedFuture(
                switch (status) {
                    case 204, 404, 410 ->
                        Fault.missing("tile-missing", "The tile server does not have this tile.")
                                .exception();
                    case 301, 302, 303, 307, 308 ->
                        failed(tile.getHost() + " redirects to another URL. Enter that URL instead.");
                    case 401, 403 ->
                        failed(tile.getHost() + " denied access (" + status + "). Check the API key in the URL.");
                    case 429 ->
                        failed(tile.getHost() + " is rate limiting requests (429). Wait, or use another server.");
                    default -> failed(tile.getHost() + " returned status " + status + " instead of a tile.");
                });
    }

    private static FaultException failed(String sentence) {
        return Fault.outside("tile-server-failed", sentence).exception();
    }

    private Throwable toFault(String host, Throwable error) {
        if (error instanceof FaultException) {
            return error;
        }
        return error instanceof TimeoutException
                ? failed(host + " did not respond within " + patience.toSeconds() + " seconds.")
                : failed("Cannot reach " + host + ". Check the URL and the server's internet connection.");
    }
}
