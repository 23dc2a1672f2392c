package datapunk.lake.bus.indexes;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The calls of {@code indexes}. Whatever can take long is a job, which continues after the response. */
public final class IndexesApi {
    private static final Duration DEADLINE = Duration.ofSeconds(45);

    /** Lists all indexes, from the catalogue and the statistics. */
    public static final Call<ListIndexes, Overview> LIST = new Call<>("indexes.overview.read", DEADLINE);

    /** Starts a job; faults {@code index-unknown}, {@code index-required}, {@code index-action} and {@code index-busy}. */
    public static final Call<StartJob, IndexJob> START = new Call<>("indexes.job.start", DEADLINE);

    /** Returns a recent job of this process; fault {@code index-job-unknown}. */
    public static final Call<JobId, IndexJob> READ_JOB = new Call<>("indexes.job.read", DEADLINE);

    /** Asks a job to stop, and returns it as it is now; fault {@code index-job-unknown}. */
    public static final Call<JobId, IndexJob> CANCEL = new Call<>("indexes.job.cancel", DEADLINE);

    private IndexesApi() {}

    /** Requests the overview. */
    public record ListIndexes() implements BusMessage {}

    /**
     * A job to start.
     *
     * @param indexes their names; none means all for a check or a rebuild
     */
    public record StartJob(IndexJob.Action action, List<String> indexes) implements BusMessage {
        public StartJob {
            indexes = indexes.stream().distinct().toList();
        }
    }

    /** Identifies a job. */
    public record JobId(String id) implements BusMessage {}

    /**
     * All indexes.
     *
     * @param findings what the catalogue shows now, and what is left of this process's last check and advice
     * @param statisticsSince when PostgreSQL began to count the scans
     * @param running what a job is doing in any process
     * @param job this process's latest job
     */
    public record Overview(
            List<IndexInfo> indexes,
            List<Finding> findings,
            @JsonField("statistics_since") Instant statisticsSince,
            Optional<IndexJob.Progress> running,
            Optional<IndexJob> job)
            implements BusMessage {
        public Overview {
            indexes = List.copyOf(indexes);
            findings = List.copyOf(findings);
        }
    }
}
