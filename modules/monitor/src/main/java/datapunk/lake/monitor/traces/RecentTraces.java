package datapunk.lake.monitor.traces;

import datapunk.lake.bus.monitor.DiagnosticsApi.Reason;
import datapunk.lake.bus.monitor.DiagnosticsApi.SpanDetail;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceDetail;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceSummary;
import datapunk.lake.bus.monitor.DiagnosticsApi.Traces;
import datapunk.lake.bus.trace.Trace;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Keeps the latest slow requests, failed requests and imports in memory. Thread-safe. */
public final class RecentTraces {
    /** So that one busy route does not displace all others. */
    static final int MAX_PER_NAME = 10;

    static final int MAX_PER_REASON = 50;

    private static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

    private final TraceConfig config;
    /** The oldest first. */
    private final List<Kept> kept = new ArrayList<>();

    private record Kept(TraceSummary summary, Trace trace) {}

    RecentTraces(TraceConfig config) {
        this.config = config;
    }

    /** Keeps a trace that has ended, if it is of interest. */
    void offer(Trace trace) {
        var root = (ReadableSpan) trace.root();
        if (trace.importId().isPresent()) {
            keep(trace, Reason.IMPORT);
        } else if (root.getAttribute(ERROR_TYPE) != null) {
            keep(trace, Reason.FAILED);
        } else if (root.getLatencyNanos() >= config.slow().toNanos()) {
            keep(trace, Reason.SLOW);
        }
    }

    private synchronized void keep(Trace trace, Reason reason) {
        SpanData root = data(trace.root());
        evict(MAX_PER_NAME, other -> other.reason() == reason && other.name().equals(root.getName()));
        evict(MAX_PER_REASON, other -> other.reason() == reason);
        Instant start = Instant.EPOCH.plusNanos(root.getStartEpochNanos());
        kept.add(new Kept(
                new TraceSummary(root.getSpanId(), root.getTraceId(), root.getName(), reason, start, duration(root)),
                trace));
    }

    private void evict(int limit, Predicate<TraceSummary> group) {
        List<Kept> members =
                kept.stream().filter(one -> group.test(one.summary())).toList();
        if (members.size() >= limit) {
            kept.remove(members.getFirst());
        }
    }

    /** The kept traces. */
    public synchronized Traces list() {
        return new Traces(
                config.enabled(),
                config.slow(),
                kept.stream()
                        .map(Kept::summary)
                        .sorted(Comparator.comparing(TraceSummary::start).reversed())
                        .toList());
    }

    /** The trace whose root span has this id, if it is still kept. */
    public synchronized Optional<TraceDetail> find(String id) {
        return kept.stream()
                .filter(one -> one.summary().id().equals(id))
                .findFirst()
                .map(RecentTraces::detail);
    }

    private static TraceDetail detail(Kept one) {
        SpanData root = data(one.trace().root());
        List<SpanDetail> spans = new ArrayList<>(List.of(detail(root, root)));
        one.trace().children().forEach(child -> spans.add(detail(data(child), root)));
        return new TraceDetail(one.summary(), List.copyOf(spans), one.trace().omitted());
    }

    private static SpanDetail detail(SpanData span, SpanData root) {
        Map<String, Object> attributes = new TreeMap<>();
        span.getAttributes().forEach((key, value) -> attributes.put(key.getKey(), value));
        return new SpanDetail(
                span.getSpanId(),
                span.getSpanId().equals(root.getSpanId()) ? Optional.empty() : Optional.of(span.getParentSpanId()),
                span.getName(),
                Duration.ofNanos(Math.max(0, span.getStartEpochNanos() - root.getStartEpochNanos())),
                span.hasEnded() ? Optional.of(duration(span)) : Optional.empty(),
                span.getStatus().getStatusCode() == StatusCode.ERROR,
                attributes);
    }

    private static Duration duration(SpanData span) {
        return Duration.ofNanos(Math.max(0, span.getEndEpochNanos() - span.getStartEpochNanos()));
    }

    private static SpanData data(Span span) {
        return ((ReadableSpan) span).toSpanData();
    }
}
