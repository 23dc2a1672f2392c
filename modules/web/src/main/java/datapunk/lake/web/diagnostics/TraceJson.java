package datapunk.lake.web.diagnostics;

import datapunk.lake.bus.monitor.DiagnosticsApi.SpanDetail;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceDetail;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceSummary;
import datapunk.lake.bus.monitor.DiagnosticsApi.Traces;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Traces as JSON. */
final class TraceJson {
    private TraceJson() {}

    static JsonObject list(Traces traces) {
        return JsonObject.of(
                "enabled", traces.enabled(),
                "slow_millis", traces.slow().toMillis(),
                "traces",
                        new JsonArray(
                                traces.traces().stream().map(TraceJson::summary).toList()));
    }

    static JsonObject detail(TraceDetail trace) {
        return summary(trace.summary())
                .put(
                        "spans",
                        new JsonArray(
                                trace.spans().stream().map(TraceJson::span).toList()))
                .put("omitted_spans", trace.omitted());
    }

    private static JsonObject summary(TraceSummary trace) {
        return new JsonObject()
                .put("id", trace.id())
                .put("trace_id", trace.traceId())
                .put("name", trace.name())
                .put("reason", trace.reason().name().toLowerCase(Locale.ROOT))
                .put("start", trace.start().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("millis", millis(trace.duration()));
    }

    private static JsonObject span(SpanDetail span) {
        return new JsonObject()
                .put("id", span.id())
                .put("parent", span.parent().orElse(null))
                .put("name", span.name())
                .put("offset_millis", millis(span.offset()))
                .put("millis", span.duration().map(TraceJson::millis).orElse(null))
                .put("failed", span.failed())
                .put("attributes", new JsonObject(span.attributes()));
    }

    private static double millis(Duration duration) {
        return Math.round(duration.toNanos() / 1e3) / 1e3;
    }
}
