package datapunk.lake.bus.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One step of a trace. Names and attributes must come from the program, never from a request or a record: traces are
 * shown and exported unfiltered. Thread-safe.
 *
 * <p>The current span follows bus calls and the futures of a Vert.x context. Work that moves to another thread, or waits
 * in a queue, carries it along with {@link #wrap} or {@link #enter}.
 */
public final class TraceSpan {
    /** Outside any trace; all methods do nothing. */
    public static final TraceSpan NONE =
            new TraceSpan(new Trace(Tracing.OFF, Span.getInvalid(), null), Span.getInvalid());

    private static final ScopedValue<TraceSpan> ENTERED = ScopedValue.newInstance();

    private final Trace trace;
    private final Span span;

    TraceSpan(Trace trace, Span span) {
        this.trace = trace;
        this.span = span;
    }

    /** The span that the caller works in. */
    public static TraceSpan current() {
        return current(Vertx.currentContext());
    }

    /** The same, for a caller that works on behalf of this context. */
    public static TraceSpan current(io.vertx.core.@Nullable Context context) {
        if (ENTERED.isBound()) {
            return ENTERED.get();
        }
        TraceSpan stored = SpanStorage.get(context);
        return stored == null ? NONE : stored;
    }

    /** Whether the trace is still open. Timers and other work that outlives a request add no spans to it. */
    public boolean isRecording() {
        return trace.root().isRecording();
    }

    /** The id of the trace, while it is open. */
    public Optional<String> traceId() {
        return isRecording() ? Optional.of(span.getSpanContext().getTraceId()) : Optional.empty();
    }

    /** The import that this span belongs to. */
    public Optional<UUID> importId() {
        return trace.importId();
    }

    /** Starts a step of this span. The caller ends it. */
    public TraceSpan start(String name) {
        return start(name, UnaryOperator.identity());
    }

    /** Adds a step that has just ended after this many nanoseconds. */
    public void add(String name, long nanos) {
        start(name, builder -> builder.setStartTimestamp(Instant.now().minusNanos(nanos)))
                .end();
    }

    /** Starts a request to another server. The caller ends it. */
    public TraceSpan startRemote(String name) {
        return start(name, builder -> builder.setSpanKind(SpanKind.CLIENT));
    }

    private TraceSpan start(String name, UnaryOperator<SpanBuilder> options) {
        if (!isRecording()) {
            return importId().isPresent() ? new TraceSpan(trace, Span.getInvalid()) : NONE;
        }
        Span child = options.apply(trace.tracing().tracer().spanBuilder(name))
                .setParent(Context.root().with(span))
                .startSpan();
        trace.add(child);
        return new TraceSpan(trace, child);
    }

    /** Sets an attribute. */
    public TraceSpan set(String key, String value) {
        span.setAttribute(key, value);
        return this;
    }

    /** Sets a numeric attribute. */
    public TraceSpan set(String key, long value) {
        span.setAttribute(key, value);
        return this;
    }

    /** Marks the span as failed. The type is a code or a class name, not a message. */
    public void fail(String type) {
        span.setStatus(StatusCode.ERROR).setAttribute("error.type", type);
    }

    /** Ends the span, and with a root span the trace. */
    public void end() {
        boolean endsTrace = span.equals(trace.root()) && isRecording();
        span.end();
        if (endsTrace) {
            trace.tracing().onEnd().accept(trace);
        }
    }

    /** Makes this the current span for the rest of the request or message that the caller handles. */
    public void attach() {
        SpanStorage.put(Vertx.currentContext(), this);
    }

    /** Runs work with this as the current span. */
    public <T extends @Nullable Object, X extends Throwable> T enter(ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(ENTERED, this).call(work);
    }

    /** The task with this as its current span, for another thread. */
    public Runnable wrap(Runnable task) {
        return () -> ScopedValue.where(ENTERED, this).run(task);
    }

    /** An executor whose tasks keep the current span of whoever submits them. */
    public static Executor propagating(Executor executor) {
        return task -> executor.execute(current().wrap(task));
    }

    /** Starts asynchronous work in this span, and ends it when the work completes. */
    public <T> Future<T> until(Supplier<Future<T>> work) {
        return enter(work::get).onComplete(result -> {
            if (result.failed()) {
                fail(result.cause().getClass().getSimpleName());
            }
            end();
        });
    }
}
