package datapunk.lake.bench.shards;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A member's phone. It sends numbered points to the address that it was set up with, and repeats each after a 503. */
final class PointSender {
    /** The time of point 0 in epoch seconds. Each point is a second later. */
    static final long FIRST_SECOND = Instant.parse("2025-06-01T06:00:00Z").getEpochSecond();

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int account;
    private final LakeProcess home;
    private final String key;
    private int acknowledged;
    private int refused;
    private long longestGapNanos;

    /** Adds a device to a member's account. */
    PointSender(int account, LakeProcess home, String token) throws IOException, InterruptedException {
        this.account = account;
        this.home = home;
        this.key = home.post("/api/live/devices", token, JsonObject.of("name", "Phone", "app", "other"))
                .getString("key");
    }

    /** A period of sending. The sender's figures may be read after it. */
    record Sending(CountDownLatch stopped, FutureTask<Boolean> task) {
        /** Waits for the acknowledgement of the last point. Fails if there was a response other than 2xx and 503. */
        void stop() throws IOException, InterruptedException {
            stopped.countDown();
            try {
                task.get();
            } catch (ExecutionException e) {
                throw new IOException("A sender failed: " + e.getCause(), e);
            }
        }
    }

    /** Starts sending, with this pause after each request, whatever {@code Retry-After} says. */
    Sending start(Duration pause) {
        var stopped = new CountDownLatch(1);
        var task = new FutureTask<>(() -> {
            try (var http =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                sendUntilStopped(http, pause, stopped);
            }
            return true;
        });
        Thread.startVirtualThread(task);
        return new Sending(stopped, task);
    }

    private void sendUntilStopped(HttpClient http, Duration pause, CountDownLatch stopped)
            throws IOException, InterruptedException {
        sendUntilAcknowledged(http, pause);
        long last = System.nanoTime();
        while (!stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
            sendUntilAcknowledged(http, pause);
            long now = System.nanoTime();
            longestGapNanos = Math.max(longestGapNanos, now - last);
            last = now;
        }
    }

    private void sendUntilAcknowledged(HttpClient http, Duration pause) throws IOException, InterruptedException {
        var point = JsonObject.of("_type", "location", "tst", FIRST_SECOND + acknowledged, "lat", 51.34, "lon", 12.37);
        var request = HttpRequest.newBuilder(URI.create(home.url() + "/in"))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + key)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(point.encode()))
                .build();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() / 100 == 2) {
                acknowledged++;
                return;
            }
            if (response.statusCode() != 503
                    || response.headers().firstValue("Retry-After").isEmpty()
                    || System.nanoTime() - deadline > 0) {
                throw new IOException("Account " + account + " got " + response.statusCode() + " " + response.body());
            }
            refused++;
            home.pause((int) pause.toMillis());
        }
    }

    int account() {
        return account;
    }

    /** The number of acknowledged points. They have the numbers below it. */
    int acknowledged() {
        return acknowledged;
    }

    /** The number of responses with status 503. */
    int refused() {
        return refused;
    }

    /** The longest time between two acknowledgements. */
    double longestGapSeconds() {
        return longestGapNanos / 1e9;
    }
}
