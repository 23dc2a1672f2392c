package datapunk.lake.web.auth;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that a page of another site sends through the person's browser: changes and WebSockets with a
 * foreign {@code Origin}, and, while the lake is open, any {@code Host} that is not this machine (DNS rebinding)
 * and whatever has come through a proxy.
 */
public final class SameOrigin implements Handler<RoutingContext> {
    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    private static final List<String> OF_PROXIES =
            List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "Via");
    private static final Fault PROXIED = Fault.user(
            "host-foreign",
            "An open lake refuses proxied requests because it has no authentication. Start it with "
                    + CommandName.withoutDirectories() + " up and sign in.");
    private final boolean open;
    private final Optional<String> url;

    /** @param open whether the lake needs no token @param url a page at this address is the lake's own */
    public SameOrigin(boolean open, Optional<URI> url) {
        this.open = open;
        this.url = url.map(own -> plain(own.toString()));
    }

    @Override
    public void handle(RoutingContext ctx) {
        HttpServerRequest request = ctx.request();
        boolean changes =
                !READING.contains(request.method()) || request.headers().contains("Sec-WebSocket-Key");
        Optional<Fault> fault = open && isProxied(request)
                ? Optional.of(PROXIED)
                : objection(Client.of(ctx), changes ? request.getHeader(HttpHeaders.ORIGIN) : null);
        if (fault.isPresent()) {
            ctx.fail(fault.get().exception());
        } else {
            ctx.next();
        }
    }

    /** Unless told otherwise, nginx adds no header; but it asks in HTTP/1.0 to close, which nobody else needs to. */
    private static boolean isProxied(HttpServerRequest request) {
        return OF_PROXIES.stream().anyMatch(request.headers()::contains)
                || (request.version() == HttpVersion.HTTP_1_0
                        && request.headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true));
    }

    Optional<Fault> objection(Client client, @Nullable String origin) {
        if (open && !THIS_MACHINE.contains(withoutPort(client.host()))) {
            return Optional.of(Fault.user(
                    "host-foreign",
                    "An open lake only accepts the host names localhost, 127.0.0.1 and [::1]. Use one of these"
                            + " in the URL."));
        }
        if (origin != null && !isOwn(client, plain(origin))) {
            return Optional.of(Fault.user(
                    "origin-foreign",
                    "Cross-origin request refused. Use the lake's web interface, or send a token from outside a"
                            + " browser. Behind a proxy, set lake.url and lake.proxies."));
        }
        return Optional.empty();
    }

    private static String withoutPort(String host) {
        return PORT.matcher(lower(host)).replaceFirst("");
    }

    /** A page with HTTPS may stand behind a proxy that the lake does not know; one without never speaks for HTTPS. */
    private boolean isOwn(Client client, String origin) {
        return origin.equals(plain(client.origin()))
                || origin.equals(plain("https://" + client.host()))
                || url.equals(Optional.of(origin));
    }

    private static String plain(String origin) {
        String lower = lower(origin);
        return lower.endsWith(lower.startsWith("https:") ? ":443" : ":80") ? withoutPort(lower) : lower;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
