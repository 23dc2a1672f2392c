package datapunk.lake.pg;

import com.zaxxer.hikari.HikariDataSource;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A pool of JDBC connections for bulk writing, because the reactive client has no COPY. For virtual threads: taking a
 * connection blocks. A connection that failed is closed and not used again. {@link Database#writers} creates it.
 */
public final class WriteConnections implements AutoCloseable {
    /** How soon a waiting caller learns that the server is down. */
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    /** How long a caller waits while long transactions hold all connections. */
    private static final Duration BUSY_LIMIT = Duration.ofMinutes(10);

    private static final int READERS = 2;

    /** Held here because a logger loses its level once it is collected. */
    private static final Logger POOL_LOG = Logger.getLogger("com.zaxxer.hikari");

    static {
        POOL_LOG.setLevel(Level.WARNING);
    }

    private final Database database;
    private final HikariDataSource writers;
    /** Separate, because writers keep their connections while there is no quorum. */
    private final HikariDataSource readers;

    WriteConnections(Database database, int size) {
        this.database = database;
        this.writers = pool(database, size);
        this.readers = pool(database, READERS);
    }

    private static HikariDataSource pool(Database database, int size) {
        var pool = new HikariDataSource();
        pool.setDataSource(new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return database.open();
            }
        });
        pool.setPoolName("lake-writer");
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        pool.setAutoCommit(false);
        pool.setInitializationFailTimeout(-1);
        pool.setConnectionTimeout(ATTEMPT.toMillis());
        return pool;
    }

    /** The database that the connections lead to. */
    public Database database() {
        return database;
    }

    /** A connection outside the pool; see {@link Database#open}. */
    public Connection open() throws SQLException {
        return database.open();
    }

    /** Work to be done in one transaction. */
    public interface Work<T> {
        /** Does the work. The transaction is committed when this returns and rolled back when it throws. */
        T run(Connection connection) throws SQLException;
    }

    /**
     * Runs the work in a transaction of its own. Returns when the synchronous standbys have it and all that it has read,
     * so work that finds nothing left to do is a valid acknowledgement too.
     */
    public <T> T transaction(Work<T> work) throws SQLException {
        try {
            return run(writers, connection -> {
                T result = work.run(connection);
                Quorum.commit(connection);
                return result;
            });
        } catch (FaultException e) {
            // "Not found" tells a client that repeats a deletion that the first attempt succeeded.
            if (e.fault().category() == Fault.Category.USER || e.fault().category() == Fault.Category.MISSING) {
                transaction(_ -> true);
            }
            throw e;
        }
    }

    /** Runs work that only reads, and rolls it back. It never waits for a standby. */
    public <T> T read(Work<T> work) throws SQLException {
        return run(readers, connection -> {
            T result = work.run(connection);
            connection.rollback();
            return result;
        });
    }

    private static <T> T run(HikariDataSource pool, Work<T> work) throws SQLException {
        try (Connection lease = borrow(pool)) {
            Connection connection = lease.unwrap(Connection.class);
            boolean ended = false;
            try {
                T result = work.run(SqlTracer.traced(connection));
                ended = true;
                return result;
            } finally {
                if (!ended) { // a rollback would wait forever behind an unfinished COPY
                    connection.abort(Runnable::run);
                    pool.evictConnection(lease);
                }
            }
        }
    }

    private static Connection borrow(HikariDataSource pool) throws SQLException {
        long start = System.nanoTime();
        while (true) {
            try {
                return pool.getConnection();
            } catch (SQLTransientConnectionException e) {
                if (e.getCause() != null) { // the last attempt to connect failed
                    throw e;
                }
                if (System.nanoTime() - start > BUSY_LIMIT.toNanos()) {
                    throw new SQLException("All connections are in use", "55P03", e);
                }
            }
        }
    }

    @Override
    public void close() {
        writers.close();
        readers.close();
    }
}
