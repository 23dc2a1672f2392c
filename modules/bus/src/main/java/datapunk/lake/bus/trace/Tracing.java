package datapunk.lake.bus.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the traces of one process.
 *
 * @param onEnd receives each trace when its root span has ended
 * @param onResponse receives every HTTP request, traced or not
 */
public record Tracing(Tracer tracer, Consumer<Trace> onEnd, ResponseListener onResponse) {
    /** Records nothing. */
    public static final Tracing OFF = new Tracing(TracerProvider.noop().get(""), _ -> {}, ResponseListener.NONE);

    private static final String TRACEPARENT = "traceparent";

    /** Reads {@code traceparent} alone, because {@code tracestate} and {@code baggage} are free text. */
    private static final TextMapGetter<String> PARENT = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(String header) {
            return List.of(TRACEPARENT);
        }

        @Override
        public @Nullable String get(@Nullable String header, String key) {
            return key.equals(TRACEPARENT) ? header : null;
        }
    };

    /** Measures HTTP requests. */
    public interface ResponseListener {
        /** Measures nothing. */
        ResponseListener NONE = (_, _, _) -> {};

        /** A request has ended after this many nanoseconds. The status is 0 if the client left before the response. */
        void ended(String route, int status, long nanos);
    }

    /** Starts the trace of a request, or continues the one that a valid {@code traceparent} header names. */
    public TraceSpan request(String name, @Nullable String traceparent) {
        Context parent = traceparent == null
                ? Context.root()
                : W3CTraceContextPropagator.getInstance().extract(Context.root(), traceparent, PARENT);
        Span root = tracer.spanBuilder(name)
                .setParent(parent)
                .setSpanKind(SpanKind.SERVER)
                .startSpan();
        return root.isRecording() ? new TraceSpan(new Trace(this, root, null), root) : TraceSpan.NONE;
    }

    /** Starts the trace of an import. Log lines within it name the import, even if tracing is off. */
    public TraceSpan ofImport(UUID id) {
        Span root = tracer.spanBuilder("import").setNoParent().startSpan();
        return new TraceSpan(new Trace(this, root, id), root).set("lake.import.id", id.toString());
    }
}
