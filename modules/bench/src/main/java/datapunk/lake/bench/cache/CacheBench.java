package datapunk.lake.bench.cache;

import datapunk.lake.bench.coherence.CoherenceReport;
import datapunk.lake.bench.coherence.CoherenceRun;
import datapunk.lake.bench.coherence.CoherenceSettings;
import datapunk.lake.bench.trace.PolicyTable;
import datapunk.lake.bench.trace.PolicyTraces;
import datapunk.lake.simulator.Contender;
import datapunk.lake.simulator.Trace;
import datapunk.lake.simulator.household.Household;
import datapunk.lake.simulator.log.LoggedTrace;
import datapunk.lake.simulator.log.RequestLogException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the cache: policies with public traces, warming with a simulated household or a request log, and the age of
 * answers with several processes. Progress goes to stderr, tables to stdout.
 */
@Command(
        name = "cache",
        description = "Measure eviction, warming and coherence of the cache.",
        mixinStandardHelpOptions = true)
public final class CacheBench implements Callable<Integer> {
    private static final int USERS = 30;
    private static final int DAYS = 28;
    private static final int QUICK_DAYS = 14;
    private static final int ROUNDS = 2;

    /** What is measured. */
    enum Part {
        POLICIES,
        REPLAY,
        PROCESSES
    }

    @Option(
            names = "--seeds",
            split = ",",
            defaultValue = "1,2,3",
            description = "Seeds of the simulated households (${DEFAULT-VALUE}).")
    private List<Long> seeds = List.of();

    @Option(
            names = "--quick",
            description = "Simulate one household for 14 days. Skip the public traces and the multi-process test.")
    private boolean quick;

    @Option(names = "--log", description = "Replay this request log instead of simulated households.")
    private @Nullable Path log;

    @Option(names = "--megabytes", defaultValue = "128", description = "Size of the cache, MiB (${DEFAULT-VALUE}).")
    private int megabytes = 128;

    @Option(names = "--chart", description = "Write a chart of the replays (SVG) to this file.")
    private @Nullable Path chart;

    @Option(
            names = "--parts",
            split = ",",
            defaultValue = "POLICIES,REPLAY,PROCESSES",
            description = "What to measure (${DEFAULT-VALUE}).")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var result = new JsonObject();
        if (parts.contains(Part.POLICIES)) {
            policies(result);
        }
        if (parts.contains(Part.REPLAY)) {
            try {
                replay(result);
            } catch (RequestLogException e) {
                say(String.valueOf(e.getMessage()));
                return 1;
            }
        }
        if (parts.contains(Part.PROCESSES) && !quick && log == null) {
            processes(result);
        }
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    private void policies(JsonObject result) throws IOException {
        Optional<Path> jar = Optional.ofNullable(System.getProperty("lake.traces"))
                .map(Path::of)
                .filter(Files::exists)
                .filter(file -> !quick);
        say(jar.isPresent() ? "replaying public traces" : "replaying the locally generated traces");
        PolicyTable table = new PolicyTraces(jar).run();
        System.out.println("# Policies\n\n" + table.markdown() + "\n" + table.verdict() + "\n");
        result.put("policy_excess_pp", Math.round(table.excess() * 1000) / 1000.0);
        result.put("policy_rows", table.rows().size());
    }

    private void replay(JsonObject result) throws IOException, RequestLogException, InterruptedException {
        long startNanos = System.nanoTime();
        var runner = new ReplayRunner((long) megabytes << 20, this::say);
        if (log != null) {
            runner.add(0, logged(log), false);
        } else {
            for (long seed : quick ? seeds.subList(0, 1) : seeds) {
                runner.add(seed, new Household(seed, USERS, quick ? QUICK_DAYS : DAYS), true);
            }
        }
        var results = new Results(runner.run());
        var tables = new ResultTables(results);
        System.out.println("# Warming\n\n" + megabytes
                + " MB. The first half of the days is for training, the second half is measured. Latency is"
                + " simulated: 1 ms from memory, plus the load time on a miss.\n");
        for (long seed : results.seeds()) {
            System.out.println((seed == 0 ? "Request log" : "Seed " + seed) + "\n\n" + tables.contenderTable(seed));
        }
        System.out.println(tables.seedTable());
        System.out.println("Mean, compared with " + Contender.BASELINE.name() + ":\n" + tables.means() + "\n");
        result.mergeIn(results.json());
        say(String.format(Locale.ROOT, "replayed in %.0f s", (System.nanoTime() - startNanos) / 1e9));
        if (chart != null) {
            Files.writeString(chart, Chart.svg(results));
            say("wrote " + chart);
        }
    }

    private void processes(JsonObject result) throws IOException, InterruptedException {
        Path jar = Path.of(System.getProperty("lake.jar", "modules/app/target/lake.jar"));
        List<String> flags =
                List.of(System.getProperty("lake.flags", "-Xmx256m").split(" "));
        CoherenceReport report =
                CoherenceRun.measure(CoherenceSettings.rounds(jar, flags, seeds.getFirst(), ROUNDS), this::say);
        System.out.println("# Three processes\n\n```\n" + report.table() + "```\n");
        report.wrong().forEach(wrong -> System.out.println("wrong: " + wrong));
        report.failed().forEach(failed -> System.out.println("failed: " + failed));
        JsonObject figures = report.json();
        for (String name : figures.fieldNames()) {
            if (name.startsWith("stale_") || name.startsWith("cold_key_")) {
                result.put(name, figures.getValue(name));
            }
        }
        result.put("coherence", figures);
    }

    private Trace logged(Path file) throws IOException, RequestLogException {
        LoggedTrace trace = LoggedTrace.of(file);
        List<String> notices = new ArrayList<>(trace.notices());
        if (trace.isHidden()) {
            notices.add("The keys in this log are hashed, so eviction can be compared, but warming cannot.");
        }
        notices.forEach(this::say);
        return trace;
    }

    private void say(String line) {
        System.err.println(line);
    }
}
