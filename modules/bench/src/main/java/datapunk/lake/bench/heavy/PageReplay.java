package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.CpuSnapshot;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.web.WebBench;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Records the requests of pages in a browser, and sends them again to the same lake while its result cache is empty. */
final class PageReplay {
    /** A browser opens this many connections to one host. */
    private static final int CONNECTIONS = 6;

    /** This is longer than the shortest time to live that the cache accepts. */
    private static final long EXPIRY_NANOS = 1_050_000_000;

    private static final Pattern FILTERED_TILE = Pattern.compile("/api/ways/[\\d/]+\\.mvt\\?");

    private final HeavyLake heavy;
    private final LakeProcess lake;
    private final long postgres;
    private final Map<HeavyPage, JsonArray> waves = new HashMap<>();
    private final Set<HeavyPage> usingCache = new HashSet<>();
    private long lastResponse = System.nanoTime();

    record Response(String path, int wave, int status, double millis, int bytes, int digest) {}

    /** One opening of a page, from its first request until its last response. */
    record Opening(double millis, double cpuMillis, List<Response> responses) {}

    /** The cache stays changed until a restart. */
    PageReplay(HeavyLake heavy, List<HeavyPage> pages) throws IOException, InterruptedException {
        this.heavy = heavy;
        lake = heavy.process();
        postgres = heavy.findPostgres();
        Map<HeavyPage, String> addresses = new LinkedHashMap<>();
        for (HeavyPage page : pages) {
            page.resolve(lake).ifPresent(address -> addresses.put(page, address));
        }
        for (JsonObject region : listRegions()) {
            lake.changeCache(
                    region.getString("name"), JsonObject.of("ttlSeconds", 1, "redis", false, "warming", false));
        }
        String link = lake.url() + "/#code="
                + lake.post("/api/session/code", JsonObject.of()).getString("code");
        JsonObject recorded = WebBench.inBrowser(
                "requests.js",
                Stream.concat(Stream.of(link), addresses.values().stream()).toArray(String[]::new));
        addresses.forEach((page, address) -> waves.put(page, recorded.getJsonArray(address)));
    }

    /** Whether the lake has a page, and opening it sends any request. */
    boolean hasRequests(HeavyPage page) {
        return !waves.getOrDefault(page, JsonArray.of()).isEmpty();
    }

    /** Whether a page has route tiles of a period or place, whose nets the server keeps in memory. */
    boolean usesNets(HeavyPage page) {
        return hasRequests(page)
                && FILTERED_TILE.matcher(String.valueOf(waves.get(page))).find();
    }

    /** Opens a page as on first use, when its nets have yet to be built. */
    Opening openWithoutNets(HeavyPage page) throws IOException, InterruptedException {
        heavy.outdateNets();
        usingCache.add(page);
        return open(page);
    }

    /** A page that finds anything in the cache is opened again, and from then on only after all results have expired. */
    Opening open(HeavyPage page) throws IOException, InterruptedException {
        if (usingCache.contains(page)) {
            lake.pause((int) Math.max(0, (lastResponse + EXPIRY_NANOS - System.nanoTime()) / 1_000_000));
        }
        long hits = countHits();
        JsonArray requests = Objects.requireNonNull(waves.get(page));
        List<Response> responses = new ArrayList<>();
        CpuSnapshot before = CpuSnapshot.take(lake.pid(), postgres);
        long start = System.nanoTime();
        for (int wave = 0; wave < requests.size(); wave++) {
            responses.addAll(send(wave, requests.getJsonArray(wave)));
        }
        lastResponse = System.nanoTime();
        double cpuMillis = CpuSnapshot.take(lake.pid(), postgres).countMillisSince(before);
        return countHits() > hits && usingCache.add(page)
                ? open(page)
                : new Opening((lastResponse - start) / 1e6, cpuMillis, responses);
    }

    private List<Response> send(int wave, JsonArray paths) throws InterruptedException {
        var connections = new Semaphore(CONNECTIONS);
        List<CompletableFuture<Response>> responses = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.getString(i);
            connections.acquire();
            long start = System.nanoTime();
            responses.add(lake.ask("GET", path, "", "Accept-Encoding", "gzip")
                    .thenApply(response -> new Response(
                            path,
                            wave,
                            response.statusCode(),
                            (System.nanoTime() - start) / 1e6,
                            response.body().length,
                            Arrays.hashCode(response.body())))
                    .whenComplete((_, _) -> connections.release()));
        }
        return responses.stream().map(CompletableFuture::join).toList();
    }

    private long countHits() throws IOException, InterruptedException {
        return listRegions().stream()
                .flatMap(region -> region.getJsonObject("hits").stream())
                .mapToLong(tier -> ((Number) tier.getValue()).longValue())
                .sum();
    }

    private List<JsonObject> listRegions() throws IOException, InterruptedException {
        return lake.json("/api/cache", lake.key()).getJsonArray("regions").stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
