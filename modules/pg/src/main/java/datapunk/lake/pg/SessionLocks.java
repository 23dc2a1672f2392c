package datapunk.lake.pg;

import datapunk.lake.model.hash.Hash64;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Named locks that exclude other processes. They share one connection, which stays open, because connecting costs the
 * server more than most of the work that they guard. {@link Database#locks} has them. Blocks, and is thread-safe.
 */
public final class SessionLocks {
    private static final Logger LOG = Logger.getLogger(SessionLocks.class.getName());

    /** A check that times out ends the connection with all its locks, so a server that is only busy must pass it. */
    private static final int CHECK_SECONDS = 60;

    /** A lock that is held. */
    public interface Lock extends AutoCloseable {
        /** Releases it, and fails if it was lost with its connection meanwhile. */
        @Override
        void close() throws SQLException;
    }

    private final Database database;
    private final AtomicReference<@Nullable Connection> session = new AtomicReference<>();

    SessionLocks(Database database) {
        this.database = database;
    }

    /** Takes a lock unless another connection has it. It does not exclude a second caller of this object. */
    public synchronized Optional<Lock> tryLock(String name) throws SQLException {
        Connection connection = connect();
        long key = Hash64.of(name);
        return Statements.inline(connection).returnsRow("select where pg_try_advisory_lock(?)", key)
                ? Optional.of(() -> unlock(connection, key))
                : Optional.empty();
    }

    private synchronized void unlock(Connection connection, long key) throws SQLException {
        var _ = Statements.inline(connection).returnsRow("select where pg_advisory_unlock(?)", key);
    }

    private Connection connect() throws SQLException {
        Connection kept = session.get();
        if (kept != null && kept.isValid(CHECK_SECONDS)) {
            return kept;
        }
        close();
        Connection fresh = database.open();
        session.set(fresh);
        // An open transaction would hold back vacuum in the whole database for as long as a lock is held.
        fresh.setAutoCommit(true);
        return fresh;
    }

    /** Releases all locks, without waiting for a server that does not respond. */
    void close() {
        Connection connection = session.getAndSet(null);
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.log(Level.FINE, "event=locks-not-closed", e);
        }
    }
}
