package datapunk.lake.bench;

import datapunk.lake.bench.heavy.AnswerTimings;
import datapunk.lake.bench.heavy.HeavyLake;
import datapunk.lake.bench.heavy.HeavyLife;
import datapunk.lake.bench.heavy.PersonTimings;
import datapunk.lake.bench.heavy.RequestSweep;
import datapunk.lake.bench.heavy.SweepReport;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Checks that no read request can end the server, however much data it asks for. */
@Command(
        name = "heavy",
        description = "Call every GET operation and MCP tool on ten heavy years; count crashes and failures.",
        mixinStandardHelpOptions = true)
final class HeavyBench implements Callable<Integer> {
    @Option(names = "--share", description = "Scale the life, from 0.001 to 1 (1, or that of the kept lake).")
    private @Nullable Double share;

    @Option(
            names = "--keep",
            paramLabel = "FOLDER",
            description = "Build the lake here, or reuse the one that is here.")
    private @Nullable Path keep;

    @Option(names = "--jar", defaultValue = "${sys:lake.jar}", description = "Measure another build of the server.")
    private Path jar = Path.of("");

    @Option(names = "--only", paramLabel = "REGEX", description = "Call only matching operations, such as shapes|mcp:.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--paging-seconds",
            defaultValue = "2",
            description = "Time for each walk through a list (${DEFAULT-VALUE}).")
    private int pagingSeconds;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<HeavyLife> kept = keep == null ? Optional.empty() : HeavyLake.findLife(keep);
        HeavyLife life = share == null ? kept.orElse(new HeavyLife(1)) : new HeavyLife(share);
        checkOptions(life, kept);
        Path folder = keep == null ? Files.createTempDirectory("lake-bench") : keep.toAbsolutePath();
        List<String> flags =
                List.of(System.getProperty("lake.flags", "-Xmx256m").split(" "));
        CountDownLatch cleaned = ServerBench.cleanWhenInterrupted();
        try (var lake = new HeavyLake(jar, flags, folder, Map.of())) {
            if (kept.isEmpty()) {
                ServerBench.say("building the lake in " + folder);
                lake.fill(life);
                lake.restart(); // The import must not count towards the peak memory.
            } else {
                lake.awaitDerived();
            }
            sweep(lake, life);
            return 0;
        } finally {
            try {
                if (keep == null) {
                    FileTree.delete(folder);
                }
            } finally {
                cleaned.countDown();
            }
        }
    }

    private void sweep(HeavyLake lake, HeavyLife life) throws IOException, InterruptedException {
        var report = new SweepReport(ServerBench::say);
        RequestSweep.run(lake, life, new RequestSweep.Scope(only, Duration.ofSeconds(pagingSeconds), false), report);
        JsonObject totals = report.summarise();
        require(totals.getInteger("operations") > 0, "No operation matches --only \"" + only + "\".");
        if (report.hasCalled("/api/people/{id}/history")) {
            lake.restartWithoutThumbnails();
            totals.mergeIn(new PersonTimings(lake.process()).measure());
        }
        if (report.hasCalled("/api/answers/suggestions")) {
            lake.restartWithoutThumbnails();
            totals.mergeIn(new AnswerTimings(lake.process()).measure());
        }
        totals.forEach(
                total -> ServerBench.say(String.format(Locale.ROOT, "%-22s %8s", total.getKey(), total.getValue())));
        if (json) {
            System.out.println(JsonObject.of("share", life.share())
                    .mergeIn(report.toJson())
                    .mergeIn(totals)
                    .encode());
        }
    }

    private void checkOptions(HeavyLife life, Optional<HeavyLife> kept) throws IOException {
        require(life.share() >= 0.001 && life.share() <= 1, "Invalid --share \"" + share + "\". Use 0.001 to 1.");
        require(pagingSeconds >= 0, "Invalid --paging-seconds \"" + pagingSeconds + "\". Use 0 or more.");
        require(Files.isRegularFile(jar), "The jar " + jar + " does not exist.");
        if (kept.isPresent()) {
            require(
                    kept.get().equals(life),
                    "The lake in " + keep + " was built with --share "
                            + kept.get().share() + ".");
        } else if (keep != null) {
            try (var files = Files.list(Files.createDirectories(keep))) {
                require(files.findAny().isEmpty(), keep + " has no complete benchmark lake. Use an empty folder.");
            }
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(new CommandLine(new HeavyBench()), message);
        }
    }
}
