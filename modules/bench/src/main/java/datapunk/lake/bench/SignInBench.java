package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what wrong passwords reveal and cost. The limits are off, as if every attempt came from a new address. */
@Command(
        name = "sign-in",
        description =
                "Compare wrong passwords for known and unknown names, and requests with and without a flood of them.",
        mixinStandardHelpOptions = true)
final class SignInBench extends ServerBench {
    private static final int WARM_UP = 50;

    @Option(
            names = "--attempts",
            defaultValue = "200",
            description = "Timed attempts for each name (${DEFAULT-VALUE}).")
    private int attempts;

    @Option(
            names = "--senders",
            defaultValue = "200",
            description = "Simultaneous requests in a flood (${DEFAULT-VALUE}).")
    private int senders;

    @Option(
            names = "--seconds",
            defaultValue = "30",
            description = "Duration of each flood, and of the time without one (${DEFAULT-VALUE}).")
    private int seconds;

    private final Map<Integer, LongAdder> statuses = new ConcurrentHashMap<>();
    private volatile boolean flooding;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--attempts", attempts, 1, 100_000);
        check("--senders", senders, 1, 500);
        check("--seconds", seconds, 1, 3_600);
        settings.put("LAKE_LIMIT_PASSWORD_ADDRESS", "off");
        settings.put("LAKE_LIMIT_PASSWORD_NAME", "off");
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            require(
                    200,
                    lake.ask("PUT", "/api/password", "{\"password\":\"the right password\"}")
                            .join());
            compareNames(lake);
            measureRequests(lake, "quiet");
            measureFlood(lake, "probes", () -> lake.ask("GET", "/health/live", ""));
            measureFlood(lake, "passwords", () -> attempt(lake, "owner", "a wrong password"));
            require(200, attempt(lake, "owner", "the right password").join());
        }
    }

    /** The names alternate, so that other load on the machine slows both down alike. */
    private void compareNames(LakeProcess lake) throws IOException {
        List<String> names = List.of("owner", "other");
        var known = new ArrayList<Double>();
        var unknown = new ArrayList<Double>();
        for (int round = -WARM_UP; round < attempts; round++) {
            for (String name : round % 2 == 0 ? names : names.reversed()) {
                long start = System.nanoTime();
                require(401, attempt(lake, name, "a wrong password").join());
                if (round >= 0) {
                    (name.equals("owner") ? known : unknown).add((System.nanoTime() - start) / 1e6);
                }
            }
        }
        putTimes("known_name", known);
        putTimes("unknown_name", unknown);
    }

    /** The request is not cached, and reads the same pool of connections as a sign-in. */
    private void measureRequests(LakeProcess lake, String phase) throws IOException, InterruptedException {
        var times = new ArrayList<Double>();
        long start = System.nanoTime();
        while (System.nanoTime() - start < seconds * 1e9) {
            times.add(1_000 * lake.seconds("/api/sessions"));
            lake.pause(10);
        }
        putTimes(phase + "_request", times);
        put(phase + "_peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
    }

    private void putTimes(String name, List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        put(name + "_p50_ms", sorted.get(sorted.size() / 2));
        put(name + "_p95_ms", sorted.get(sorted.size() * 95 / 100));
    }

    private void measureFlood(LakeProcess lake, String phase, Supplier<CompletableFuture<HttpResponse<byte[]>>> request)
            throws IOException, InterruptedException {
        statuses.clear();
        flooding = true;
        List<CompletableFuture<Void>> flood =
                Stream.generate(() -> repeat(request)).limit(senders).toList();
        measureRequests(lake, phase);
        flooding = false;
        flood.forEach(CompletableFuture::join);
        statuses.forEach((status, count) -> put(phase + "_" + status + "_per_s", count.doubleValue() / seconds));
    }

    private CompletableFuture<Void> repeat(Supplier<CompletableFuture<HttpResponse<byte[]>>> request) {
        return request.get().thenComposeAsync(response -> {
            statuses.computeIfAbsent(response.statusCode(), _ -> new LongAdder())
                    .increment();
            return flooding ? repeat(request) : CompletableFuture.allOf();
        });
    }

    private static CompletableFuture<HttpResponse<byte[]>> attempt(LakeProcess lake, String name, String password) {
        return lake.ask(
                "POST",
                "/api/session/password",
                JsonObject.of("name", name, "password", password).encode());
    }

    private static void require(int status, HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() != status) {
            throw new IOException("Expected " + status + " from "
                    + response.uri().getPath() + ", but got " + response.statusCode() + ".");
        }
    }
}
