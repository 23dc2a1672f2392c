package datapunk.lake.pg;

import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Context;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.sqlclient.impl.tracing.QueryRequest;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Adds a span for each statement of the reactive client. It names the statement, without its text or values. */
public final class SqlTracer implements VertxTracer<Void, TraceSpan> {
    static TraceSpan start(TraceSpan parent, String sql) {
        return parent.startRemote("sql " + Sql.nameOf(sql)).set("db.system.name", "postgresql");
    }

    static void fail(TraceSpan span, Throwable error) {
        span.fail(SqlFaults.state(error).orElse(error.getClass().getSimpleName()));
    }

    @Override
    public <R> @Nullable TraceSpan sendRequest(
            Context context,
            SpanKind kind,
            TracingPolicy policy,
            R request,
            String operation,
            BiConsumer<String, String> headers,
            TagExtractor<R> tags) {
        if (!(request instanceof QueryRequest query)) {
            return null;
        }
        TraceSpan parent = TraceSpan.current(context);
        return parent.isRecording() ? start(parent, query.sql()) : null;
    }

    @Override
    public <R> void receiveResponse(
            Context context, R response, @Nullable TraceSpan span, @Nullable Throwable failure, TagExtractor<R> tags) {
        if (span != null) {
            if (failure != null) {
                fail(span, failure);
            }
            span.end();
        }
    }
}
