package datapunk.lake.bench;

import datapunk.lake.bench.heavy.AnswerTimings;
import datapunk.lake.bench.heavy.HeavyLake;
import datapunk.lake.bench.heavy.HeavyLife;
import datapunk.lake.bench.heavy.PageTimings;
import datapunk.lake.bench.heavy.PageTimings.Role;
import datapunk.lake.bench.heavy.PersonTimings;
import datapunk.lake.bench.heavy.RequestSweep;
import datapunk.lake.bench.heavy.RereadTimings;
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

/** Checks that no read request can end the server, however much data it asks for, and times every page. */
@Command(
        name = "heavy",
        description = "Call every GET operation and MCP tool on ten heavy years, and time the opening of every page.",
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

    @Option(names = "--baseline", paramLabel = "JAR", description = "Also time the import and the pages of this build.")
    private @Nullable Path baseline;

    @Option(
            names = "--only",
            paramLabel = "REGEX",
            description = "Call only matching operations and pages, such as shapes|mcp: or page:#/mail.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--paging-seconds",
            defaultValue = "2",
            description = "Time for each walk through a list (${DEFAULT-VALUE}).")
    private int pagingSeconds;

    @Option(names = "--reread", description = "Only time the pages while the lake re-reads all files by itself.")
    private boolean reread;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    private final JsonObject totals = new JsonObject();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<HeavyLife> kept = keep == null ? Optional.empty() : HeavyLake.findLife(keep);
        HeavyLife life = share == null ? kept.orElse(new HeavyLife(1)) : new HeavyLife(share);
        checkOptions(life, kept);
        Path folder = keep == null ? Files.createTempDirectory("lake-bench") : keep.toAbsolutePath();
        CountDownLatch cleaned = ServerBench.cleanWhenInterrupted();
        try {
            measure(folder, life);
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

    private void measure(Path folder, HeavyLife life) throws IOException, InterruptedException {
        var report = new SweepReport(ServerBench::say);
        if (reread) {
            build(Role.FULL, jar, folder, life);
            try (var lake = start(jar, folder)) {
                totals.mergeIn(new RereadTimings(lake, ServerBench::say).measure(life));
            }
            print(life, report);
            return;
        }
        var pages = new PageTimings(only, ServerBench::say);
        var tenthLife = new HeavyLife(Math.max(0.001, life.share() / 10));
        Path other = pages.hasPages() ? baseline : null;
        build(Role.FULL, jar, folder, life);
        if (other != null) {
            build(Role.BASELINE, other, folder.resolve("baseline"), life);
        }
        if (pages.hasPages()) {
            build(Role.TENTH, jar, folder.resolve("tenth"), tenthLife);
        }
        try (var lake = start(jar, folder)) {
            lake.awaitDerived();
            sweep(lake, life, report);
            require(
                    totals.getInteger("operations") > 0 || pages.hasPages(),
                    "No operation or page matches --only \"" + only + "\".");
            if (pages.hasPages()) {
                pages.record(Role.FULL, lake, life);
                try (var tenth = start(jar, folder.resolve("tenth"));
                        var before = other == null ? null : start(other, folder.resolve("baseline"))) {
                    pages.record(Role.TENTH, tenth, tenthLife);
                    if (before != null) {
                        pages.record(Role.BASELINE, before, life);
                    }
                    totals.mergeIn(pages.measure());
                }
            }
        }
        print(life, report);
    }

    /** The import has a process of its own, so that it does not count towards the peak memory. */
    private void build(Role role, Path server, Path folder, HeavyLife life) throws IOException, InterruptedException {
        if (HeavyLake.findLife(folder).isEmpty()) {
            require(!Files.exists(folder.resolve("data")), folder + " has no complete benchmark lake. Delete it.");
            ServerBench.say("building a lake in " + folder);
            try (var lake = start(server, folder)) {
                HeavyLake.ImportTimes times = lake.fill(life);
                totals.put(role.qualify("import_s"), Math.round(10 * times.imported()) / 10.0)
                        .put(role.qualify("derived_s"), Math.round(10 * times.derived()) / 10.0);
                lake.process().awaitRouteTiles();
            }
        }
    }

    private static HeavyLake start(Path server, Path folder) throws IOException, InterruptedException {
        return new HeavyLake(
                server, List.of(System.getProperty("lake.flags", "-Xmx256m").split(" ")), folder, Map.of());
    }

    private void sweep(HeavyLake lake, HeavyLife life, SweepReport report) throws IOException, InterruptedException {
        RequestSweep.run(lake, life, new RequestSweep.Scope(only, Duration.ofSeconds(pagingSeconds), false), report);
        totals.mergeIn(report.summarise());
        if (report.hasCalled("/api/people/{id}/history")) {
            lake.restartWithoutThumbnails();
            totals.mergeIn(new PersonTimings(lake.process()).measure());
        }
        if (report.hasCalled("/api/answers/suggestions")) {
            lake.restartWithoutThumbnails();
            totals.mergeIn(new AnswerTimings(lake.process()).measure());
        }
    }

    private void print(HeavyLife life, SweepReport report) {
        totals.stream()
                .filter(total -> !total.getKey().equals("pages"))
                .forEach(total ->
                        ServerBench.say(String.format(Locale.ROOT, "%-22s %8s", total.getKey(), total.getValue())));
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
        require(baseline == null || Files.isRegularFile(baseline), "The jar " + baseline + " does not exist.");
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
