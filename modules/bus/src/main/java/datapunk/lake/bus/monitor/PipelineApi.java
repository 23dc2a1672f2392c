package datapunk.lake.bus.monitor;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state and history of the ingestion stages, which {@code monitor} derives from the reports. */
public final class PipelineApi {
    /** Reads the figures of every stage. */
    public static final Call<ReadPipeline, PipelineStatus> READ =
            new Call<>("monitor.pipeline.read", Duration.ofSeconds(10));

    private PipelineApi() {}

    /** How far back the history goes. */
    public enum Period {
        HOUR,
        DAY,
        MONTH
    }

    /** Asks for the stages with this much history. */
    public record ReadPipeline(Period period) implements BusMessage {}

    /**
     * What a stage did in some time.
     *
     * @param micros time spent on its batches, including their wait in the queue
     * @param queue most batches that were seen waiting or in progress at once
     */
    public record Figures(long records, long rejects, long batches, long micros, long queue) {
        /** No activity. */
        public static final Figures NONE = new Figures(0, 0, 0, 0, 0);

        /** The figures of both times together. */
        public Figures plus(Figures other) {
            return new Figures(
                    records + other.records,
                    rejects + other.rejects,
                    batches + other.batches,
                    micros + other.micros,
                    Math.max(queue, other.queue));
        }
    }

    /** The figures of one step of the history. */
    public record Point(Instant start, Figures figures) {}

    /**
     * One stage of one path.
     *
     * @param path {@code import} or {@code live}
     * @param countsRecords false if it works on days or log rows, so that it has no record counts
     * @param recent this process in the window, with the queue as it is now
     * @param history all processes of the data folder, oldest first, without idle steps
     */
    public record StageStatus(String path, String stage, boolean countsRecords, Figures recent, List<Point> history) {
        public StageStatus {
            history = List.copyOf(history);
        }
    }

    /**
     * All stages in their order.
     *
     * @param window the time that the recent figures cover
     * @param from start of the first step of the history
     * @param to end of its last step, which is still running
     * @param problem why the history cannot be saved or read
     */
    public record PipelineStatus(
            Duration window,
            Instant from,
            Instant to,
            Duration step,
            Optional<String> problem,
            List<StageStatus> stages)
            implements BusMessage {
        public PipelineStatus {
            stages = List.copyOf(stages);
        }
    }
}
