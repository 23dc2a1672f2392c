package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.PipelineApi.Figures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the growing counters in reports into what each stage did since the previous report. For one thread. */
final class StageCounters {
    /** All stages. History files store them by position, so changing this list needs new file names. */
    static final List<Stage> STAGES = List.of(
            new Stage("import", "read", true),
            new Stage("import", "validate", true),
            new Stage("import", "transform", true),
            new Stage("import", "enrich", true),
            new Stage("import", "cache", true),
            new Stage("import", "persist", true),
            new Stage("import", "index", true),
            new Stage("import", "days", false),
            new Stage("live", "read", true),
            new Stage("live", "validate", true),
            new Stage("live", "transform", true),
            new Stage("live", "enrich", true),
            new Stage("live", "persist", true),
            new Stage("live", "compact", false),
            new Stage("live", "index", false));

    private static final Set<String> PARTS = Set.of("ingest", "live");

    /** In these stages, the record counts of {@code lake_stage_*} include live data. */
    private static final Set<String> SHARED = Set.of("read", "validate", "transform", "enrich");

    private static final double MICROS_PER_SECOND = 1e6;

    private final Map<String, Double> values = new HashMap<>();
    private Activity totals = Activity.NONE;

    /** A stage of imports or of live data. */
    record Stage(String path, String name, boolean countsRecords) {}

    /** Takes a report, and returns what has happened since the previous one. */
    Activity update(Report report) {
        if (!PARTS.contains(report.part())) {
            return Activity.NONE;
        }
        for (Metric metric : report.metrics()) {
            values.put(
                    metric.name()
                            + (metric.labels().isEmpty()
                                    ? ""
                                    : " " + metric.labels().getLast()),
                    metric.value());
        }
        Activity before = totals;
        totals = Activity.of(i -> total(STAGES.get(i)));
        return Activity.of(i -> since(before.get(i), totals.get(i)));
    }

    /** The queue of a stage at its last report. */
    long queue(int stage) {
        return totals.get(stage).queue();
    }

    private Figures total(Stage stage) {
        String name = stage.name();
        if (name.equals("compact")) {
            return new Figures(
                    0, 0, value("lake_folds_total"), micros("lake_fold_seconds_total"), value("lake_tail_rows"));
        }
        Figures live = read("lake_live_stage_", name);
        if (stage.path().equals("live")) {
            return live;
        }
        Figures all = read("lake_stage_", name);
        return SHARED.contains(name)
                ? new Figures(
                        all.records() - live.records(),
                        all.rejects() - live.rejects(),
                        all.batches(),
                        all.micros(),
                        all.queue())
                : all;
    }

    private Figures read(String prefix, String stage) {
        return new Figures(
                value(prefix + "records_total " + stage),
                value(prefix + "rejects_total " + stage),
                value(prefix + "batches_total " + stage),
                micros(prefix + "seconds_total " + stage),
                Math.max(0, value(prefix + "queue_depth " + stage)));
    }

    private long value(String key) {
        return values.getOrDefault(key, 0.0).longValue();
    }

    private long micros(String key) {
        return Math.round(values.getOrDefault(key, 0.0) * MICROS_PER_SECOND);
    }

    private static Figures since(Figures before, Figures now) {
        return new Figures(
                now.records() - before.records(),
                now.rejects() - before.rejects(),
                now.batches() - before.batches(),
                now.micros() - before.micros(),
                now.queue());
    }
}
