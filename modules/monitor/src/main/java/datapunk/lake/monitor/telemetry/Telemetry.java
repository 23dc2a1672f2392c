package datapunk.lake.monitor.telemetry;

import datapunk.lake.bus.trace.Tracing;
import datapunk.lake.monitor.metrics.Metrics;
import datapunk.lake.monitor.metrics.RuntimeMetrics;
import datapunk.lake.monitor.traces.TraceConfig;
import datapunk.lake.monitor.traces.TraceRecorder;
import datapunk.lake.pg.SqlTracer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import java.util.Optional;

/** The metrics registry and the tracer of one process. They exist before Vert.x, which reports to them. */
public final class Telemetry implements AutoCloseable {
    private final Metrics metrics = new Metrics();
    private final Optional<RuntimeMetrics> runtime;
    private final TraceRecorder traces;
    private final boolean tracesSql;

    /**
     * Telemetry for this version of the lake.
     *
     * @param detailed whether HTTP routes, pools, event loops and the JVM are measured
     */
    public Telemetry(boolean detailed, TraceConfig config, String version) {
        this.runtime = detailed ? Optional.of(new RuntimeMetrics(metrics.registry())) : Optional.empty();
        this.traces = new TraceRecorder(config, version);
        this.tracesSql = config.enabled();
    }

    /** A Vert.x that is measured and traced. */
    public Vertx vertx(VertxOptions options) {
        VertxBuilder builder = Vertx.builder();
        runtime.ifPresent(measured -> builder.withMetrics(_ -> measured.forVertx()));
        if (tracesSql) {
            builder.withTracer(_ -> new SqlTracer());
        }
        Vertx vertx = builder.with(options).build();
        runtime.ifPresent(measured -> measured.watchEventLoops(vertx));
        return vertx;
    }

    /** Starts the traces of this process. */
    public Tracing tracing() {
        return traces.tracing(runtime.map(RuntimeMetrics::requests).orElse(Tracing.ResponseListener.NONE));
    }

    /** The metrics of this process. */
    public Metrics metrics() {
        return metrics;
    }

    /** The recorder of its traces. */
    public TraceRecorder traces() {
        return traces;
    }

    @Override
    public void close() {
        traces.close();
        runtime.ifPresent(RuntimeMetrics::close);
        metrics.close();
    }
}
