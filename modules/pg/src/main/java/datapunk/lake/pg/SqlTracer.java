package datapunk.lake.pg;

import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Context;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.sqlclient.impl.tracing.QueryRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Adds a span for each statement of either driver. It names the statement, without its text or values. */
public final class SqlTracer implements VertxTracer<Void, TraceSpan> {
    static TraceSpan start(TraceSpan parent, String sql) {
        return parent.startRemote("sql " + Sql.nameOf(sql)).set("db.system.name", "postgresql");
    }

    /** The connection itself if the caller is not being traced. */
    static Connection traced(Connection connection) {
        return TraceSpan.current().isRecording() ? Jdbc.proxy(Connection.class, connection, "") : connection;
    }

    private static void fail(TraceSpan span, Throwable error) {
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

    /**
     * Adds a span for each statement and commit of a JDBC connection.
     *
     * @param target a connection or one of its statements
     * @param prepared the text of a prepared statement, otherwise empty
     */
    private record Jdbc(Object target, String prepared) implements InvocationHandler {
        private static <T> T proxy(Class<T> type, Object target, String sql) {
            return type.cast(
                    Proxy.newProxyInstance(Jdbc.class.getClassLoader(), new Class<?>[] {type}, new Jdbc(target, sql)));
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            String name = method.getName();
            TraceSpan span = TraceSpan.NONE;
            if (name.startsWith("execute") || name.equals("commit")) {
                span = start(TraceSpan.current(), name.equals("commit") ? name : text(arguments));
            }
            try {
                Object result = method.invoke(target, arguments);
                return result instanceof Statement && !name.equals("unwrap")
                        ? proxy(method.getReturnType(), result, text(arguments))
                        : result;
            } catch (InvocationTargetException e) {
                fail(span, e.getTargetException());
                throw e.getTargetException();
            } finally {
                span.end();
            }
        }

        private String text(Object @Nullable [] arguments) {
            return arguments != null && arguments[0] instanceof String sql ? sql : prepared;
        }
    }
}
