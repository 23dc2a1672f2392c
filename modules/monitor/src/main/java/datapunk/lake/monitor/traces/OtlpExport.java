package datapunk.lake.monitor.traces;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Sends spans to an OTLP/HTTP endpoint, and counts them. */
final class OtlpExport implements SpanExporter {
    private final SpanExporter endpoint;
    private final LongAdder delivered = new LongAdder();
    private final LongAdder failed = new LongAdder();

    OtlpExport(TraceConfig.Export config) {
        var builder = OtlpHttpSpanExporter.builder().setEndpoint(config.url().toString());
        config.authorization().ifPresent(value -> builder.addHeader("Authorization", value));
        this.endpoint = builder.build();
    }

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        int count = spans.size();
        CompletableResultCode result = endpoint.export(spans);
        return result.whenComplete(() -> (result.isSuccess() ? delivered : failed).add(count));
    }

    List<Metric> metrics() {
        return List.of(
                Metric.of("lake_trace_spans_total", delivered.doubleValue(), "result", "delivered"),
                Metric.of("lake_trace_spans_total", failed.doubleValue(), "result", "failed"));
    }

    @Override
    public CompletableResultCode flush() {
        return endpoint.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return endpoint.shutdown();
    }
}
