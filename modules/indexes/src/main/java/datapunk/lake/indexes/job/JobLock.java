package datapunk.lake.indexes.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.indexes.IndexJob.Progress;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.pg.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The advisory lock that a job's connection holds. PostgreSQL releases it when the connection ends. The name of that
 * connection tells all processes which index the job is at.
 */
final class JobLock {
    /** "lakeindx" in ASCII. */
    private static final long KEY = 0x6c616b65696e6478L;

    private static final String NAME = "lake-index ";

    private JobLock() {}

    /** Takes the lock; fault {@code index-busy}. */
    static void take(Session session) throws SQLException {
        session.run(Sql.of(JobLock.class, "session"));
        announce(session, "");
        if (session.number("select pg_try_advisory_lock(?)::int", KEY) == 0) {
            throw Fault.user("index-busy", "Another index job is running. Wait until it has finished, or cancel it.")
                    .exception();
        }
    }

    /** Releases the lock at once, which closing the connection does not. */
    static void release(Session session) throws SQLException {
        session.run("select pg_advisory_unlock(?)", KEY);
    }

    static void announce(Session session, String index) throws SQLException {
        session.run("select set_config('application_name', ?, false)", NAME + index);
    }

    /** What the holder of the lock is doing, in whichever process. */
    static Optional<Progress> progress(Session session) throws SQLException {
        return session.list(Sql.of(JobLock.class, "running"), JobLock::progress, KEY).stream()
                .findFirst();
    }

    private static Progress progress(ResultSet row) throws SQLException {
        double share = row.getDouble(3);
        OptionalDouble known = row.wasNull() ? OptionalDouble.empty() : OptionalDouble.of(Math.min(1, share));
        return new Progress(row.getString(1).replaceFirst("^" + NAME + "?", ""), row.getString(2), known);
    }
}
