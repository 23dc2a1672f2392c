package datapunk.lake.cluster.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.ArchiverState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;

/** A superuser's session on the primary, in which databases are listed, renamed and dropped. A failover ends it. */
final class ClusterDatabases implements AutoCloseable {
    /** "lakerstr" in ASCII. */
    private static final long LOCK = 0x6c616b6572737472L;

    private static final int TIMEOUT_MILLIS = 120_000;
    private static final int POLL_MILLIS = 100;
    private static final int ARCHIVE_POLLS = 600;
    private static final String IN_USE = "55006";

    private final Connection session;

    /** @param server a database of the server other than the lake's */
    ClusterDatabases(DatabaseAddress server) throws SQLException {
        session = new Database(server).openChecked();
        session.setAutoCommit(true);
        session.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
    }

    /** Keeps other restores out until this session ends, and checks that changes can be committed. */
    void lock() throws SQLException {
        if (values("select 1 where pg_try_advisory_lock(" + LOCK + ")").isEmpty()) {
            throw new BackupException("Another restore is running in this cluster. Wait for it to finish.");
        }
        if (!values("""
                select 1 where current_setting('synchronous_standby_names') <> ''
                  and not exists (select from pg_stat_replication where sync_state in ('sync', 'quorum'))
                """).isEmpty()) {
            throw new BackupException("The cluster has no synchronous standby, so it cannot commit. Nothing was"
                    + " changed. Check it with: " + CommandName.with("cluster status"));
        }
    }

    /** Fails while any client is connected to a database. */
    void requireUnused(String name) throws SQLException {
        List<String> clients = values("""
                select distinct coalesce(host(client_addr), 'the primary''s host') from pg_stat_activity
                where datname = ? and backend_type = 'client backend' order by 1
                """, name);
        if (!clients.isEmpty()) {
            throw new BackupException("The database is in use from " + String.join(", ", clients)
                    + ". Nothing was changed. Stop the lake on every host (sudo systemctl stop lake-cluster-lake),"
                    + " leave the other services running, and try again.");
        }
    }

    String systemId() throws SQLException {
        return ArchiverState.read(session).systemId();
    }

    /** Archives everything up to now, unless archiving fails or takes more than a minute. */
    void flushArchive() throws SQLException {
        long failures = ArchiverState.read(session).failures();
        ArchiverState.markTime(session);
        String segment = values("select pg_walfile_name(pg_switch_wal())").getFirst();
        for (int i = 0; i < ARCHIVE_POLLS; i++) {
            if (ArchiverState.read(session).failures() > failures
                    || values("select 1 from pg_ls_archive_statusdir() where name = ?", segment + ".ready")
                            .isEmpty()) {
                return;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BackupException("Interrupted. Nothing was changed.", e);
            }
        }
    }

    /** The databases that restores have set aside. */
    List<String> asides() throws SQLException {
        return values("select datname from pg_database where starts_with(datname, ?) order by 1", LakeRestore.ASIDE);
    }

    /** The size of a database; 0 if there is none. */
    long bytes(String name) throws SQLException {
        return values("select pg_database_size(oid) from pg_database where datname = ?", name).stream()
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** Drops a database if it exists, and ends its sessions. */
    void drop(String name) throws SQLException {
        execute("drop database if exists " + quoted(name) + " with (force)");
    }

    void rename(String from, String to) throws SQLException {
        execute("alter database " + quoted(from) + " rename to " + quoted(to));
    }

    /**
     * Gives a database the name of the one in use, in one transaction, which is replicated like any other.
     *
     * @return the new name of the one that was in use; empty if there was none
     */
    Optional<String> swap(String replacement, String inUse) throws SQLException {
        requireUnused(inUse);
        String aside = LakeRestore.asideName();
        while (exists(aside)) {
            aside += "-2";
        }
        boolean before = exists(inUse);
        session.setAutoCommit(false);
        try {
            if (before) {
                rename(inUse, aside);
            }
            rename(replacement, inUse);
        } catch (SQLException e) {
            session.rollback();
            session.setAutoCommit(true);
            if (IN_USE.equals(e.getSQLState())) {
                requireUnused(inUse);
                requireUnused(replacement);
            }
            throw e;
        }
        commit(aside);
        return before ? Optional.of(aside) : Optional.empty();
    }

    private void commit(String aside) {
        try {
            session.commit();
            if (session.getWarnings() != null) { // the wait for the standby was cancelled
                throw session.getWarnings();
            }
            session.setAutoCommit(true);
        } catch (SQLException e) {
            throw new BackupException(
                    "The cluster did not confirm the swap: " + e.getMessage() + " When the cluster is healthy, run "
                            + CommandName.with("restore --list") + ". If it shows " + aside
                            + ", the swap succeeded. Otherwise nothing was changed.",
                    e);
        }
    }

    private boolean exists(String name) throws SQLException {
        return !values("select 1 from pg_database where datname = ?", name).isEmpty();
    }

    private String quoted(String name) throws SQLException {
        return session.unwrap(PGConnection.class).escapeIdentifier(name);
    }

    private void execute(String sql) throws SQLException {
        try (var statement = session.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> values(String query, String... parameters) throws SQLException {
        try (var statement = session.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            var values = new ArrayList<String>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }
}
