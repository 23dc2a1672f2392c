package datapunk.lake.bus.indexes;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A job at one moment.
 *
 * @param progress empty once it has ended
 * @param error why it failed, or empty
 */
public record IndexJob(
        String id,
        Action action,
        State state,
        @JsonField(inline = true) Steps steps,
        Optional<Progress> progress,
        @JsonField(inline = true) Result result,
        @JsonField(hidden = true) String error)
        implements BusMessage {

    /** What a job does. */
    public enum Action {
        CHECK,
        ADVISE,
        REBUILD,
        ADD,
        DROP
    }

    /** Whether and how a job has ended. */
    public enum State {
        RUNNING,
        DONE,
        FAILED,
        CANCELLED
    }

    /** How many of its indexes a job has finished, and in what time. */
    public record Steps(
            int done, int total, @JsonField(hidden = true) Duration elapsed) {
        /** Converts the elapsed time to seconds. */
        @JsonField("seconds")
        double toSeconds() {
            return elapsed.toMillis() / 1000.0;
        }
    }

    /**
     * The work on one index.
     *
     * @param phase as in {@code pg_stat_progress_create_index}, or empty
     * @param share of this phase that is done, from 0 to 1
     */
    public record Progress(
            String index,
            String phase,
            @JsonField(decimals = 2) OptionalDouble share) {}

    /** What a job has found and changed so far. */
    public record Result(List<Finding> findings, List<Resized> changes, List<StatementGroup> statements) {
        public Result {
            findings = List.copyOf(findings);
            changes = List.copyOf(changes);
            statements = List.copyOf(statements);
        }
    }

    /** An index that was rebuilt, added or dropped. */
    public record Resized(
            String index,
            @JsonField("bytes_before") long bytesBefore,
            @JsonField("bytes_after") long bytesAfter) {}

    /**
     * The statements of one command on the same tables. Their text is not passed on, because it can hold user data.
     *
     * @param queryId in {@code pg_stat_statements}, of the one that took most time
     */
    public record StatementGroup(
            String command,
            List<String> tables,
            long calls,
            @JsonField(decimals = 3) double millis,
            long pages,
            @JsonField("query_id") String queryId) {
        public StatementGroup {
            tables = List.copyOf(tables);
        }
    }

    /** Finds the reason why the job failed. */
    @JsonField("error")
    Optional<String> findError() {
        return Optional.of(error).filter(text -> !text.isEmpty());
    }
}
