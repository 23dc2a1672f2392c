package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Holds an import inside the transaction of a chunk, so that a test can interrupt it there however small the file is. The
 * gate opens when it is closed as a resource, or when PostgreSQL stops.
 */
public final class CommitGate implements AutoCloseable {
    private static final int LOCK = 715_517;
    private static final String WAITING = " from pg_locks join pg_database d on d.oid = database"
            + " where datname = current_database() and locktype = 'advisory' and not granted and objid = " + LOCK;

    private final TestDatabase database;
    private final Connection holder;

    /** Holds each chunk that follows at least this many committed records of its file. */
    public CommitGate(TestDatabase database, int committed) {
        this(database, "import_file", "old.checkpoint >= " + committed + " and new.checkpoint > old.checkpoint");
    }

    /** Holds each update of a table that meets a condition on its {@code old} and {@code new} row. */
    public CommitGate(TestDatabase database, String table, String condition) {
        this.database = database;
        database.execute("""
                create function wait_at_gate() returns trigger language plpgsql as
                    'begin perform pg_advisory_xact_lock_shared(%d); return new; end';
                create trigger gate before update on %s for each row when (%s) execute function wait_at_gate()
                """.formatted(LOCK, table, condition));
        try {
            holder = database.connect();
            try (var statement = holder.createStatement()) {
                statement.execute("select pg_advisory_lock(" + LOCK + ")");
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until an import is held. */
    public void awaitImport() {
        Await.until(
                "an import is about to commit",
                () -> DatabaseContent.number(database, "select count(*)" + WAITING) > 0);
    }

    /** Kills the lake when its import is held. PostgreSQL would notice that only after the wait, so the session is ended. */
    public void killWhenHeld(LakeProgram.ServingLake lake) {
        awaitImport();
        lake.killAfter(0);
        database.execute("select pg_terminate_backend(pid, " + Await.GUARD.toMillis() + ")" + WAITING);
    }

    @Override
    public void close() {
        try {
            holder.close();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
