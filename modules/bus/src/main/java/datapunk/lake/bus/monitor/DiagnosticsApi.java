package datapunk.lake.bus.monitor;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls of {@code monitor} for the traces, the log level and the profile of this process. */
public final class DiagnosticsApi {
    /** The longest profile. */
    public static final int MAX_PROFILE_SECONDS = 600;

    private static final Duration SHORT = Duration.ofSeconds(5);

    /** Lists the recent slow and failed requests, and the recent imports. */
    public static final Call<ListTraces, Traces> TRACES = new Call<>("monitor.traces.list", SHORT);

    /** Reads the spans of one of those traces. */
    public static final Call<ReadTrace, TraceDetail> TRACE = new Call<>("monitor.trace.read", SHORT);

    /** Reads the log level, after changing it until the next restart if one is given. */
    public static final Call<SetLogLevel, LogLevel> LOG_LEVEL = new Call<>("monitor.level.set", SHORT);

    /** Records a profile with Java Flight Recorder. */
    public static final Call<RecordProfile, Profile> PROFILE =
            new Call<>("monitor.profile.record", Duration.ofSeconds(MAX_PROFILE_SECONDS + 30));

    private DiagnosticsApi() {}

    /** Asks for the list of traces. */
    public record ListTraces() implements BusMessage {}

    /** The kept traces, newest first. */
    public record Traces(boolean enabled, Duration slow, List<TraceSummary> traces) implements BusMessage {}

    /** Why a trace is kept. */
    public enum Reason {
        SLOW,
        FAILED,
        IMPORT
    }

    /**
     * A kept trace.
     *
     * @param id the id of its root span, because several requests can share a trace id
     */
    public record TraceSummary(
            String id, String traceId, String name, Reason reason, Instant start, Duration duration) {}

    /** Asks for the trace with this {@link TraceSummary#id}. */
    public record ReadTrace(String id) implements BusMessage {}

    /**
     * A trace with its spans, the root first.
     *
     * @param omitted the number of further spans
     */
    public record TraceDetail(TraceSummary summary, List<SpanDetail> spans, int omitted) implements BusMessage {}

    /**
     * A span.
     *
     * @param offset from the start of the trace
     * @param duration empty if it has not ended
     */
    public record SpanDetail(
            String id,
            Optional<String> parent,
            String name,
            Duration offset,
            Optional<Duration> duration,
            boolean failed,
            Map<String, Object> attributes) {}

    /** Asks for the log level, or sets it. */
    public record SetLogLevel(Optional<String> level) implements BusMessage {}

    /** The current log level. */
    public record LogLevel(String level) implements BusMessage {}

    /** Asks for a profile. */
    public record RecordProfile(int seconds) implements BusMessage {}

    /** A profile in a temporary file, which the caller deletes. */
    public record Profile(Path file) implements BusMessage {}
}
