package datapunk.lake.web;

import datapunk.lake.edge.EdgeModule;
import datapunk.lake.edge.Handshakes;
import datapunk.lake.edge.OpenConnections;
import datapunk.lake.web.auth.Client;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;

/** Closes the connections that {@link OpenConnections} has no room for. One for all event loops. */
final class ConnectionGuard {
    /** With 16 KB of headers each, a tenth of the smallest heap. */
    private static final int ROOM = 500;

    private static final Duration HEADERS = Duration.ofSeconds(20);
    private static final long CHECK_MILLIS = 1_000;

    private final InstantSource clock;
    private final EdgeModule edge;
    private final Handshakes handshakes;
    private final OpenConnections<HttpConnection> connections = new OpenConnections<>(ROOM, HEADERS.toMillis());

    ConnectionGuard(InstantSource clock, EdgeModule edge) {
        this.clock = clock;
        this.edge = edge;
        this.handshakes = new Handshakes(ROOM, edge.hasOwnCertificate());
    }

    /** What else guards connections: the certificate and the rate limits. */
    EdgeModule edge() {
        return edge;
    }

    /** Limits the connections that are not {@link #opened} yet. */
    Handshakes handshakes() {
        return handshakes;
    }

    /** Looks every second for connections whose headers take too long. @return what ends this */
    Runnable watch(Vertx vertx) {
        long timer = vertx.setPeriodic(
                CHECK_MILLIS, tick -> connections.overdue(clock.millis()).forEach(ConnectionGuard::close));
        return () -> vertx.cancelTimer(timer);
    }

    /** Receives each new connection. */
    void opened(HttpConnection connection) {
        connection.closeHandler(closed -> connections.closed(connection));
        connections.opened(connection, address(connection), clock.millis()).ifPresent(ConnectionGuard::close);
    }

    /** Receives each request as soon as its headers have arrived. */
    void asked(RoutingContext ctx) {
        connections.asked(ctx.request().connection(), Client.of(ctx).address());
        ctx.next();
    }

    /** Receives each request that needs a sign-in and has one. */
    void signedIn(RoutingContext ctx) {
        known(ctx.request().connection());
        ctx.next();
    }

    /** Receives each connection over which a valid token or key has come. */
    void known(HttpConnection connection) {
        connections.signedIn(connection).ifPresent(ConnectionGuard::close);
    }

    private static String address(HttpConnection connection) {
        SocketAddress address = connection.remoteAddress();
        return address == null ? "" : String.valueOf(address.hostAddress());
    }

    private static void close(HttpConnection connection) {
        connection.shutdown(Duration.ZERO);
    }
}
