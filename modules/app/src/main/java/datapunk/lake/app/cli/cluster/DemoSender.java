package datapunk.lake.app.cli.cluster;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Acts as a phone: sends a point to the lakes in turn, and repeats it until one acknowledges it. */
final class DemoSender implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<URI> lakes;
    private final String key;
    private final Instant begun = Instant.now();
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger acknowledged = new AtomicInteger();

    DemoSender(List<URI> lakes, String key) {
        this.lakes = lakes;
        this.key = key;
        var _ = thread.scheduleWithFixedDelay(this::send, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The points acknowledged so far. */
    String count() {
        return "points acknowledged: " + acknowledged.get();
    }

    /** The same, and the points in the lake at that moment if a lake answers. */
    synchronized String countAndCompare() {
        return count()
                + lakes.stream()
                        .flatMap(lake -> body(HttpRequest.newBuilder(lake.resolve("/api/summary"))).stream())
                        .map(summary -> new JsonObject(summary).getLong("fixes"))
                        .max(Long::compare)
                        .map(stored -> ", stored: " + stored)
                        .orElse("");
    }

    /** A walk in circles around the centre of Copenhagen. */
    private synchronized void send() {
        int index = acknowledged.get();
        var point = JsonObject.of(
                "time", begun.plus(INTERVAL.multipliedBy(index)).toString(),
                "lat", 55.68 + 0.002 * Math.sin(index / 300.0),
                "lon", 12.57 + 0.0035 * Math.cos(index / 300.0));
        URI lake = lakes.get(attempts.getAndIncrement() % lakes.size());
        body(HttpRequest.newBuilder(lake.resolve("/api/observations"))
                        .header("Authorization", "Bearer " + key)
                        .POST(HttpRequest.BodyPublishers.ofString(point.encode())))
                .ifPresent(_ -> acknowledged.incrementAndGet());
    }

    private Optional<String> body(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response =
                    http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        http.shutdownNow();
    }
}
