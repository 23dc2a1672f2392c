package datapunk.lake.bench.cluster;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Devices that send, and a reader on each host, until this is closed. Every request is recorded. */
final class Traffic implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration SLOW_PAUSE = Duration.ofMillis(250);
    /** One that live points change, one that is answered from the cache, and one that is never cached. */
    private static final List<String> READS =
            List.of("/api/points?from=2024-01-01&limit=10", "/api/days/2001-01-01", "/api/imports");

    private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
    private final List<CompletableFuture<?>> clients = new ArrayList<>();
    private volatile boolean running = true;

    /** Builds a request. */
    interface Request {
        HttpRequest.Builder build() throws IOException;
    }

    private interface Client {
        Attempt next() throws InterruptedException;
    }

    Traffic(Lakes lakes, List<Device> devices) {
        devices.forEach(device -> start(device::send));
        for (String host : Network.HOSTS) {
            var turn = new AtomicLong();
            start(() -> http(
                    lakes,
                    host,
                    0,
                    () -> lakes.request(host, READS.get((int) (turn.getAndIncrement() % READS.size())))));
        }
    }

    private void start(Client client) {
        clients.add(CompletableFuture.runAsync(() -> repeat(client), Thread::startVirtualThread));
    }

    private void repeat(Client client) {
        try {
            while (running) {
                Attempt attempt = client.next();
                attempts.add(attempt);
                Poll.pause(attempt.isAcknowledgedWrite() ? PAUSE : SLOW_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends a request and classifies its response.
     *
     * @param point 0 for a read
     */
    static Attempt http(Lakes lakes, String host, long point, Request request) throws InterruptedException {
        Attempt.Kind kind = point == 0 ? Attempt.Kind.READ : Attempt.Kind.HTTP;
        Instant begun = Instant.now();
        try {
            HttpResponse<String> response = lakes.send(request.build());
            if (response.statusCode() / 100 == 2) {
                return new Attempt(host, kind, point, begun, Instant.now(), Attempt.Outcome.OK, "");
            }
            boolean refused = response.statusCode() == 503
                    && response.headers().firstValue("Retry-After").isPresent();
            String detail = response.uri().getPath() + " " + response.statusCode() + " " + response.body();
            return new Attempt(
                    host,
                    kind,
                    point,
                    begun,
                    Instant.now(),
                    refused ? Attempt.Outcome.REFUSED : Attempt.Outcome.FAILED,
                    detail);
        } catch (IOException e) {
            return new Attempt(host, kind, point, begun, Instant.now(), Attempt.Outcome.FAILED, e.toString());
        }
    }

    /** Waits until each of these hosts has acknowledged an HTTP and an MQTT message that was sent from now on. */
    void awaitWrites(Collection<String> hosts) throws IOException, InterruptedException {
        Instant since = Instant.now();
        Poll.until(
                "hosts " + hosts + " to acknowledge writes",
                () -> attempts.stream()
                                .filter(attempt -> attempt.isAcknowledgedWrite()
                                        && attempt.begun().isAfter(since)
                                        && hosts.contains(attempt.host()))
                                .map(attempt -> attempt.host() + attempt.kind())
                                .distinct()
                                .count()
                        == 2L * hosts.size());
    }

    /** The requests that have ended so far. */
    History history() {
        return new History(List.copyOf(attempts));
    }

    @Override
    public void close() {
        running = false;
        clients.forEach(CompletableFuture::join);
    }
}
