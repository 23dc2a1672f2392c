package datapunk.lake.web;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.edge.BrowserPorts;
import datapunk.lake.edge.Certificate;
import datapunk.lake.web.live.LiveRoute;
import datapunk.lake.web.problem.UrlLimit;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import java.net.BindException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Serves all routes on one event loop. */
final class WebVerticle extends VerticleBase {
    /** Longer than the deadline of the slowest call, because no bytes move while a request waits for its answer. */
    private static final int IDLE_MINUTES = 11;

    private static final int MAX_HEADER_BYTES = 16 * 1024;
    /** Largest part of a body, bytes; each part becomes one write of an upload. */
    private static final int MAX_BODY_PART = 256 * 1024;

    private static final int MAX_FRAME_BYTES = 64 * 1024;
    /** A free port, the same for all event loops. */
    private static final SocketAddress FOR_COMMANDS = SocketAddress.sharedRandomPort(1, "127.0.0.1");

    private final Bus bus;
    private final WebConfig config;
    private final WebRoutes webRoutes;
    private final ConnectionGuard guard;
    private final Consumer<Ports> onListening;
    private List<Runnable> subscriptions = List.of();

    /** @param commands see {@link WebModule#commandPort} */
    record Ports(int main, int commands) {}

    /** @param listening receives the ports */
    WebVerticle(Bus bus, WebConfig config, WebRoutes webRoutes, ConnectionGuard guard, Consumer<Ports> listening) {
        this.bus = bus;
        this.config = config;
        this.webRoutes = webRoutes;
        this.guard = guard;
        this.onListening = listening;
    }

    @Override
    public Future<?> start() {
        var live = new LiveRoute(bus, InstantSource.system());
        subscriptions = new ArrayList<>(live.listen(vertx));
        subscriptions.add(guard.watch(vertx));
        return listen(webRoutes.router(live))
                .onSuccess(onListening::accept)
                .recover(error -> Future.failedFuture(toFault(error)));
    }

    @Override
    public Future<?> stop() {
        subscriptions.forEach(Runnable::run);
        return Future.succeededFuture();
    }

    private Future<Ports> listen(Router router) {
        Optional<Certificate> certificate = guard.edge().certificate();
        SocketAddress address = SocketAddress.inetSocketAddress(config.port(), config.host());
        if (certificate.isEmpty()) {
            return listen(router, address, options()).map(port -> new Ports(port, 0));
        }
        return listen(
                        router,
                        address,
                        options()
                                .setSsl(true)
                                .setSslEngineOptions(guard.handshakes())
                                .setKeyCertOptions(certificate.get().options()))
                .compose(port -> listen(router, FOR_COMMANDS, options()).map(commands -> new Ports(port, commands)));
    }

    private Future<Integer> listen(Router router, SocketAddress address, HttpServerOptions options) {
        return vertx.createHttpServer(options)
                .connectionHandler(guard::opened)
                .invalidRequestHandler(UrlLimit::refuseInvalid)
                .requestHandler(router)
                .listen(address)
                .compose(server -> address.port() == 0 && BrowserPorts.isBlocked(server.actualPort())
                        ? server.close().compose(_ -> listen(router, address, options))
                        : Future.succeededFuture(server.actualPort()));
    }

    private HttpServerOptions options() {
        return new HttpServerOptions()
                .setIdleTimeout(IDLE_MINUTES)
                .setIdleTimeoutUnit(TimeUnit.MINUTES)
                .setCompressionSupported(true)
                .setHandle100ContinueAutomatically(true)
                .setHttp2ClearTextEnabled(false)
                .setMaxChunkSize(MAX_BODY_PART)
                .setMaxInitialLineLength(UrlLimit.MAX_LINE_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxFormAttributeSize(8192)
                .setMaxFormFields(64)
                .setWebSocketSubProtocols(List.of(LiveRoute.PROTOCOL))
                .setMaxWebSocketFrameSize(MAX_FRAME_BYTES)
                .setMaxWebSocketMessageSize(MAX_FRAME_BYTES);
    }

    private Throwable toFault(Throwable error) {
        if (isPortTaken(error)) {
            return Fault.user(
                            "port-taken",
                            config.host() + ":" + config.port()
                                    + " is already in use. Stop the other program, or choose another port with LAKE_PORT.")
                    .exception();
        }
        return error;
    }

    /** The native transports report this with an exception of their own. */
    private static boolean isPortTaken(Throwable error) {
        return error instanceof BindException
                || error.getCause() instanceof BindException
                || String.valueOf(error.getMessage()).contains("Address already in use");
    }
}
