package datapunk.lake.pg;

import datapunk.lake.bus.trace.TraceSpan;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Adds a span for each statement and commit of a JDBC connection.
 *
 * @param target a connection or one of its statements
 * @param prepared the text of a prepared statement, otherwise empty
 */
record TracedJdbc(Object target, String prepared) implements InvocationHandler {
    /** The connection itself if the caller is not being traced. */
    static Connection of(Connection connection) {
        return TraceSpan.current().isRecording() ? proxy(Connection.class, connection, "") : connection;
    }

    private static <T> T proxy(Class<T> type, Object target, String sql) {
        return type.cast(Proxy.newProxyInstance(
                TracedJdbc.class.getClassLoader(), new Class<?>[] {type}, new TracedJdbc(target, sql)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        TraceSpan span = TraceSpan.NONE;
        if (name.startsWith("execute") || name.equals("commit")) {
            span = SqlTracer.start(TraceSpan.current(), name.equals("commit") ? name : text(arguments));
        }
        try {
            Object result = method.invoke(target, arguments);
            return result instanceof Statement && !name.equals("unwrap")
                    ? proxy(method.getReturnType(), result, text(arguments))
                    : result;
        } catch (InvocationTargetException e) {
            SqlTracer.fail(span, e.getTargetException());
            throw e.getTargetException();
        } finally {
            span.end();
        }
    }

    private String text(Object @Nullable [] arguments) {
        return arguments != null && arguments[0] instanceof String sql ? sql : prepared;
    }
}
