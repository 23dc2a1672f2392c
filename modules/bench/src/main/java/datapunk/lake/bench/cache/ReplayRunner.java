package datapunk.lake.bench.cache;

import datapunk.lake.bench.cache.ReplayRun.Experiment;
import datapunk.lake.simulator.Contender;
import datapunk.lake.simulator.ReplayHarness;
import datapunk.lake.simulator.ReplayReport;
import datapunk.lake.simulator.ReplaySettings;
import datapunk.lake.simulator.ReplaySettings.InvalidationScope;
import datapunk.lake.simulator.ShuffledTrace;
import datapunk.lake.simulator.Trace;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs all comparisons, as many at a time as there are processors, the longest ones first. */
final class ReplayRunner {
    /** Shuffling begins at noon of the last learning day. This is the share of that day that is shuffled. */
    private static final double NOON = 0.5;

    private final long bytes;
    private final Consumer<String> progress;
    private final List<Task> tasks = new ArrayList<>();

    /** @param weight rough duration, for the order */
    private record Task(int weight, Callable<ReplayRun> work) {}

    /** @param bytes size of each cache @param progress receives a line for every finished replay */
    ReplayRunner(long bytes, Consumer<String> progress) {
        this.bytes = bytes;
        this.progress = progress;
    }

    /**
     * Adds all comparisons for one trace.
     *
     * @param structured whether to compare shuffled requests and coarser invalidation too
     */
    void add(long seed, Trace trace, boolean structured) {
        ReplaySettings settings = ReplaySettings.of(trace).withBytes(bytes);
        for (Contender contender : Contender.all()) {
            add(seed, Experiment.PLAIN, trace, contender, settings);
        }
        if (structured) {
            double noon = settings.learnDays() - NOON;
            var shuffled = new ShuffledTrace(trace, trace.begin() + (long) (noon * 86_400_000), seed);
            add(seed, Experiment.SHUFFLED, shuffled, Contender.COST, settings.withQuietFrom(noon));
            add(seed, Experiment.SHUFFLED, shuffled, Contender.FULL_WARMING, settings.withQuietFrom(noon));
            add(seed, Experiment.PRODUCT, trace, Contender.COST, settings.withScope(InvalidationScope.PRODUCT));
            add(seed, Experiment.OWNER, trace, Contender.COST, settings.withScope(InvalidationScope.OWNER));
        }
    }

    private void add(long seed, Experiment experiment, Trace trace, Contender contender, ReplaySettings settings) {
        int weight = contender.prefetch().isEmpty() ? 1 : contender.name().startsWith("COST") ? 3 : 2;
        tasks.add(new Task(weight, () -> {
            var threads = ManagementFactory.getThreadMXBean();
            long startNanos = threads.getCurrentThreadCpuTime();
            ReplayReport report = ReplayHarness.run(trace, contender, settings);
            double cpu = (threads.getCurrentThreadCpuTime() - startNanos) / 1e9;
            progress.accept(String.format(
                    Locale.ROOT,
                    "%s, %s: %s: %.1f%% hits, %.1f CPU s",
                    trace.name(),
                    experiment.name().toLowerCase(Locale.ROOT),
                    contender.name(),
                    report.reads().hitPercent(),
                    cpu));
            return new ReplayRun(seed, experiment, report, cpu);
        }));
    }

    /** Runs all comparisons that were added. */
    List<ReplayRun> run() throws InterruptedException {
        tasks.sort(Comparator.comparingInt(Task::weight).reversed());
        try (var pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            List<ReplayRun> runs = new ArrayList<>();
            List<Callable<ReplayRun>> all = tasks.stream().map(Task::work).toList();
            for (Future<ReplayRun> done : pool.invokeAll(all)) {
                runs.add(done.get());
            }
            return runs;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a replay failed", e.getCause());
        }
    }
}
