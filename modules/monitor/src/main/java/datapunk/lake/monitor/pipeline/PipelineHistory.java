package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.PipelineApi.Figures;
import datapunk.lake.bus.monitor.PipelineApi.Period;
import datapunk.lake.bus.monitor.PipelineApi.PipelineStatus;
import datapunk.lake.bus.monitor.PipelineApi.Point;
import datapunk.lake.bus.monitor.PipelineApi.StageStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the stages did: the last minute in memory, a day by the minute and a month by the hour on disk. Methods that
 * return a task are for one thread; the task blocks, and may run on another one.
 */
final class PipelineHistory {
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);

    private final Path folder;
    private final HistoryFile minutes;
    private final HistoryFile hours;
    private final StageCounters counters = new StageCounters();
    private final Deque<Sample> recent = new ArrayDeque<>();

    private record Sample(Instant at, Activity activity) {}

    PipelineHistory(Path folder) {
        this.folder = folder;
        this.minutes =
                new HistoryFile(folder.resolve("pipeline-minutes.v1"), Duration.ofMinutes(1), (int) DAY.toMinutes());
        this.hours = new HistoryFile(folder.resolve("pipeline-hours.v1"), Duration.ofHours(1), (int) MONTH.toHours());
    }

    /** Takes a report, and returns the task that saves it, unless nothing has happened. */
    Optional<Runnable> record(Report report, Instant now) {
        Activity activity = counters.update(report);
        if (activity.isIdle()) {
            return Optional.empty();
        }
        forgetBefore(now.minus(WINDOW));
        recent.add(new Sample(now, activity));
        return Optional.of(() -> {
            minutes.add(now, activity);
            hours.add(now, activity);
        });
    }

    /** Tries again to write what could not be saved. Blocks; thread-safe. */
    void save() {
        minutes.save();
        hours.save();
    }

    /** The task that reads all stages. */
    Supplier<PipelineStatus> status(Period period, Instant now) {
        forgetBefore(now.minus(WINDOW));
        Activity sum = recent.stream().map(Sample::activity).reduce(Activity.NONE, Activity::plus);
        Activity window = Activity.of(i -> {
            Figures f = sum.get(i);
            return new Figures(f.records(), f.rejects(), f.batches(), f.micros(), counters.queue(i));
        });
        return () -> switch (period) {
            case HOUR -> status(minutes, Duration.ofHours(1), now, window);
            case DAY -> status(minutes, DAY, now, window);
            case MONTH -> status(hours, MONTH, now, window);
        };
    }

    private PipelineStatus status(HistoryFile file, Duration length, Instant now, Activity window) {
        save();
        Instant to = file.start(now).plus(file.step());
        Instant from = to.minus(length);
        SortedMap<Instant, Activity> steps = file.read(from, now);
        List<StageStatus> stages = IntStream.range(0, StageCounters.STAGES.size())
                .mapToObj(i -> {
                    StageCounters.Stage stage = StageCounters.STAGES.get(i);
                    return new StageStatus(
                            stage.path(), stage.name(), stage.countsRecords(), window.get(i), points(steps, i));
                })
                .toList();
        Optional<String> problem = minutes.isFailing() || hours.isFailing()
                ? Optional.of("The history cannot be saved in " + folder
                        + ", so recent figures are lost on a restart. Check the free space and permissions there.")
                : Optional.empty();
        return new PipelineStatus(WINDOW, from, to, file.step(), problem, stages);
    }

    private static List<Point> points(SortedMap<Instant, Activity> steps, int stage) {
        return steps.entrySet().stream()
                .map(step -> new Point(step.getKey(), step.getValue().get(stage)))
                .filter(point -> !point.figures().equals(Figures.NONE))
                .toList();
    }

    private void forgetBefore(Instant oldest) {
        recent.removeIf(sample -> !sample.at().isAfter(oldest));
    }
}
