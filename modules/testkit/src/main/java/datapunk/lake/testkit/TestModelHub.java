package datapunk.lake.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Serves files on loopback as Hugging Face does: after a redirect, and with ranges. It also acts as an HTTP proxy. */
public final class TestModelHub implements AutoCloseable {
    /** The files by name. */
    public final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** The target of each request, followed by its range if it has one. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    /** The connection breaks after this many bytes of a response. */
    public volatile int limit = Integer.MAX_VALUE;

    /** Whether ranges are supported. */
    public volatile boolean canResume = true;

    /** The {@code Proxy-Authorization} that requests need, or empty. */
    public volatile String authorization = "";

    /** Each response waits for this. */
    public volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    private final HttpServer server;

    /** Starts it. */
    public TestModelHub() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        server.start();
    }

    /** Its address. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String range = exchange.getRequestHeaders().getFirst("Range");
            requests.add(exchange.getRequestURI() + (range == null ? "" : " " + range));
            gate.join();
            String path = exchange.getRequestURI().getPath();
            String name = path.substring(path.lastIndexOf('/') + 1);
            byte[] file = files.get(name);
            if (!authorization.isEmpty()
                    && !authorization.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"))) {
                exchange.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"proxy\"");
                exchange.sendResponseHeaders(407, -1);
            } else if (file == null || path.contains("/resolve/")) {
                exchange.getResponseHeaders().set("Location", "/files/" + name);
                exchange.sendResponseHeaders(file == null ? 404 : 302, -1);
            } else {
                int start = range != null && canResume ? Integer.parseInt(range.replaceAll("\\D", "")) : 0;
                exchange.getResponseHeaders()
                        .set("Content-Range", "bytes " + start + "-" + (file.length - 1) + "/" + file.length);
                exchange.sendResponseHeaders(start == 0 ? 200 : 206, file.length - start);
                exchange.getResponseBody().write(file, start, Math.min(limit, file.length - start));
                exchange.getResponseBody().flush();
            }
        }
    }

    @Override
    public void close() {
        gate.complete(true);
        server.stop(0);
    }
}
