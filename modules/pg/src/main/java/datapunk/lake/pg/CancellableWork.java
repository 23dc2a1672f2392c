package datapunk.lake.pg;

import datapunk.lake.bus.RequestScope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.postgresql.PGConnection;

/** JDBC work that ends with the fault {@code cancelled} when its scope closes. Its connection is then discarded. */
public record CancellableWork<T>(RequestScope scope, WriteConnections.Work<T> work)
        implements WriteConnections.Work<T> {
    private static final Logger LOG = Logger.getLogger(CancellableWork.class.getName());

    @Override
    public T run(Connection connection) throws SQLException {
        // Only one side may decide, or a late cancellation could hit the connection's next user.
        var isDecided = new AtomicBoolean();
        Runnable removal = scope.onClose(() -> {
            if (!isDecided.getAndSet(true)) {
                Thread.startVirtualThread(() -> cancel(connection));
            }
        });
        try {
            if (!isDecided.get()) {
                T result = work.run(connection);
                if (!isDecided.getAndSet(true)) {
                    return result;
                }
            }
        } catch (SQLException e) {
            if (!scope.isClosed()) {
                throw e;
            }
        } finally {
            removal.run();
        }
        throw RequestScope.CANCELLED.exception();
    }

    /** PostgreSQL ignores a cancellation between two statements, so the connection is also closed. */
    private static void cancel(Connection connection) {
        try {
            connection.unwrap(PGConnection.class).cancelQuery();
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.log(Level.FINE, "event=cancel-failed", e);
        }
    }
}
