package datapunk.lake.monitor.traces;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.trace.Tracing;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The OpenTelemetry SDK of one process. It records every trace, and exports a sample if an endpoint is set. */
public final class TraceRecorder implements AutoCloseable {
    private static final int FLUSH_SECONDS = 2;

    private final RecentTraces recent;
    private final Optional<OtlpExport> export;
    private final Optional<SdkTracerProvider> provider;

    /** Records as configured, for this version of the lake. */
    public TraceRecorder(TraceConfig config, String version) {
        this.recent = new RecentTraces(config);
        this.export = config.export().filter(_ -> config.enabled()).map(OtlpExport::new);
        this.provider = config.enabled() ? Optional.of(provider(config, export, version)) : Optional.empty();
    }

    private static SdkTracerProvider provider(TraceConfig config, Optional<OtlpExport> export, String version) {
        Sampler exported = config.export()
                .map(to -> Sampler.parentBased(Sampler.traceIdRatioBased(to.percent() / 100.0)))
                .orElse(Sampler.alwaysOff());
        var builder = SdkTracerProvider.builder()
                .setSampler(new RecordAll(exported))
                .addSpanProcessor(new NoProcessing())
                .addResource(Resource.builder()
                        .put("service.name", "datapunk-lake")
                        .put("service.version", version)
                        .put("service.instance.id", UUID.randomUUID().toString())
                        .build());
        export.ifPresent(
                to -> builder.addSpanProcessor(BatchSpanProcessor.builder(to).build()));
        return builder.build();
    }

    /** Starts traces that this recorder receives. */
    public Tracing tracing(Tracing.ResponseListener requests) {
        Tracer tracer = provider.map(sdk -> sdk.get("datapunk.lake")).orElse(Tracing.OFF.tracer());
        return new Tracing(tracer, recent::offer, requests);
    }

    /** The traces for the page. */
    public RecentTraces recent() {
        return recent;
    }

    /** The counts of the export. */
    public List<Metric> metrics() {
        return export.map(OtlpExport::metrics).orElse(List.of());
    }

    /** Exports what is queued, waiting briefly for the endpoint. */
    @Override
    public void close() {
        provider.ifPresent(sdk -> sdk.shutdown().join(FLUSH_SECONDS, TimeUnit.SECONDS));
    }

    /** The SDK records nothing unless it has a processor. */
    private static final class NoProcessing implements SpanProcessor {
        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onEnd(ReadableSpan span) {}

        @Override
        public boolean isEndRequired() {
            return false;
        }
    }

    /** Whether a request is slow is known only at its end, so spans that are not exported are recorded too. */
    private record RecordAll(Sampler exported) implements Sampler {
        @Override
        public SamplingResult shouldSample(
                Context parent,
                String traceId,
                String name,
                SpanKind kind,
                Attributes attributes,
                List<LinkData> links) {
            SamplingResult result = exported.shouldSample(parent, traceId, name, kind, attributes, links);
            return result.getDecision() == SamplingDecision.DROP ? SamplingResult.recordOnly() : result;
        }

        @Override
        public String getDescription() {
            return "RecordAll{" + exported.getDescription() + "}";
        }
    }
}
