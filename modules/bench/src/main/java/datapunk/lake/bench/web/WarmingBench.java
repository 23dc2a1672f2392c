package datapunk.lake.bench.web;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Records scripted visits in Chromium, and replays their requests to one lake with cache warming and one without. */
@Command(
        name = "warming",
        description = "Replay scripted browser visits to the sample, with cache warming on and off.",
        mixinStandardHelpOptions = true)
public final class WarmingBench implements Callable<Integer> {
    private static final int MIN_PAUSE_MILLIS = 1000;
    private static final int MAX_PAUSE_MILLIS = 4000;
    private static final int GAP_MILLIS = 200;

    @Option(
            names = "--visits",
            defaultValue = "40",
            description = "Visits; the first quarter is not measured (${DEFAULT-VALUE}).")
    private int visits;

    @Option(names = "--seed", defaultValue = "1", description = "Seed of the visits, above 0 (${DEFAULT-VALUE}).")
    private int seed;

    @Option(
            names = "--script",
            defaultValue = "HELD_OUT",
            description = "TUNING, or HELD_OUT with other days and places (${DEFAULT-VALUE}).")
    private Script script = Script.HELD_OUT;

    @Option(names = "--runs", defaultValue = "3", description = "Replays; figures are medians (${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--recording", description = "Replay the visits in this file. If it is missing, record them there.")
    private @Nullable Path recording;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    /** The scripts of {@code visits.js}. The warmer's rules and priors were chosen on the first one only. */
    enum Script {
        TUNING,
        HELD_OUT
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1 || visits < 1) {
            System.err.println("--runs and --visits must be at least 1.");
            return 2;
        }
        Path folder = Files.createTempDirectory("lake-bench");
        try {
            JsonObject result = measure(folder);
            System.out.println(json ? result.encode() : result.encodePrettily());
        } finally {
            FileTree.delete(folder);
        }
        return 0;
    }

    private JsonObject measure(Path folder) throws IOException, InterruptedException {
        Path sample = folder.resolve("takeout.zip");
        Path file = recording == null ? folder.resolve("visits.json") : recording;
        SampleTakeout.write(sample);
        List<ReplayedLake.Setup> setups = new ArrayList<>();
        for (String name : List.of("first", "second")) {
            try (var lake = start(folder.resolve(name), false)) {
                WebBench.fill(lake, sample);
                if (!Files.exists(file)) {
                    String[] arguments = {lake.url(), Integer.toString(visits), Integer.toString(seed), script.name()};
                    Files.writeString(
                            file, WebBench.inBrowser("visits.js", arguments).encode());
                }
                setups.add(ReplayedLake.addPhone(lake, folder.resolve(name)));
            }
        }
        JsonArray recorded = new JsonObject(Files.readString(file)).getJsonArray("visits");
        List<JsonObject> results = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            results.add(replay(recorded, setups.get(run % 2), setups.get(1 - (run % 2))));
            System.err.println("run " + (run + 1) + " of " + runs + ": "
                    + results.getLast().encode());
        }
        return median(results);
    }

    private JsonObject replay(JsonArray recorded, ReplayedLake.Setup warmed, ReplayedLake.Setup plain)
            throws IOException, InterruptedException {
        FileTree.delete(warmed.data().resolve("cache"));
        FileTree.delete(plain.data().resolve("cache"));
        try (var on = start(warmed.data(), true);
                var off = start(plain.data(), false)) {
            var with = new ReplayedLake(on, warmed);
            var without = new ReplayedLake(off, plain);
            var random = new SplittableRandom(seed);
            JsonObject first = new JsonObject();
            for (int visit = 0; visit < recorded.size(); visit++) {
                if (visit > 0 && visit == recorded.size() / 4) {
                    first = compare(with.result(), without.result());
                    with.reset();
                    without.reset();
                }
                without.sendPosition(Instant.now());
                with.sendPosition(Instant.now());
                on.pause(random.nextInt(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
                for (Object step : recorded.getJsonArray(visit)) {
                    List<String> paths =
                            ((JsonArray) step).stream().map(String.class::cast).toList();
                    if (paths.isEmpty()) {
                        continue;
                    }
                    // The lake that prefetches comes last, so that its work cannot slow down the other one's step.
                    without.step(paths);
                    on.pause(GAP_MILLIS);
                    with.step(paths);
                    on.pause(random.nextInt(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS) - GAP_MILLIS);
                }
            }
            JsonObject withResult = with.result();
            JsonObject withoutResult = without.result();
            return compare(withResult, withoutResult)
                    .put("first_visits", first)
                    .put("on", withResult)
                    .put("off", withoutResult);
        }
    }

    private static JsonObject compare(JsonObject on, JsonObject off) {
        return new JsonObject()
                .put(
                        "hit_gain_pp",
                        ReplayedLake.rounded(100 * (on.getDouble("hit_ratio") - off.getDouble("hit_ratio"))))
                .put("step_p95_ratio", ReplayedLake.rounded(on.getDouble("step_p95_ms") / off.getDouble("step_p95_ms")))
                .put("extra_cpu", ReplayedLake.rounded((on.getDouble("cpu_s") / off.getDouble("cpu_s")) - 1));
    }

    /** The median of each number in objects with the same fields. */
    private static JsonObject median(List<JsonObject> runs) {
        var result = new JsonObject();
        for (String name : runs.getFirst().fieldNames()) {
            if (runs.getFirst().getValue(name) instanceof JsonObject) {
                result.put(
                        name,
                        median(runs.stream().map(run -> run.getJsonObject(name)).toList()));
            } else {
                List<JsonObject> sorted = runs.stream()
                        .sorted(Comparator.comparing(run -> run.getDouble(name)))
                        .toList();
                result.put(name, sorted.get(runs.size() / 2).getValue(name));
            }
        }
        return result;
    }

    private static LakeProcess start(Path data, boolean warming) throws IOException, InterruptedException {
        return WebBench.start(
                data, Map.of("LAKE_CACHE_WARMING", Boolean.toString(warming), "LAKE_SEARCH_MEANING", "false"));
    }
}
