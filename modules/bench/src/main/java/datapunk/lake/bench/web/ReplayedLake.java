package datapunk.lake.bench.web;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** A lake that receives the requests of a browser, with what they cost from a given moment on. */
final class ReplayedLake {
    /** What a browser opens to one host. */
    private static final int CONNECTIONS = 6;

    private static final String LOADED = "load;dur=";

    private final LakeProcess lake;
    private final long postgres;
    private final String deviceKey;
    private final JsonObject home;
    private final ConcurrentLinkedQueue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<Double> stepMillis = new ArrayList<>();
    private Totals start;

    private record Totals(double hits, double misses, double prefetched, double prefetchesRead, double cpu) {}

    /** A filled lake and its phone, which stays at the most visited place. */
    record Setup(Path data, String deviceKey, JsonObject home) {}

    /** One response, with the milliseconds that it waited for Redis or the database. */
    private record Response(String route, double millis, boolean isFromMemory, double loadMillis) {
        static Response of(String path, double millis, String serverTiming) {
            String route = path.replaceFirst("\\?.*", "").replaceFirst("(/api/(?:ways|tiles|places|media))/.+", "$1/*");
            boolean isLoaded = serverTiming.startsWith(LOADED);
            double load = isLoaded ? Double.parseDouble(serverTiming.substring(LOADED.length())) : 0;
            return new Response(route, millis, serverTiming.equals("memory"), load);
        }
    }

    ReplayedLake(LakeProcess lake, Setup setup) throws IOException, InterruptedException {
        this.lake = lake;
        this.postgres = Long.parseLong(Files.readAllLines(setup.data().resolve("postgres/postgres/data/postmaster.pid"))
                .getFirst());
        this.deviceKey = setup.deviceKey();
        this.home = setup.home();
        this.start = totals();
    }

    static Setup addPhone(LakeProcess lake, Path data) throws IOException, InterruptedException {
        return new Setup(
                data,
                lake.post("/api/live/devices", JsonObject.of("name", "Phone", "app", "owntracks"))
                        .getString("key"),
                lake.json("/api/places?limit=1", lake.key())
                        .getJsonArray("places")
                        .getJsonObject(0));
    }

    /** Lets a phone report that it is at the most visited place, which invalidates some results. */
    void sendPosition(Instant time) throws IOException {
        var position = JsonObject.of(
                "_type",
                "location",
                "tst",
                time.getEpochSecond(),
                "lat",
                home.getValue("lat"),
                "lon",
                home.getValue("lon"));
        int status =
                lake.ask("POST", "/in/" + deviceKey, position.encode()).join().statusCode();
        if (status != 200) {
            throw new IOException("a position was answered with " + status);
        }
    }

    /** Forgets what has been measured so far. */
    void reset() throws IOException, InterruptedException {
        responses.clear();
        stepMillis.clear();
        start = totals();
    }

    /** Sends the requests of one step of a visit, and waits for all responses. */
    void step(List<String> paths) throws IOException, InterruptedException {
        var connections = new Semaphore(CONNECTIONS);
        List<CompletableFuture<Integer>> statuses = new ArrayList<>();
        long stepStart = System.nanoTime();
        for (String path : paths) {
            connections.acquire();
            long sent = System.nanoTime();
            statuses.add(lake.ask("GET", path, "")
                    .thenApply(response -> {
                        responses.add(Response.of(
                                path,
                                (System.nanoTime() - sent) / 1e6,
                                response.headers().firstValue("Server-Timing").orElse("")));
                        return response.statusCode();
                    })
                    .whenComplete((_, _) -> connections.release()));
        }
        for (int i = 0; i < paths.size(); i++) {
            if (statuses.get(i).join() >= 300) {
                throw new IOException(
                        paths.get(i) + " was answered with " + statuses.get(i).join());
            }
        }
        stepMillis.add((System.nanoTime() - stepStart) / 1e6);
    }

    private Totals totals() throws IOException, InterruptedException {
        JsonObject cache = lake.json("/api/cache", lake.key());
        double hits = 0;
        double misses = 0;
        for (Object element : cache.getJsonArray("regions")) {
            var region = (JsonObject) element;
            hits += region.getJsonObject("hits").stream()
                    .mapToDouble(tier -> ((Number) tier.getValue()).doubleValue())
                    .sum();
            misses += region.getDouble("misses");
        }
        JsonObject warmer = cache.getJsonObject("warmer");
        double cpu = Cpu.ofProcess(lake.pid()) + Cpu.ofServer(postgres);
        return new Totals(hits, misses, warmer.getDouble("loads"), warmer.getDouble("useful"), cpu);
    }

    /** The figures since the reset. */
    JsonObject result() throws IOException, InterruptedException {
        Totals end = totals();
        double hits = end.hits() - start.hits();
        List<Double> requestMillis = responses.stream().map(Response::millis).toList();
        return new JsonObject()
                .put("requests", requestMillis.size())
                .put("hit_ratio", rounded(hits / (hits + end.misses() - start.misses())))
                .put("request_p50_ms", percentile(requestMillis, 0.5))
                .put("request_p95_ms", percentile(requestMillis, 0.95))
                .put("step_p50_ms", percentile(stepMillis, 0.5))
                .put("step_p95_ms", percentile(stepMillis, 0.95))
                .put("prefetched", Math.round(end.prefetched() - start.prefetched()))
                .put("prefetches_read", Math.round(end.prefetchesRead() - start.prefetchesRead()))
                .put("cpu_s", rounded(end.cpu() - start.cpu()))
                .put("routes", byRoute());
    }

    private JsonObject byRoute() {
        var routes = new JsonObject();
        responses.stream()
                .collect(Collectors.groupingBy(Response::route, TreeMap::new, Collectors.toList()))
                .forEach((route, all) -> routes.put(
                        route,
                        JsonObject.of(
                                "requests", all.size(),
                                "memory_hit_ratio",
                                        rounded((double) all.stream()
                                                        .filter(Response::isFromMemory)
                                                        .count()
                                                / all.size()),
                                "load_ms",
                                        Math.round(all.stream()
                                                .mapToDouble(Response::loadMillis)
                                                .sum()))));
        return routes;
    }

    private static double percentile(List<Double> values, double share) {
        return rounded(values.stream().sorted().toList().get((int) (share * (values.size() - 1))));
    }

    static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
