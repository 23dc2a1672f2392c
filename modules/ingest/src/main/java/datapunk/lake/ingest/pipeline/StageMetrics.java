package datapunk.lake.ingest.pipeline;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs and measures the stages of one path through the pipeline: imports, or live data. Thread-safe. */
public final class StageMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    /** In these stages, the record counts of {@code lake_stage_*} include live data. */
    private static final Set<Stage> SHARED = EnumSet.range(Stage.READ, Stage.ENRICH);

    private static final Set<Stage> LIVE = EnumSet.complementOf(EnumSet.of(Stage.CACHE, Stage.DAYS));

    private final List<Meter> meters = Stream.of(Stage.values()).map(Meter::new).toList();

    private static final class Meter {
        final LongAdder records = new LongAdder();
        final LongAdder rejects = new LongAdder();
        final LongAdder batches = new LongAdder();
        final LongAdder nanos = new LongAdder();
        final LongAdder inFlight = new LongAdder();
        final String spanName;

        Meter(Stage stage) {
            this.spanName = "stage " + stage.code();
        }
    }

    @SuppressWarnings("EnumOrdinal")
    private Meter meter(Stage stage) {
        return meters.get(stage.ordinal());
    }

    /** Runs one batch through one stage. Every stage of both paths runs through this method. */
    public <T> Future<T> run(Stage stage, Supplier<Future<T>> work) {
        long startNanos = System.nanoTime();
        meter(stage).inFlight.increment();
        TraceSpan parent = TraceSpan.current();
        Promise<T> done = Promise.promise();
        parent.start(meter(stage).spanName)
                .until(() -> Future.succeededFuture().compose(_ -> work.get()))
                .onComplete(result -> {
                    meter(stage).inFlight.decrement();
                    countBatch(stage, System.nanoTime() - startNanos);
                    parent.wrap(() -> done.handle(result)).run(); // the next stage starts from here
                });
        return done.future();
    }

    /** The same for work on the calling thread. */
    public <T> T runNow(Stage stage, Supplier<T> work) {
        return resultOf(run(stage, () -> Future.succeededFuture(work.get())));
    }

    /** The result of a completed future; its failure is thrown. */
    static <T> T resultOf(Future<T> completed) {
        if (completed.cause() instanceof Error error) {
            throw error;
        }
        if (completed.cause() instanceof RuntimeException exception) {
            throw exception;
        }
        return Objects.requireNonNull(completed.result());
    }

    /** Counts a batch. A file's reader is measured this way, because it calls the pipeline and is not called by it. */
    void completed(Stage stage, long nanos) {
        TraceSpan.current().add(meter(stage).spanName, nanos);
        countBatch(stage, nanos);
    }

    private void countBatch(Stage stage, long nanos) {
        meter(stage).batches.increment();
        meter(stage).nanos.add(nanos);
    }

    /**
     * Counts records that have passed a stage.
     *
     * @param rejects how many of them it rejected
     */
    public void count(Stage stage, long records, long rejects) {
        meter(stage).records.add(records);
        meter(stage).rejects.add(rejects);
    }

    /** The current values of both paths, for monitoring. */
    public static List<Metric> measures(StageMetrics imports, StageMetrics live) {
        var measures = new ArrayList<Metric>();
        for (Stage stage : Stage.values()) {
            long records = live.meter(stage).records.sum();
            long rejects = live.meter(stage).rejects.sum();
            boolean shared = SHARED.contains(stage);
            measures.addAll(imports.measures(
                    "lake_stage_",
                    stage,
                    imports.meter(stage).records.sum() + (shared ? records : 0),
                    imports.meter(stage).rejects.sum() + (shared ? rejects : 0)));
            if (LIVE.contains(stage)) {
                measures.addAll(live.measures("lake_live_stage_", stage, records, rejects));
            }
        }
        return measures;
    }

    private List<Metric> measures(String prefix, Stage stage, long records, long rejects) {
        Meter meter = meter(stage);
        String code = stage.code();
        return List.of(
                Metric.of(prefix + "records_total", records, "stage", code),
                Metric.of(prefix + "rejects_total", rejects, "stage", code),
                Metric.of(prefix + "batches_total", meter.batches.sum(), "stage", code),
                Metric.of(prefix + "seconds_total", meter.nanos.sum() / NANOS_PER_SECOND, "stage", code),
                Metric.of(prefix + "queue_depth", meter.inFlight.sum(), "stage", code));
    }
}
