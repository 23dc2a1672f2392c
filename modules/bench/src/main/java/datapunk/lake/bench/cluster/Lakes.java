package datapunk.lake.bench.cluster;

import datapunk.lake.cluster.local.LocalHost;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/** The HTTP API of the lake process on each host. */
final class Lakes implements AutoCloseable {
    /** How long a client waits for a response. */
    static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final int PORT = 8080;

    private final Map<String, Path> dataFolders = new HashMap<>();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(3))
            .build();

    Lakes(List<LocalHost> hosts) {
        hosts.forEach(host -> dataFolders.put(host.name(), host.layout().lakeData()));
    }

    /** A request by the owner. The key is read each time, because it changes when the process restarts. */
    HttpRequest.Builder request(String host, String path) throws IOException {
        var process = new Properties();
        try (var in = Files.newBufferedReader(
                Objects.requireNonNull(dataFolders.get(host)).resolve("run/server.properties"))) {
            process.load(in);
        }
        return request(host, path, process.getProperty("key", ""));
    }

    /** A request with a key. */
    static HttpRequest.Builder request(String host, String path, String key) {
        return HttpRequest.newBuilder(URI.create("http://" + Network.address(host) + ":" + PORT + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + key)
                .header("Content-Type", "application/json");
    }

    /** The response, whatever its status. */
    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** The body of a response that must be successful. */
    String text(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request);
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response.uri() + ": " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    JsonObject get(String host, String path) throws IOException, InterruptedException {
        return new JsonObject(text(request(host, path)));
    }

    JsonObject post(String host, String path, JsonObject body) throws IOException, InterruptedException {
        return new JsonObject(text(request(host, path).POST(BodyPublishers.ofString(body.encode()))));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
