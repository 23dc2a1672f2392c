package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what share links cost on the sample data. The rate limit is off, as if each visitor had a new address. */
@Command(
        name = "share",
        description = "Compare share links with the owner's uncached diary, and requests with and without visitors.",
        mixinStandardHelpOptions = true)
final class ShareBench extends ServerBench {
    private static final int WARM_UP = 10;
    private static final int ROUNDS = 30;

    @Option(names = "--visitors", defaultValue = "100", description = "Simultaneous visitors (${DEFAULT-VALUE}).")
    private int visitors;

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "Duration of the flood, and of the time without it (${DEFAULT-VALUE}).")
    private int seconds;

    private final Map<Integer, LongAdder> statuses = new ConcurrentHashMap<>();
    private volatile boolean flooding;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--visitors", visitors, 1, 500);
        check("--seconds", seconds, 1, 3_600);
        settings.put("LAKE_LIMIT_SHARE", "off");
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            lake.importSample();
            JsonArray trips = lake.json("/api/trips", lake.key()).getJsonArray("trips");
            LocalDate first =
                    LocalDate.parse(trips.getJsonObject(trips.size() / 2).getString("first_day"));
            while (!lake.isUpToDate()
                    || lake.json("/api/search/status", lake.key()).getLong("pending") > 0) {
                lake.pause(500);
            }
            String token = compare(lake, "year", first, 366);
            compare(lake, "fortnight", first, 14);
            compare(lake, "day", first, 1);
            measureOwner(lake, "quiet");
            flooding = true;
            List<CompletableFuture<Void>> flood =
                    Stream.generate(() -> visit(lake, token)).limit(visitors).toList();
            measureOwner(lake, "flood");
            flooding = false;
            flood.forEach(CompletableFuture::join);
            statuses.forEach((status, count) -> put("flood_" + status + "_per_s", count.doubleValue() / seconds));
        }
    }

    /** Times a link and the diary of the same days in turn, and returns the link's token. A new limit avoids the cache. */
    private String compare(LakeProcess lake, String name, LocalDate first, int days)
            throws IOException, InterruptedException {
        var period = JsonObject.of(
                "from", first.toString(), "to", first.plusDays(days - 1L).toString());
        String token = lake.post("/api/shares", period).getString("token");
        String diary = "/api/diary?from=" + first + "&to=" + first.plusDays(days) + "&limit=";
        List<Double> links = new ArrayList<>();
        List<Double> diaries = new ArrayList<>();
        for (int round = 0; round < WARM_UP + ROUNDS; round++) {
            long start = System.nanoTime();
            lake.get("/api/shared", token);
            links.add((System.nanoTime() - start) / 1e6);
            diaries.add(1_000 * lake.seconds(diary + (days + round)));
        }
        put(name + "_link_ms", median(links.subList(WARM_UP, links.size()), millis -> millis));
        put(name + "_diary_ms", median(diaries.subList(WARM_UP, diaries.size()), millis -> millis));
        put(name + "_link_kb", lake.get("/api/shared", token).length() / 1e3);
        return token;
    }

    private void measureOwner(LakeProcess lake, String phase) throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        long start = System.nanoTime();
        while (System.nanoTime() - start < seconds * 1e9) {
            times.add(1_000 * lake.seconds("/api/privacy-zones"));
            lake.pause(10);
        }
        put(phase + "_request_ms", median(times, millis -> millis));
        put(phase + "_peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
    }

    private CompletableFuture<Void> visit(LakeProcess lake, String token) {
        return lake.ask("GET", "/api/shared", "", "Authorization", "Bearer " + token)
                .thenComposeAsync(response -> {
                    statuses.computeIfAbsent(response.statusCode(), _ -> new LongAdder())
                            .increment();
                    return flooding ? visit(lake, token) : CompletableFuture.allOf();
                });
    }
}
