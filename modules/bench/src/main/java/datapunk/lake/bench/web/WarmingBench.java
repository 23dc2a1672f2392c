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
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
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

    @Option(
            names = "--visits",
            defaultValue = "40",
            description = "Visits; the first quarter is not measured (${DEFAULT-VALUE}).")
    private int visits;

    @Option(names = "--seed", defaultValue = "1", description = "Seed of the visits, above 0 (${DEFAULT-VALUE}).")
    private int seed;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("lake-bench");
        try {
            JsonObject result = measure(folder.resolve("on"), folder.resolve("off"), folder.resolve("takeout.zip"));
            System.out.println(json ? result.encode() : result.encodePrettily());
        } finally {
            FileTree.delete(folder);
        }
        return 0;
    }

    private JsonObject measure(Path onData, Path offData, Path sample) throws IOException, InterruptedException {
        SampleTakeout.write(sample);
        JsonArray recorded;
        try (var on = start(onData, false);
                var off = start(offData, false)) {
            WebBench.fill(on, sample);
            WebBench.fill(off, sample);
            recorded = WebBench.inBrowser("visits.js", off.url(), Integer.toString(visits), Integer.toString(seed))
                    .getJsonArray("visits");
        }
        FileTree.delete(onData.resolve("cache"));
        FileTree.delete(offData.resolve("cache"));
        try (var on = start(onData, true);
                var off = start(offData, false)) {
            var lakes = List.of(new ReplayedLake(on, onData), new ReplayedLake(off, offData));
            var random = new SplittableRandom(seed);
            for (int visit = 0; visit < recorded.size(); visit++) {
                System.err.println("replaying visit " + (visit + 1) + " of " + recorded.size());
                if (visit == recorded.size() / 4) {
                    lakes.getFirst().reset();
                    lakes.getLast().reset();
                }
                for (ReplayedLake lake : lakes) {
                    lake.sendPosition(Instant.now());
                }
                for (Object step : recorded.getJsonArray(visit)) {
                    List<String> paths =
                            ((JsonArray) step).stream().map(String.class::cast).toList();
                    int pause = random.nextInt(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
                    for (ReplayedLake lake : lakes) {
                        if (!paths.isEmpty()) {
                            lake.step(paths);
                        }
                        on.pause(pause / 2);
                    }
                }
            }
            JsonObject with = lakes.getFirst().result();
            JsonObject without = lakes.getLast().result();
            double extraCpu = with.getDouble("cpu_s") / without.getDouble("cpu_s") - 1;
            return JsonObject.of("on", with, "off", without, "extra_cpu", ReplayedLake.rounded(extraCpu));
        }
    }

    private static LakeProcess start(Path data, boolean warming) throws IOException, InterruptedException {
        return WebBench.start(
                data, Map.of("LAKE_CACHE_WARMING", Boolean.toString(warming), "LAKE_SEARCH_MEANING", "false"));
    }
}
