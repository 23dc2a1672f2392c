package datapunk.lake.web.auth;

import datapunk.lake.bus.Fault;
import io.netty.util.NetUtil;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps passwords, tokens and sessions off the network while the lake serves both HTTPS with its own certificate and
 * plain HTTP. It stands after the receivers, which phones reach without trusting that certificate.
 */
public final class PlainHttpGuard implements Handler<RoutingContext> {
    /** The mark is a header, so that it reaches the shard that answers. A client that sends it only restricts itself. */
    private static final String MARK = "Lake-Unencrypted";

    private static final Set<String> PROBES = Set.of("/health/live", "/health/ready");

    /** The response to a request that needs HTTPS. */
    public static final Fault HTTPS_NEEDED = Fault.user(
            "https-needed",
            "Over plain HTTP, this lake accepts only the messages of devices. Use https:// in the URL. Behind a proxy,"
                    + " set lake.proxies; in a VPN, set lake.url to an http:// address.");

    /**
     * The handler that marks the requests which have crossed a network unencrypted.
     *
     * @param url the setting {@code lake.url}; with it, a proxy that is not trusted may still have ended TLS
     */
    public static Handler<RoutingContext> marking(Optional<URI> url) {
        return ctx -> {
            HttpServerRequest request = ctx.request();
            boolean isProxied = url.isPresent() && "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto"));
            if (!request.connection().isSsl() && !isProxied && !isFromLoopback(request)) {
                request.headers().set(MARK, "true");
            }
            ctx.next();
        };
    }

    private static boolean isFromLoopback(HttpServerRequest request) {
        return Optional.ofNullable(request.connection().remoteAddress())
                .map(peer -> NetUtil.createInetAddressFromIpAddressString(String.valueOf(peer.hostAddress())))
                .filter(InetAddress::isLoopbackAddress)
                .isPresent();
    }

    /** Whether others on the network can read a request and its response. */
    public static boolean isUnencrypted(RoutingContext ctx) {
        return ctx.request().headers().contains(MARK);
    }

    /**
     * Only a plain read is redirected. A script that followed a redirect would keep sending its token in the clear, and
     * a proxy would get the same redirect for ever.
     */
    @Override
    public void handle(RoutingContext ctx) {
        if (!isUnencrypted(ctx)) {
            ctx.next();
            return;
        }
        HttpServerRequest request = ctx.request();
        boolean isPlainRead = Set.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method())
                && !request.headers().contains(HttpHeaders.AUTHORIZATION)
                && !request.headers().contains("Sec-WebSocket-Key");
        if (isPlainRead
                && (PROBES.contains(ctx.normalizedPath())
                        || ctx.normalizedPath().startsWith("/setup/"))) {
            ctx.next();
            return;
        }
        HostAndPort authority = request.authority();
        if (!isPlainRead || authority == null || request.headers().contains("X-Forwarded-For")) {
            throw HTTPS_NEEDED.exception();
        }
        // Temporary, because a browser would remember a permanent one after the settings have changed.
        ctx.response()
                .setStatusCode(307)
                .putHeader(HttpHeaders.LOCATION, locate(authority, request))
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end();
    }

    /** The same port speaks TLS, also if it is 80. */
    private static String locate(HostAndPort authority, HttpServerRequest request) {
        String query = request.query() == null ? "" : "?" + request.query();
        return "https://" + authority.host() + ":" + (authority.port() < 0 ? 80 : authority.port())
                + Objects.requireNonNullElse(request.path(), "/") + query;
    }
}
