package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Times the pages while the lake re-reads a whole life by itself, and again afterwards. */
public final class RereadTimings {
    private static final int WARM_UP = 3;
    private static final int ROUNDS = 5;
    /** The re-read runs at full speed when the first page is opened. */
    private static final int HEAD_START_MILLIS = 8000;

    private static final int POLL_MILLIS = 100;

    private final HeavyLake lake;
    private final Consumer<String> out;
    private final List<HeavyPage> pages = HeavyPage.listAll();

    /** The times of each page, in milliseconds. */
    private record Times(Map<HeavyPage, List<Double>> byPage) {
        Times() {
            this(new HashMap<>());
        }

        void add(HeavyPage page, double millis) {
            byPage.computeIfAbsent(page, _ -> new ArrayList<>()).add(millis);
        }

        double findMedian(HeavyPage page) {
            return AnswerTimings.findPercentile(byPage.getOrDefault(page, List.of()), 50);
        }

        double findPercentile(int percent) {
            return AnswerTimings.findPercentile(
                    byPage.values().stream().flatMap(List::stream).toList(), percent);
        }
    }

    /** Measures in this lake. Progress goes to the consumer. */
    public RereadTimings(HeavyLake lake, Consumer<String> out) {
        this.lake = lake;
        this.out = out;
    }

    /** Returns the figures. */
    public JsonObject measure(HeavyLife life) throws IOException, InterruptedException {
        var _ = new CallFixtures(lake, life);
        lake.outdateReadings();
        lake.restartWithoutWaiting();
        LakeProcess process = lake.process();
        long started = System.nanoTime();
        String reread = awaitReread(process);
        double keysWait = (System.nanoTime() - started) / 1e9;

        out.accept("recording the pages while the re-read is paused");
        process.ask("POST", "/api/imports/" + reread + "/pause", "").join();
        lake.awaitDerived();
        var replay = new PageReplay(lake, pages);
        List<HeavyPage> opened = pages.stream().filter(replay::hasRequests).toList();
        open(replay, opened, WARM_UP);

        out.accept("opening the pages during the re-read");
        process.ask("POST", "/api/imports/" + reread + "/resume", "").join();
        started = System.nanoTime();
        process.pause(HEAD_START_MILLIS);
        var busy = new Times();
        for (int i = 0; isRunning(process, reread); i++) {
            if (i >= ROUNDS * opened.size()) {
                process.pause(POLL_MILLIS);
            } else {
                HeavyPage page = opened.get(i % opened.size());
                busy.add(page, replay.open(page).millis());
            }
        }
        double seconds = (System.nanoTime() - started) / 1e9;

        out.accept("opening the pages at rest");
        lake.awaitDerived();
        process.awaitRouteTiles();
        return compare(busy, open(replay, opened, ROUNDS))
                .put("keys_wait_s", round(keysWait))
                .put("reread_s", round(seconds));
    }

    private static boolean isRunning(LakeProcess process, String id) throws IOException, InterruptedException {
        return LakeProcess.isRunning(process.json("/api/imports/" + id, process.key()));
    }

    private static String awaitReread(LakeProcess process) throws IOException, InterruptedException {
        while (true) {
            Optional<JsonObject> running = process.json("/api/imports", process.key()).getJsonArray("imports").stream()
                    .map(JsonObject.class::cast)
                    .filter(LakeProcess::isRunning)
                    .findFirst();
            if (running.isPresent()) {
                return running.get().getString("id");
            }
            process.pause(POLL_MILLIS);
        }
    }

    private static Times open(PageReplay replay, List<HeavyPage> opened, int rounds)
            throws IOException, InterruptedException {
        var times = new Times();
        for (int round = 0; round < rounds; round++) {
            for (HeavyPage page : opened) {
                times.add(page, replay.open(page).millis());
            }
        }
        return times;
    }

    private JsonObject compare(Times busy, Times usual) {
        Map<HeavyPage, Double> ratios = new HashMap<>();
        busy.byPage().keySet().forEach(page -> ratios.put(page, busy.findMedian(page) / usual.findMedian(page)));
        ratios.keySet().stream()
                .sorted(Comparator.comparing(ratios::get))
                .forEach(page -> out.accept(
                        "%8s %8s %s".formatted(busy.findMedian(page), usual.findMedian(page), page.address())));
        List<Double> all = List.copyOf(ratios.values());
        return new JsonObject()
                .put(
                        "reread_openings",
                        busy.byPage().values().stream().mapToInt(List::size).sum())
                .put("reread_p95_ms", busy.findPercentile(95))
                .put("usual_p95_ms", usual.findPercentile(95))
                .put("reread_ratio", AnswerTimings.findPercentile(all, 50))
                .put("reread_worst_ratio", AnswerTimings.findPercentile(all, 100))
                .put("pages_over_twice", all.stream().filter(ratio -> ratio > 2).count());
    }

    private static double round(double seconds) {
        return Math.round(10 * seconds) / 10.0;
    }
}
