package datapunk.lake.web.auth;

import datapunk.lake.edge.Proxies;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Where a request comes from and what it was sent to, as the connection or a trusted proxy says.
 *
 * @param address IP address of the sender
 * @param secure whether the sender used HTTPS
 * @param host name and perhaps port that the sender asked for; unchecked, and empty if it named none
 */
public record Client(String address, boolean secure, String host) {
    private static final String KEY = Client.class.getName();

    /** The handler that works it out for all later ones. */
    public static Handler<RoutingContext> behind(Proxies proxies) {
        return ctx -> ctx.put(KEY, read(ctx.request(), proxies)).next();
    }

    /** The client of a request. */
    public static Client of(RoutingContext ctx) {
        Client known = ctx.get(KEY);
        return known == null ? read(ctx.request(), Proxies.NONE) : known;
    }

    /** Attributes a request to the client for whom another shard has forwarded it. */
    public static void replaceAddress(RoutingContext ctx, String address) {
        Client shard = of(ctx);
        ctx.put(KEY, new Client(address, shard.secure(), shard.host()));
    }

    /** The address of the lake as the client knows it, such as {@code https://lake.example.org}. */
    public String origin() {
        return (secure ? "https://" : "http://") + host;
    }

    private static Client read(HttpServerRequest request, Proxies proxies) {
        SocketAddress remote = request.connection().remoteAddress();
        String peer = remote == null ? "" : String.valueOf(remote.hostAddress());
        String host = Optional.ofNullable(request.getHeader(HttpHeaders.HOST)).orElse("");
        boolean secure = request.connection().isSsl();
        if (!proxies.trusts(peer)) {
            return new Client(peer, secure, host);
        }
        return new Client(
                proxies.sender(peer, request.headers().getAll("X-Forwarded-For")),
                first(request, "X-Forwarded-Proto")
                        .map(scheme -> scheme.equalsIgnoreCase("https") || scheme.equalsIgnoreCase("wss"))
                        .orElse(secure),
                first(request, "X-Forwarded-Host").orElse(host));
    }

    private static Optional<String> first(HttpServerRequest request, String header) {
        return Optional.ofNullable(request.getHeader(header))
                .map(value -> value.split(",", 2)[0].strip())
                .filter(value -> !value.isEmpty());
    }
}
